package io.muster.benchmarks.calls;

import io.muster.node.error.ErrorCode;
import org.HdrHistogram.Histogram;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Keeps one purchase of each player in flight, and measures the purchases over several rounds. */
final class CallLoad
{
    private static final long REPLY_NS_MAX = TimeUnit.SECONDS.toNanos(60);

    final Histogram latencyNs = new Histogram(3);
    /** The purchases of all rounds, with those of the warm-up. */
    long purchases;
    private final Queue<Integer> idle = new ArrayDeque<>();
    private final IntFunction<CompletableFuture<?>> purchase;
    private final Runnable poll;
    private final int players;
    private Throwable failure;
    private long measuredNs;

    /** @param poll completes the futures of the purchases. */
    CallLoad(final int players, final IntFunction<CompletableFuture<?>> purchase, final Runnable poll)
    {
        this.players = players;
        this.purchase = purchase;
        this.poll = poll;
        IntStream.range(0, players).forEach(idle::add);
    }

    /** Buys for a time, and then waits for the purchases in flight. These and their time count too. */
    void run(final long durationNs)
    {
        final long startNs = System.nanoTime();
        for (long passedNs = 0; passedNs < durationNs || idle.size() < players; passedNs = System.nanoTime() - startNs)
        {
            while (passedNs < durationNs && !idle.isEmpty())
            {
                send(idle.remove());
            }
            poll.run();
            if (failure != null || passedNs > durationNs + REPLY_NS_MAX)
            {
                throw ErrorCode.LOAD_ENDED.exception("a purchase " + (failure == null ? "got no reply" : failure));
            }
        }
        measuredNs += System.nanoTime() - startNs;
    }

    private void send(final int index)
    {
        final long sentNs = System.nanoTime();
        purchase.apply(index).whenComplete((ignored, error) ->
        {
            latencyNs.recordValue(System.nanoTime() - sentNs);
            failure = error == null ? failure : error;
            purchases++;
            idle.add(index);
        });
    }

    /** Forgets the measurements of the warm-up. */
    void reset()
    {
        latencyNs.reset();
        measuredNs = 0;
    }

    double perSecond()
    {
        return latencyNs.getTotalCount() * 1e9 / measuredNs;
    }

    /** Returns the purchases of a second in times of those of another load. */
    double ratioTo(final CallLoad other)
    {
        return Math.round(100 * perSecond() / other.perSecond()) / 100.0;
    }

    double ms(final double percentile)
    {
        return Math.round(latencyNs.getValueAtPercentile(percentile) / 1e4) / 100.0;
    }
}
