package io.muster.failover;

import io.muster.console.Muster;
import io.muster.node.Await;
import io.muster.operations.local.JvmCommandLine;
import org.junit.jupiter.api.Assumptions;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.fail;

/** A process of the {@code muster} command, and its output. */
public final class MusterProcess
{
    private static final long STOP_MS = 5_000;

    private final Process process;
    private final Path out;
    private final Path err;

    private MusterProcess(final Process process, final Path out, final Path err)
    {
        this.process = process;
        this.out = out;
        this.err = err;
    }

    /** Starts {@code muster} with some arguments. Its output is written to files in a folder. */
    public static MusterProcess start(final Path folder, final String... arguments)
    {
        return start(folder, command(arguments));
    }

    private static List<String> command(final String... arguments)
    {
        final List<String> command = JvmCommandLine.command(Muster.class, JvmCommandLine.QUICK_START);
        command.addAll(List.of(arguments));
        return command;
    }

    /** Returns a command that runs {@code muster} after another command of the shell, such as {@code ulimit}. */
    public static List<String> inShell(final String before, final String... arguments)
    {
        final List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", before + " && exec \"$@\"", "muster"));
        command.addAll(command(arguments));
        return command;
    }

    /** Starts a command. Its output is written to files in a folder. */
    public static MusterProcess start(final Path folder, final List<String> command)
    {
        try
        {
            final Path out = Files.createTempFile(folder, "run", ".out");
            final Path err = Files.createTempFile(folder, "run", ".err");
            final Process process = new ProcessBuilder(new ArrayList<>(command))
                .directory(folder.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
            return new MusterProcess(process, out, err);
        }
        catch (final IOException ex)
        {
            return fail(ex);
        }
    }

    /** Runs a benchmark without the optimizing compiler, which takes longer than the run of a test. */
    public static MusterProcess bench(final Path folder, final int secondsMax, final String... arguments)
    {
        final List<String> command = Muster.inOwnJvm(List.of("-XX:TieredStopAtLevel=1"));
        command.add("bench");
        command.addAll(List.of(arguments));

        return start(folder, command).awaitEnd(secondsMax);
    }

    /** Starts {@code muster}, and waits for its end. */
    public static MusterProcess run(final Path folder, final int secondsMax, final String... arguments)
    {
        return start(folder, arguments).awaitEnd(secondsMax);
    }

    /**
     * Waits for the end of the process, and longer while it makes progress. If it takes too long, stops it and fails
     * the test with its output.
     */
    public MusterProcess awaitEnd(final int secondsMax)
    {
        try
        {
            Await.until(secondsMax, () -> "the end of the process; its output:\n" + text(),
                () -> !process.isAlive() || Thread.currentThread().isInterrupted());
            if (process.isAlive())
            {
                // JUnit's timeout has interrupted this thread, and ignores its exception.
                System.err.println("the process did not end before the timeout of the test; its output:\n" + text());
                fail("interrupted");
            }
            return this;
        }
        finally
        {
            stop();
        }
    }

    /** SIGTERM comes first, so that the process can stop its own children. */
    private void stop()
    {
        process.destroy();
        if (!Await.within(STOP_MS, () -> !process.isAlive()))
        {
            process.destroyForcibly();
        }
    }

    public int exitStatus()
    {
        return process.exitValue();
    }

    public Process process()
    {
        return process;
    }

    public String out()
    {
        return read(out);
    }

    public String err()
    {
        return read(err);
    }

    /** Standard output and errors, for the messages of failed assertions. */
    public String text()
    {
        return out() + err();
    }

    private static String read(final Path file)
    {
        try
        {
            return Files.readString(file);
        }
        catch (final IOException ex)
        {
            return fail(ex);
        }
    }

    /** Skips the test on a machine without a program. */
    public static void assumeInstalled(final String program)
    {
        Assumptions.assumeTrue(isInstalled(program), program + " is not on the PATH");
    }

    public static boolean isInstalled(final String program)
    {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch((dir) -> Files.isExecutable(Path.of(dir, program)));
    }
}
