package io.muster.master.cluster.disk;

import io.muster.node.Await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Delays or fails each sync of a process, with {@code strace}, until it is closed. */
final class SlowDisk implements AutoCloseable
{
    private static final String SYNCS = "fsync,fdatasync";
    /** Longer than the timeout of a test. */
    private static final long STALL_US = TimeUnit.MINUTES.toMicros(20);

    private final Process tracer;

    private SlowDisk(final long pid, final String fault)
    {
        try
        {
            tracer = new ProcessBuilder("strace", "-f", "-qq", "-o", "/dev/null", "-p", Long.toString(pid),
                "-e", "trace=" + SYNCS, "-e", "inject=" + SYNCS + ":" + fault)
                .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        // A failed sync can end the process before a check has seen all its threads traced.
        Await.until(10, () -> "strace to hold every thread of " + pid,
            () -> isTraced(pid) || ProcessHandle.of(pid).isEmpty());
    }

    /** Lets no sync return. */
    static SlowDisk stalled(final long pid)
    {
        return new SlowDisk(pid, "delay_exit=" + STALL_US);
    }

    /** Fails each sync. */
    static SlowDisk failing(final long pid)
    {
        return new SlowDisk(pid, "error=EIO");
    }

    /** True if this machine has strace. */
    static boolean isPossible()
    {
        return Stream.of("/usr/bin/strace", "/bin/strace").map(Path::of).anyMatch(Files::isExecutable);
    }

    private static boolean isTraced(final long pid)
    {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task")))
        {
            final List<Path> all = threads.toList();
            for (final Path thread : all)
            {
                if (Files.readString(thread.resolve("status")).contains("TracerPid:\t0\n"))
                {
                    return false;
                }
            }
            return true;
        }
        catch (final IOException ex)
        {
            // A thread has ended meanwhile.
            return false;
        }
    }

    @Override
    public void close()
    {
        tracer.destroy();
        try
        {
            tracer.waitFor(10, TimeUnit.SECONDS);
        }
        catch (final InterruptedException ex)
        {
            throw new AssertionError(ex);
        }
    }
}
