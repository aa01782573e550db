package io.muster.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A time limit for processes that also holds on a slow or busy machine: while a process makes progress, it is extended
 * up to ten times. For the console and for tests.
 * <p>
 * Processes make progress while they write to their logs, or while they run or wait for a processor for at least half
 * of the time.
 */
public final class ProgressDeadline
{
    private static final int EXTENSION_MAX = 10;
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long STILL_NS = 3 * INTERVAL_NS;

    private final long limitNs;
    private final LongSupplier busyNs;
    private final LongSupplier loggedBytes;
    private final long startNs;
    private long sampleNs;
    private long busyAtSampleNs;
    private long loggedAtSample;
    private long progressNs;

    /**
     * Starts the time.
     *
     * @param processes   those that are waited for.
     * @param loggedBytes the size of their logs.
     */
    public ProgressDeadline(
        final long limitNs, final Supplier<Stream<ProcessHandle>> processes, final LongSupplier loggedBytes)
    {
        this(System.nanoTime(), limitNs,
            () -> processes.get().mapToLong(ProgressDeadline::busyNs).sum(), loggedBytes);
    }

    /** @param busyNs returns for how long the processes have run or waited for a processor. */
    ProgressDeadline(
        final long nowNs, final long limitNs, final LongSupplier busyNs, final LongSupplier loggedBytes)
    {
        this.limitNs = limitNs;
        this.busyNs = busyNs;
        this.loggedBytes = loggedBytes;
        startNs = nowNs;
        sampleNs = nowNs;
        progressNs = nowNs - STILL_NS;
        busyAtSampleNs = busyNs.getAsLong();
        loggedAtSample = loggedBytes.getAsLong();
    }

    /** True if the time has passed and there was no progress lately, or if it was extended too often. */
    public boolean hasPassed()
    {
        return hasPassed(System.nanoTime());
    }

    boolean hasPassed(final long nowNs)
    {
        if (nowNs - sampleNs >= INTERVAL_NS)
        {
            sample(nowNs);
        }
        final long elapsedNs = nowNs - startNs;
        return elapsedNs >= limitNs && nowNs - progressNs >= STILL_NS || elapsedNs >= EXTENSION_MAX * limitNs;
    }

    private void sample(final long nowNs)
    {
        final long busyNowNs = busyNs.getAsLong();
        final long loggedNow = loggedBytes.getAsLong();
        if (busyNowNs - busyAtSampleNs >= (nowNs - sampleNs) / 2 || loggedNow != loggedAtSample)
        {
            progressNs = nowNs;
        }
        busyAtSampleNs = busyNowNs;
        loggedAtSample = loggedNow;
        sampleNs = nowNs;
    }

    private static long busyNs(final ProcessHandle process)
    {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(process.pid()), "task")))
        {
            return threads.toList().stream().mapToLong(ProgressDeadline::busyNsOfThread).sum();
        }
        catch (final IOException notLinux)
        {
            return process.info().totalCpuDuration().map(Duration::toNanos).orElse(0L);
        }
    }

    /** Reads the time on a processor and the time in the queue for one. */
    private static long busyNsOfThread(final Path thread)
    {
        try
        {
            final List<String> fields = List.of(Files.readString(thread.resolve("schedstat")).split(" "));
            return Long.parseLong(fields.get(0)) + Long.parseLong(fields.get(1));
        }
        catch (final IOException hasEnded)
        {
            return 0;
        }
    }
}
