package io.muster.deploy;

import io.muster.node.Await;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * An author's commands with {@code muster.cmd} and the JDK for Windows in {@code MUSTER_TEST_WINDOWS_JDK}, under Wine.
 * There is no page, since esbuild needs a library of Windows that Wine 8 lacks.
 */
@Tag("packages")
class WindowsIT
{
    private static final String JDK = System.getenv("MUSTER_TEST_WINDOWS_JDK");
    private static final int ENDS_S = 300;
    private static final String DATA = " --data my-game\\.muster";

    @TempDir
    private Path folder;
    private Path home;

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldCreatePlaySaveReplayAndDeploy() throws IOException
    {
        Assumptions.assumeTrue(JDK != null, "MUSTER_TEST_WINDOWS_JDK is not set");
        Execution.assumeInstalled("wine");
        home = Files.createDirectories(folder.resolve("Ann Lee (x86)"));
        Files.createSymbolicLink(home.resolve("muster"), Archive.ROOT);
        try (PortBlock ports = PortBlock.claim())
        {
            Execution.of(environment(), List.of("wineboot", "--init")).requireSuccess();
            run(0, "new my-game", "Next: .\\muster dev my-game");
            run(0, "new deep --template dungeon", "is created");
            assertTrue(Files.exists(home.resolve("deep/src/main/java/games/deep/Town.java")));
            run(3, "serve my-game", "M0213 muster serve needs Linux");
            useLineEndsOfWindows(home.resolve("my-game"));

            final Process dev = start("dev my-game --no-page --first-port " + ports.port(0), "dev");
            awaitLine(dev, "Ctrl-C");
            run(0, "bots --games my-game\\target\\dev\\version.jar --players 2 --seconds 4" + DATA, "Verdict: ok");
            final Path source = home.resolve("my-game/src/main/java/games/mygame/MyGame.java");
            Files.writeString(source, Files.readString(source).replace("REACH = 20", "REACH = 30"));
            awaitLine(dev, "Rebuilt after");

            run(0, "replay instance my-game\\.muster\\game-1 --instance 1", "identical to the live run");
            run(0, "generate my-game\\target\\dev\\version.jar --csharp Assets", "Assets\\my-game.g.cs is written");
            final String server = " --server http://127.0.0.1:" + (ports.adminPort() + 1) +
                " --token-file my-game\\.muster\\conf\\admin.token";
            run(0, "deploy my-game --no-page" + server, "is current");
            run(0, "versions" + server, "former");
        }
        finally
        {
            // This ends the processes of the test's own prefix.
            Execution.of(environment(), List.of("wineserver", "--kill"));
        }
    }

    private static void useLineEndsOfWindows(final Path project) throws IOException
    {
        try (Stream<Path> files = Files.walk(project))
        {
            for (final Path file : files.filter((it) -> it.toString().matches(".*\\.(java|json|xml|conf)")).toList())
            {
                Files.writeString(file, Files.readString(file).replace("\n", "\r\n"));
            }
        }
    }

    private Map<String, String> environment()
    {
        return Map.of("WINEPREFIX", folder.resolve("wine").toString(), "WINEDEBUG", "-all", "LC_ALL", "C.UTF-8",
            "JAVA_HOME", "Z:" + JDK.replace('/', '\\'));
    }

    private Process start(final String arguments, final String log) throws IOException
    {
        final ProcessBuilder command =
            new ProcessBuilder("wine", "cmd", "/c", "muster\\muster.cmd " + arguments + " > " + log + ".log 2>&1")
            .directory(home.toFile()).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        command.environment().putAll(environment());
        return command.start();
    }

    private void run(final int status, final String arguments, final String expected) throws IOException
    {
        final Process process = start(arguments, "command");
        Await.until(ENDS_S, () -> arguments + ": " + log("command"), () -> !process.isAlive());

        assertEquals(status, process.exitValue(), () -> log("command"));
        assertTrue(log("command").contains(expected), () -> log("command"));
    }

    private void awaitLine(final Process dev, final String text)
    {
        Await.until(ENDS_S, () -> log("dev"), () -> log("dev").contains(text) || !dev.isAlive());
        assertTrue(dev.isAlive(), () -> log("dev"));
    }

    private String log(final String name)
    {
        try
        {
            final Path file = home.resolve(name + ".log");
            return Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
