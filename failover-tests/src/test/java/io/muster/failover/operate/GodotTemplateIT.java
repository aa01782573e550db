package io.muster.failover.operate;

import io.muster.failover.MusterProcess;
import io.muster.failover.sdk.Driver;
import io.muster.failover.sdk.GodotProject;
import io.muster.node.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The project of {@code muster new --client godot} in the real Godot, beside its page in a browser. */
@Tag("engines")
@Tag("server")
class GodotTemplateIT
{
    @Test
    void shouldPlayAndShopBesideABrowser(@TempDir final Path folder) throws IOException
    {
        GodotProject.assumeGodot();
        MusterProcess.assumeInstalled("npm");
        try (DevProject project = new DevProject(folder, "--client", "godot"))
        {
            final String url = project.start("my-game");
            final GodotProject godot = GodotProject.prepare(project.root);
            assertEquals("", godot.run("check", "test").err());
            try (Chromium browser = new Chromium(); ConsoleTab ann = browser.open(url);
                Driver bob = godot.driver("template_driver", "ws://127.0.0.1:" + project.ports.port(34) + "/"))
            {
                act(bob, "start", "type Name Bob", "press Play");
                ann.enter("name", "Ann").click("#create").expect("#notice", "Ann has arrived");
                shop(ann, bob);
                play(ann, bob);
                saveDuringPlay(project, bob);
                changePrice(project, bob);
            }
            assertTrue(Files.readString(godot.folder().resolve("generated/my-game.gd")).contains("hit_points: int"));
        }
    }

    private static void shop(final ConsoleTab ann, final Driver bob)
    {
        expect(bob, "texts", "20 coins");
        act(bob, "press Buy crown");
        expect(bob, "texts", "You do not have enough");
        act(bob, "press Daily", "press Buy cap");
        expect(bob, "texts", "2 cap, 15 coins");
        act(bob, "type Friend Ann", "press Give");
        ann.expect("#notice", "Bob has given you a cap").page.fill("#friend", "Bob");
        ann.click("text=Give cap");
        expect(bob, "texts", "Ann has given you a cap");
    }

    private static void play(final ConsoleTab ann, final Driver bob)
    {
        expect(bob, "texts", "1 of 8 players");
        act(bob, "press Join", "hold Right");
        ann.expect("#notice", "Bob has arrived").page.keyboard().down("ArrowLeft");
        expect(bob, "texts", "Bob has arrived");
        expect(bob, "runners", "Ann 0 Bob 640");
        act(bob, "release Right", "press Leave");
        expect(bob, "texts", "1 of 8 players");
    }

    private static void saveDuringPlay(final DevProject project, final Driver bob) throws IOException
    {
        act(bob, "press Join");
        expect(bob, "texts", "Leave");
        final String room = bob.execute("room");
        project.save(DevProject.GAME, "String name;", "String name; int hitPoints;");
        project.await("Rebuilt after", 1);
        Await.until(Operator.COMMAND_S, () -> "a new room: " + bob.execute("texts"),
            () -> !bob.execute("room").equals(room));
    }

    private static void changePrice(final DevProject project, final Driver bob) throws IOException
    {
        project.save("config/prices.json", "\"cap\": 15", "\"cap\": 7");
        expect(bob, "texts", "Buy cap for 7");
        act(bob, "press Buy cap");
        expect(bob, "texts", "3 cap");
    }

    private static void act(final Driver player, final String... steps)
    {
        Stream.of(steps).forEach((step) -> assertEquals("", player.execute(step), step));
    }

    private static void expect(final Driver player, final String step, final String text)
    {
        Await.until(Operator.COMMAND_S, () -> text + " in " + player.execute(step), () ->
        {
            final String shown = player.execute(step);
            assertFalse(shown.startsWith("!"), shown);
            return shown.contains(text);
        });
    }
}
