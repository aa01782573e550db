package io.muster.failover.fault.environment;

import io.muster.node.Await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Limits the processor time of a process as the quota of a container does, but with signals, which need no rights. */
public final class ProcessorQuota
{
    private static final long CHECK_MS = 5;
    /** A process that has been idle may save up this much. */
    private static final long CREDIT_MAX_NS = TimeUnit.MILLISECONDS.toNanos(20);
    /** One shell sends all signals. The process also continues if this JVM is killed. */
    private static final String SENDER = "trap '' INT TERM; while read name; do kill -$name $0; done; kill -CONT $0";

    private ProcessorQuota()
    {
    }

    /**
     * Stops the process whenever it has used up its share, and returns after the duration.
     *
     * @param cores the share, such as 0.1.
     * @return the time for which the process was stopped, in milliseconds.
     */
    public static long impose(final ProcessHandle process, final double cores, final long durationMs)
    {
        try
        {
            final Process sender = new ProcessBuilder("sh", "-c", SENDER, String.valueOf(process.pid())).start();
            try (Writer signals = sender.outputWriter(StandardCharsets.US_ASCII))
            {
                return impose(process, cores, durationMs, signals);
            }
            finally
            {
                sender.onExit().join();
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static long impose(
        final ProcessHandle process, final double cores, final long durationMs, final Writer signals) throws IOException
    {
        long nowNs = System.nanoTime();
        final long endNs = nowNs + TimeUnit.MILLISECONDS.toNanos(durationMs);
        long allowedNs = usedNs(process);
        long stoppedNs = 0;
        boolean isStopped = false;
        while (nowNs - endNs < 0 && process.isAlive())
        {
            Await.delay(CHECK_MS);
            final long elapsedNs = System.nanoTime() - nowNs;
            final long usedNs = usedNs(process);
            nowNs += elapsedNs;
            stoppedNs += isStopped ? elapsedNs : 0;
            allowedNs = Math.min(allowedNs + (long)(cores * elapsedNs), usedNs + CREDIT_MAX_NS);
            if (isStopped != usedNs > allowedNs)
            {
                isStopped = !isStopped;
                signals.append(isStopped ? "STOP\n" : "CONT\n").flush();
            }
        }

        return TimeUnit.NANOSECONDS.toMillis(stoppedNs);
    }

    private static long usedNs(final ProcessHandle process)
    {
        return process.info().totalCpuDuration().map(Duration::toNanos).orElse(0L);
    }
}
