package io.muster.failover.operate;

import io.muster.failover.MusterProcess;
import io.muster.node.Await;
import io.muster.operations.local.PortBlock;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The project {@code my-game} of an author, and its process of {@code muster dev}. */
final class DevProject implements AutoCloseable
{
    static final Path ROOT = Path.of(System.getProperty("muster.root")).toAbsolutePath();
    static final String GAME = "src/main/java/games/mygame/MyGame.java";
    static final int ENDS_S = 420;

    final PortBlock ports = PortBlock.claim();
    final Path root;
    MusterProcess dev;

    private final Path folder;

    /** @param options of {@code muster new}. */
    DevProject(final Path folder, final String... options)
    {
        this.folder = folder;
        root = folder.resolve("my-game");
        succeed(MusterProcess.inShell("export JAVA_TOOL_OPTIONS='-Dmuster.root=" + ROOT + "'",
            Stream.concat(Stream.of("new", "my-game"), Stream.of(options)).toArray(String[]::new)));
    }

    /** Returns the address of the page. @param arguments of {@code muster dev}. */
    String start(final String... arguments)
    {
        return startAfter("true", arguments);
    }

    /** @param shell commands that prepare the process. */
    String startAfter(final String shell, final String... arguments)
    {
        dev = MusterProcess.start(folder, MusterProcess.inShell(shell, Stream.concat(
            Stream.of("dev", "--first-port", "" + ports.port(0)), Stream.of(arguments)).toArray(String[]::new)));
        await("Ctrl-C", 1);
        return "http://127.0.0.1:" + ports.adminPort() + "/";
    }

    /** Waits until {@code dev} has printed so many lines that contain a pattern. */
    void await(final String pattern, final int times)
    {
        Await.until(ENDS_S, dev::text, () -> !dev.process().isAlive() ||
            dev.out().lines().filter(Pattern.compile(pattern).asPredicate()).count() >= times);
        assertTrue(dev.process().isAlive(), dev::text);
    }

    /** @param changes pairs of a text and its replacement. */
    void save(final String path, final String... changes) throws IOException
    {
        String source = Files.readString(root.resolve(path));
        for (int i = 0; i < changes.length; i += 2)
        {
            assertTrue(source.contains(changes[i]), changes[i]);
            source = source.replace(changes[i], changes[i + 1]);
        }
        Files.move(Files.writeString(folder.resolve("draft"), source), root.resolve(path),
            StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns the output of a program. */
    String succeed(final List<String> command)
    {
        final MusterProcess run = MusterProcess.start(folder, command).awaitEnd(ENDS_S);
        assertEquals(0, run.exitStatus(), run::text);
        return run.text();
    }

    /** Returns the id of an account's newest call of a service. */
    String lastCallOf(final String account)
    {
        final String ledger = new Operator(folder).run("account ledger " + account + " --json --data my-game/.muster");
        return ledger.replaceFirst("(?s).*?\"callId\" ?: ?\"?([1-9]\\d*).*", "$1");
    }

    void stop()
    {
        if (dev != null)
        {
            dev.process().destroy();
            dev.awaitEnd(ENDS_S);
        }
    }

    @Override
    public void close()
    {
        stop();
        ports.close();
    }
}
