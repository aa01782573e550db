package io.muster.benchmarks.store;

import io.muster.node.error.ErrorCode;
import org.HdrHistogram.Histogram;

import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Keeps one write of each owner in flight, and measures the writes over several rounds. */
final class WriteLoad
{
    static final int OWNERS = 256;

    private static final long REPLY_S_MAX = 60;

    private final BlockingQueue<Reply> replies = new LinkedBlockingQueue<>();
    private final Histogram latencyNs = new Histogram(3);
    private final long[] numbers = new long[OWNERS];
    private final Target target;

    private long measuredNs;

    /** Stores a document and grants a coin. The future completes when the write is on the disk. */
    @FunctionalInterface
    interface Target
    {
        CompletableFuture<?> write(long owner, long number);
    }

    private record Reply(int index, long latencyNs, Throwable error)
    {
    }

    WriteLoad(final Target target)
    {
        this.target = target;
    }

    /** Writes for a time, and then waits for the writes in flight. These and their time count too. */
    void run(final long durationNs)
    {
        final long startNs = System.nanoTime();
        for (int index = 0; index < OWNERS; index++)
        {
            send(index);
        }
        for (int inFlight = OWNERS; inFlight > 0;)
        {
            final Reply reply = nextReply();
            latencyNs.recordValue(reply.latencyNs);
            if (System.nanoTime() - startNs < durationNs)
            {
                send(reply.index);
            }
            else
            {
                inFlight--;
            }
        }
        measuredNs += System.nanoTime() - startNs;
    }

    private void send(final int index)
    {
        final long sentNs = System.nanoTime();
        target.write(index + 1, ++numbers[index])
            .whenComplete((ignored, error) -> replies.add(new Reply(index, System.nanoTime() - sentNs, error)));
    }

    private Reply nextReply()
    {
        try
        {
            final Reply reply = replies.poll(REPLY_S_MAX, TimeUnit.SECONDS);
            if (reply == null || reply.error != null)
            {
                throw ErrorCode.LOAD_ENDED.exception(
                    reply == null ? "a write got no reply" : "a write failed: " + reply.error.getMessage());
            }
            return reply;
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw ErrorCode.LOAD_ENDED.exception("the benchmark was interrupted");
        }
    }

    /** Forgets the measurements of the warm-up. */
    void reset()
    {
        latencyNs.reset();
        measuredNs = 0;
    }

    /** Returns the number of all writes, with those of the warm-up. */
    long writes()
    {
        return Arrays.stream(numbers).sum();
    }

    double writesPerSecond()
    {
        return latencyNs.getTotalCount() * (double)TimeUnit.SECONDS.toNanos(1) / measuredNs;
    }

    Histogram latencyNs()
    {
        return latencyNs;
    }
}
