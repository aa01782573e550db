package io.muster.game.progress;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The number of a worker's duty cycles, and the instance that it is calling. The worker's thread writes them, and the
 * game agent's thread reads them. A game that does not return stops the count.
 */
public final class WorkerProgress
{
    private final AtomicLong cycles = new AtomicLong();
    private final AtomicLong instanceId = new AtomicLong();
    private final AtomicLong nextTickNs = new AtomicLong();

    /** Returns the number of duty cycles so far. */
    public long cycles()
    {
        return cycles.get();
    }

    /** Returns the instance that the worker called last in the current cycle, or 0. */
    public long instanceId()
    {
        return instanceId.get();
    }

    /** Returns the time before which the worker runs no tick, unless it gets a new instance. */
    public long nextTickNs()
    {
        return nextTickNs.get();
    }

    public void planTick(final long dueNs)
    {
        nextTickNs.setRelease(dueNs);
    }

    public void startCycle()
    {
        instanceId.setRelease(0);
        cycles.setRelease(cycles.getPlain() + 1);
    }

    /** Sets the instance whose game may be called until the next call of this method or the next cycle. */
    public void startCall(final long newInstanceId)
    {
        instanceId.setRelease(newInstanceId);
    }
}
