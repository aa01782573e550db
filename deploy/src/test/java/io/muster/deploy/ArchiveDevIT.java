package io.muster.deploy;

import io.muster.operations.local.JvmCommandLine;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The archive has all that a new game, its page and a new client need. */
@Tag("packages")
@Tag("server")
class ArchiveDevIT
{
    @TempDir
    private Path folder;

    @Test
    void shouldRunTheConversationsWithoutWritingIntoItsFolder() throws IOException
    {
        Execution.assumeInstalled("node");
        final String run = Archive.path("client/conversations/run");

        Execution.of(run, "typescript", "--timeout", "300", "areas.txt").requireSuccess();

        assertFalse(Files.exists(Archive.ROOT.resolve("client/target")));
        Execution.of(run, "csharp").requireFailure(2, "needs a checkout");
    }

    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldServeTheNewGame() throws IOException
    {
        Execution.assumeInstalled("npm");
        final String project = folder.resolve("my-game").toString();
        Execution.of(Archive.path("muster"), "new", project, "--client", "godot").requireSuccess();
        assertTrue(Files.exists(Path.of(project, "godot/addons/muster/protocol/tables.gd")));
        try (PortBlock ports = PortBlock.claim())
        {
            final Process dev =
                new ProcessBuilder(Archive.path("muster"), "dev", project, "--first-port", "" + ports.port(0))
                .redirectErrorStream(true).start();
            try
            {
                final List<String> lines = new ArrayList<>();
                assertTrue(dev.inputReader().lines().peek(lines::add).anyMatch((line) -> line.startsWith("Open ")),
                    lines::toString);

                final String script = read("http://127.0.0.1:" + ports.adminPort() + "/js/main.js");
                assertTrue(script.contains("ws://127.0.0.1:") && script.contains("runners"), lines::toString);
                assertTrue(Files.exists(Path.of(project, "godot/generated/my-game.gd")));
                final String manual = "http://127.0.0.1:" + ports.port(99) + "/";
                assertTrue(lines.contains("Manual: " + manual), lines::toString);
                assertTrue(read(manual + "docs/tutorial.html").contains("<h1"));
            }
            finally
            {
                dev.destroy();
                dev.onExit().join();
            }
        }
    }

    @Test
    void shouldCreateTheDungeonGame() throws IOException
    {
        final Path project = folder.resolve("my-game");

        Execution.of(Archive.path("muster"), "new", project.toString(), "--template", "dungeon").requireSuccess();

        assertTrue(Files.exists(project.resolve("src/main/java/games/mygame/Dungeon.java")));
        assertTrue(Files.exists(project.resolve("src/main/resources/maps/tiles.png")));
    }

    /** The image has the entry {@code muster-service}. */
    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldRunAServerAsOneProcessWithTheFlagsOfAServer() throws IOException
    {
        final Path project = folder.resolve("my-game");
        final String data = folder.resolve("data").toString();
        Execution.of(Archive.path("muster"), "new", project.toString(), "--bytes").requireSuccess();
        Files.writeString(Files.createDirectories(project.resolve("web/public")).resolve("index.html"), "the page");
        try (PortBlock ports = PortBlock.claim())
        {
            final Process server = new ProcessBuilder(Archive.path("muster-service"), "serve", "--data", data,
                "--first-port", "" + ports.port(0), project.toString()).redirectErrorStream(true).start();
            try
            {
                final List<String> lines = new ArrayList<>();
                assertTrue(server.inputReader().lines().peek(lines::add).anyMatch((line) -> line.startsWith("ready ")),
                    lines::toString);
                assertEquals("the page", read("http://127.0.0.1:" + ports.port(34) + "/"));
                assertTrue(List.of(server.info().arguments().orElseThrow()).containsAll(JvmCommandLine.SERVER));
                Execution.of(Archive.path("muster"), "down", "--data", data).requireSuccess();
                assertEquals(0, server.onExit().join().exitValue());
            }
            finally
            {
                server.destroy();
                server.onExit().join();
            }
        }
    }

    private static String read(final String url) throws IOException
    {
        try (InputStream in = URI.create(url).toURL().openStream())
        {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
