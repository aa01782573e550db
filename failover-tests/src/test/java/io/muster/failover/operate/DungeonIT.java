package io.muster.failover.operate;

import com.microsoft.playwright.Page;
import io.muster.failover.MusterProcess;
import io.muster.node.Await;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The template {@code dungeon}: its round with two tabs as a party. */
@Tag("browser")
@Tag("server")
class DungeonIT
{
    private static final Path ROOT = Path.of(System.getProperty("muster.root")).toAbsolutePath();
    private static final int ENDS_S = 420;
    private static final String TOWN = "Emberfall";

    /** Without a graphics card, two tabs at the full rate would leave no processor for the server. */
    private static final String FEW_FRAMES =
        "window.requestAnimationFrame = draw => setTimeout(() => draw(performance.now()), 150)";

    private final PortBlock ports = PortBlock.claim();

    @TempDir
    private Path folder;
    private MusterProcess dev;

    @BeforeEach
    void create()
    {
        MusterProcess.assumeInstalled("npm");
        succeed(MusterProcess.inShell(
            "export JAVA_TOOL_OPTIONS='-Dmuster.root=" + ROOT + "'", "new", "my-game", "--template", "dungeon"));
    }

    @AfterEach
    void stop()
    {
        if (dev != null)
        {
            dev.process().destroy();
            dev.awaitEnd(ENDS_S);
        }
        ports.close();
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void shouldPlayTheRoundAsAParty() throws IOException
    {
        // Players who only hold down keys need a short run, a straight way to the exit, and harmless monsters.
        edit("config/balance.json", "\"rooms\": 3", "\"rooms\": 1");
        edit("config/balance.json", "\"damage\": \\d+, \"speed\"", "\"damage\": 3, \"speed\"");
        edit("src/main/java/games/mygame/TileMap.java", "List.of\\(\"hall\".*\\);", "List.of(\"hall\");");
        // A reload on a busy machine must not cost the place in the party.
        edit("muster.conf", "\\z", "master.grace = 2m\n");
        final String url = startDev();
        try (Chromium browser = new Chromium(); ConsoleTab ann = browser.open(url, FEW_FRAMES);
            ConsoleTab bob = browser.open(url, FEW_FRAMES))
        {
            arrive(ann, "Ann", "MAGE");
            arrive(bob, "Bob", "RANGER");
            ann.click("#places .smith").click(".WEAPON").expect(".WEAPON", "Weapon \\+1").expect("#gold", "^10$");
            ann.click("#panel .close");
            ann.click("#party .invite");
            bob.click("#party .accept").expect("#party", "Your party");
            say(bob, "Ready when you are!");
            screenshot(ann, "town");
            say(bob, "<b>Go</b>");
            ann.expect("#lines", "Bob <b>Go</b>");

            ann.click("#places .gate").click(".descend");
            final int loot = win(ann, bob);

            ann.click(".home").expect("#where", TOWN + " · deepest victory 1").expect("#gold", "^" + (10 + loot) + "$");
            bob.expect("#where", TOWN).expect("#gold", "^" + (60 + loot) + "$").expect("#party", "Your party.*Ann");
            bob.click("#places .ranks").expect("#panel", "1\\.(Ann|Bob)depth 1.*2\\.(Ann|Bob)depth 1");
            shouldFindAndBuyDeeperDungeons(ann, bob, 60 + loot);
        }
        assertTrue(dev.text().contains("WON at depth 1"), dev::text);
        assertEquals(List.of(), dev.text().lines().filter((line) -> line.matches(".*M111\\d.*")).toList());
    }

    private static void arrive(final ConsoleTab tab, final String name, final String role)
    {
        tab.page.setViewportSize(1_200, 680);
        tab.enter("name", name).click("#panel ." + role).expect("#panel", "^$").expect("#gold", "^60$");
    }

    private static void say(final ConsoleTab tab, final String text)
    {
        tab.page.fill("#say", text);
        tab.page.press("#say", "Enter");
    }

    /** Returns the gold of each player. */
    private static int win(final ConsoleTab ann, final ConsoleTab bob)
    {
        final List<ConsoleTab> party = List.of(ann, bob);
        party.forEach((tab) -> tab.expect("#where", "depth 1 · room 1").page.keyboard().down("j"));
        party.forEach((tab) -> tab.expect("#heroes", "(Ann|Bob).*(Ann|Bob).*\\(bot\\).*\\(bot\\)"));
        bob.page.reload();
        bob.expect("#where", "depth 1 · room 1").page.keyboard().down("j");

        party.forEach((tab) -> tab.click("#offer .card"));
        party.forEach((tab) -> tab.page.keyboard().down("w"));
        ann.expect("#where", "the throne");
        party.forEach((tab) -> tab.page.keyboard().up("w"));
        ann.expect("#boss", "The Lich");
        screenshot(ann, "dungeon");

        ann.expect("#panel", "Victory!\\d+ gold.*Relic of");
        party.forEach((tab) -> tab.page.keyboard().up("j"));
        return Integer.parseInt(ann.page.textContent("#panel b").split(" ")[0]);
    }

    /** The party takes the dungeon finder and gives up. Then Bob goes alone, with a map that the service sells. */
    private static void shouldFindAndBuyDeeperDungeons(final ConsoleTab ann, final ConsoleTab bob, final int gold)
    {
        ann.click("#places .gate").click(".find");
        for (final ConsoleTab tab : List.of(ann, bob))
        {
            tab.expect("#where", "depth 2 · room 1").expect("#heroes", "(Ann|Bob).*(Ann|Bob)");
        }
        for (final ConsoleTab tab : List.of(ann, bob))
        {
            tab.page.onceDialog((dialog) -> dialog.accept());
            tab.click("#places button").expect("#where", TOWN);
        }

        bob.expect("#gold", "^" + gold + "$").click("#party h3 button").expect("#party", "Invite");
        bob.click("#places .gate").click(".map").expect("#where", "depth 2").expect("#gold", "× 2");
    }

    /** With {@code -Dscreenshots}, the pictures of the README and of the docs. */
    private static void screenshot(final ConsoleTab tab, final String name)
    {
        if (Boolean.getBoolean("screenshots"))
        {
            Await.delay(2_000);
            tab.page.screenshot(new Page.ScreenshotOptions().setPath(ROOT.resolve("docs/img/" + name + ".png")));
        }
    }

    private void edit(final String name, final String pattern, final String replacement) throws IOException
    {
        final Path file = folder.resolve("my-game").resolve(name);
        final String text = Files.readString(file);
        assertNotEquals(text, text.replaceAll(pattern, replacement), pattern);
        Files.writeString(file, text.replaceAll(pattern, replacement));
    }

    private String startDev()
    {
        final String url = "http://127.0.0.1:" + ports.adminPort() + "/";
        dev = MusterProcess.start(folder, "dev", "my-game", "--first-port", String.valueOf(ports.port(0)));
        Await.until(ENDS_S, dev::text, () -> dev.out().contains("Ctrl-C") || !dev.process().isAlive());
        assertTrue(dev.out().contains("Open " + url), dev::text);
        return url;
    }

    private void succeed(final List<String> command)
    {
        final MusterProcess run = MusterProcess.start(folder, command).awaitEnd(ENDS_S);
        assertEquals(0, run.exitStatus(), run::text);
    }
}
