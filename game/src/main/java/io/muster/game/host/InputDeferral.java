package io.muster.game.host;

import io.muster.game.progress.WorkerProgress;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Decides how long the game agent may sleep while packets arrive. Nearly all packets of a busy node are inputs, which
 * count only at the next tick. So the agent reads them shortly before that tick, and at once from then until the tick
 * has run. A quiet node reads each packet at once, and so does a node whose packets could fill the socket's buffer.
 */
final class InputDeferral
{
    /** Covers the time that the agent needs to wake up and to pass the inputs on. */
    private static final long LEAD_NS = TimeUnit.MICROSECONDS.toNanos(500);

    /** Limits the delay of packets that are no inputs, such as the attachment of a seat. */
    private static final long DEFER_MAX_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final long WINDOW_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long PACKETS_PER_SECOND_MIN = 300;
    private static final long PACKETS_PER_SECOND_MAX = 25_000;

    private final WorkerProgress[] workers;
    private long windowStartNs;
    private long packetsAtStart;
    private boolean isBusy;

    InputDeferral(final List<WorkerProgress> workers, final long nowNs)
    {
        this.workers = workers.toArray(WorkerProgress[]::new);
        windowStartNs = nowNs;
    }

    /**
     * Returns the time for which packets may wait from now on.
     *
     * @param packets the number of packets that the node has received so far.
     */
    long deferNs(final long packets, final long nowNs)
    {
        if (nowNs - windowStartNs >= WINDOW_NS)
        {
            final double rate = (double)(packets - packetsAtStart) * SECOND_NS / (nowNs - windowStartNs);
            isBusy = rate >= PACKETS_PER_SECOND_MIN && rate <= PACKETS_PER_SECOND_MAX;
            windowStartNs = nowNs;
            packetsAtStart = packets;
        }
        long deferNs = isBusy ? DEFER_MAX_NS : 0;
        for (final WorkerProgress worker : workers)
        {
            deferNs = Math.min(deferNs, worker.nextTickNs() - LEAD_NS - nowNs);
        }
        return Math.max(0, deferNs);
    }
}
