package io.muster.failover.operate;

import io.muster.failover.MusterProcess;
import io.muster.node.Await;
import io.muster.operations.local.JvmCommandLine;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The first steps of a new user: {@code muster new}, {@code muster dev}, two tabs, and changes of the game. */
@Tag("browser")
class DevIT
{
    private static final Path ROOT = Path.of(System.getProperty("muster.root")).toAbsolutePath();
    private static final int ENDS_S = 240;

    private final PortBlock ports = PortBlock.claim();

    @TempDir
    private Path folder;
    private MusterProcess dev;

    @AfterEach
    void stop()
    {
        if (dev != null)
        {
            stopDev();
        }
        ports.close();
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldPlayAndChangeTheNewGame() throws IOException
    {
        MusterProcess.assumeInstalled("npm");
        succeed(MusterProcess.inShell("export JAVA_TOOL_OPTIONS='-Dmuster.root=" + ROOT + "'", "new", "my-game"));
        final String url = startDev();
        try (Chromium browser = new Chromium(); ConsoleTab ann = browser.open(url); ConsoleTab bob = browser.open(url))
        {
            ann.enter("name", "Ann").click("#create").expect("#notice", "Ann has arrived");
            bob.enter("name", "Bob").expect("#rooms", "1 of 8 players").click("#rooms button");
            ann.expect("#notice", "Bob has arrived");
            bob.page.reload();
            bob.page.locator("#leave").waitFor();
            bob.check("game").click("#leave").expect("#rooms", "1 of 8 players");

            assertTrue(new Operator(folder).run("account find Ann --data my-game/.muster").contains("Ann"));
            shouldOutlastAMistake(ann);
            final String coins = earnCoins(ann);
            stopDev();
            startDev();
            ann.page.reload();
            assertEquals(coins, ann.click("#create").expect("#coins", coins).page.textContent("#coins"));
        }
        shouldPassTheChecksOfTheProject();
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldPlayTheNewGameOnAServer() throws IOException
    {
        MusterProcess.assumeInstalled("npm");
        succeed(MusterProcess.inShell("export JAVA_TOOL_OPTIONS='-Dmuster.root=" + ROOT + "'", "new", "my-game"));
        final String url = "http://127.0.0.1:" + ports.port(34) + "/";
        try (OperatedServer server = new OperatedServer(folder); Chromium browser = new Chromium())
        {
            server.start("--first-port " + ports.port(0) + " my-game").awaitReady();
            try (ConsoleTab ann = browser.open(url); ConsoleTab bob = browser.open(url))
            {
                ann.enter("name", "Ann").click("#create").expect("#notice", "Ann has arrived");
                bob.enter("name", "Bob").expect("#rooms", "1 of 8 players").click("#rooms button");
                ann.expect("#notice", "Bob has arrived");

                server.down();
                ann.expect("#notice", "Connecting ...");
                assertFalse(server.start("--first-port " + ports.port(0) + " my-game").awaitReady().log()
                    .contains("Building"));
                shouldPlayOnInTheOldVersion(server, ann, bob);
                shouldReturnToThePageOfAnOldSeat(server, bob);
            }
        }
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldNameOnceAFieldThatAMoveWouldLose() throws IOException
    {
        succeed(MusterProcess.inShell("export JAVA_TOOL_OPTIONS='-Dmuster.root=" + ROOT + "'", "new", "my-game"));
        save("extends TypedGame<MyGame.Field>",
            "extends TypedGame<MyGame.Field> implements io.muster.game.typed.AfterRestore",
            "REACH = 20;", "REACH = 20; transient int moves; public void afterRestore() { }",
            "runner.steps--;", "runner.coins = moves++;");
        dev = MusterProcess.start(folder, "dev", "my-game", "--no-page", "--first-port", String.valueOf(ports.port(0)));
        Await.until(ENDS_S, dev::text, () -> dev.out().contains("Ctrl-C") || !dev.process().isAlive());

        final String bots =
            "bots --data my-game/.muster --games my-game/target/dev/version.jar --players 2 --seconds 5";
        Await.until(ENDS_S, dev::text,
            () -> new Operator(folder).run(bots).contains("Verdict: ok") && dev.err().contains("M1111"));

        final List<String> findings = dev.err().lines().filter((it) -> it.contains("M1111")).toList();
        assertEquals(1, findings.size(), dev::text);
        assertTrue(findings.get(0).matches(".* state\\.runners\\.\\d\\.coins is .* MyGame\\.moves\\..*"), dev::text);
    }

    /** The second version announces a player with another name. */
    private void shouldPlayOnInTheOldVersion(final OperatedServer server, final ConsoleTab ann, final ConsoleTab bob)
        throws IOException
    {
        bob.click("#leave").expect("#rooms", "1 of 8 players");
        server.down();
        save("new Arrived(", "new Arrived(\"Nobody\" + ");
        server.start("--first-port " + ports.port(0) + " my-game").awaitReady();

        bob.page.reload();
        bob.click("#create").expect("#notice", "NobodyBob has arrived");
        ann.click("#leave").expect("#rooms", "1 of 8 players").click("#rooms button");
        bob.expect("#notice", "NobodyAnn has arrived");
    }

    private void shouldReturnToThePageOfAnOldSeat(final OperatedServer server, final ConsoleTab bob)
        throws IOException
    {
        server.down();
        save("String name;", "String name; int level;");
        server.start("--first-port " + ports.port(0) + " my-game").awaitReady();

        bob.page.reload();
        bob.page.waitForURL("**/versions/*/");
        bob.click("#leave").page.waitForURL((url) -> !url.contains("/versions/"));
        bob.click("#create").expect("#notice", "NobodyBob has arrived");
    }

    private void shouldOutlastAMistake(final ConsoleTab tab) throws IOException
    {
        save("String name;", "String name; Thread worker;");
        Await.until(ENDS_S, dev::text, () -> dev.out().contains("Correct it and save"));

        assertTrue(dev.err().matches("(?s).*MyGame.java:\\d+: error: .*Thread.*"), dev::text);
        assertTrue(tab.page.isVisible("#leave"));
    }

    /** The new version has a further field, so the page reloads. Each move of it reaches all coins. */
    private String earnCoins(final ConsoleTab tab) throws IOException
    {
        tab.page.evaluate("() => window.isOld = true");
        save("Thread worker;", "int level;", "REACH = 20", "REACH = 2000", "runner.steps--;",
            "if (runner.level++ > 0) { return; }");
        Await.until(ENDS_S, dev::text, () -> dev.out().contains("Rebuilt after"));
        assertTrue(Files.readString(folder.resolve("my-game/web/src/generated/my-game.ts")).contains("level: number"));
        tab.page.waitForFunction("() => !window.isOld");

        tab.click("#create").expect("#coins", "Coins: \\d+");
        final String coins = "Coins: " + (Integer.parseInt(tab.page.textContent("#coins").split(" ")[1]) + 6);
        tab.page.keyboard().down("ArrowLeft");
        tab.expect("#coins", coins).page.keyboard().up("ArrowLeft");
        return coins;
    }

    private void shouldPassTheChecksOfTheProject() throws IOException
    {
        stopDev();
        save("REACH = 2000", "REACH = 20", "if (runner.level++ > 0) { return; }", "runner.steps--;");
        succeed(List.of("env", "MUSTER_URL=wss://play.example.com/", "npm", "--prefix", "my-game/web", "run", "build"));
        succeed(List.of("env", "MAVEN_OPTS=" + String.join(" ", JvmCommandLine.QUICK_START),
            "my-game/mvnw", "-o", "-q", "-B", "-f", "my-game/pom.xml", "package"));

        assertTrue(Files.readString(folder.resolve("my-game/web/public/js/main.js")).contains("play.example.com"));
        assertTrue(Files.exists(folder.resolve("my-game/target/my-game.jar")));
    }

    /** @param changes pairs of a text and its replacement. */
    private void save(final String... changes) throws IOException
    {
        final Path file = folder.resolve("my-game/src/main/java/games/mygame/MyGame.java");
        String source = Files.readString(file);
        for (int i = 0; i < changes.length; i += 2)
        {
            assertTrue(source.contains(changes[i]), changes[i]);
            source = source.replace(changes[i], changes[i + 1]);
        }
        Files.move(Files.writeString(folder.resolve("draft"), source), file, StandardCopyOption.ATOMIC_MOVE);
    }

    private String startDev()
    {
        final String url = "http://127.0.0.1:" + ports.adminPort() + "/";
        dev = MusterProcess.start(folder, "dev", "my-game", "--first-port", String.valueOf(ports.port(0)));
        Await.until(ENDS_S, dev::text, () -> dev.out().contains("Ctrl-C") || !dev.process().isAlive());
        assertTrue(dev.out().contains("Open " + url), dev::text);
        return url;
    }

    private void stopDev()
    {
        dev.process().destroy();
        dev.awaitEnd(ENDS_S);
    }

    private void succeed(final List<String> command)
    {
        final MusterProcess run = MusterProcess.start(folder, command).awaitEnd(ENDS_S);
        assertEquals(0, run.exitStatus(), run::text);
    }
}
