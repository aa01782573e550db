package io.muster.master.metrics;

import io.muster.node.metrics.DurationHistogram;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.function.Supplier;

/**
 * Measures how long the archive writes and syncs in each duty cycle. Aeron counts only the sum of these times, so the
 * archive's idle strategy records each increase.
 */
public final class DiskSyncTimer implements IdleStrategy
{
    private final IdleStrategy idleStrategy;
    private final Supplier<AtomicCounter> totalNs;
    private final DurationHistogram histogram;
    private long recordedNs;

    /** @param totalNs returns null until the archive has created its counter. */
    public DiskSyncTimer(
        final IdleStrategy idleStrategy, final Supplier<AtomicCounter> totalNs, final DurationHistogram histogram)
    {
        this.idleStrategy = idleStrategy;
        this.totalNs = totalNs;
        this.histogram = histogram;
    }

    @Override
    public void idle(final int workCount)
    {
        final AtomicCounter total = totalNs.get();
        if (total != null && !total.isClosed() && total.get() > recordedNs)
        {
            histogram.record(total.get() - recordedNs, 1);
            recordedNs = total.get();
        }
        idleStrategy.idle(workCount);
    }

    @Override
    public void idle()
    {
        idleStrategy.idle();
    }

    @Override
    public void reset()
    {
        idleStrategy.reset();
    }
}
