package io.muster.game.progress;

import io.muster.game.guard.GameThread;

import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The number of a worker's duty cycles, and the instance that it is calling. The worker's thread writes them, and the
 * game agent's thread reads them. A game that does not return stops the count.
 */
public final class WorkerProgress
{
    private final AtomicLong cycles = new AtomicLong();
    private final AtomicLong steps = new AtomicLong();
    private final AtomicLong instanceId = new AtomicLong();
    private final AtomicLong nextTickNs = new AtomicLong();
    private final LongSupplier loadedClasses;
    /** Null for a worker without a thread of its own. */
    private volatile GameThread thread;
    private long processorNs;
    private long classCount;

    public WorkerProgress()
    {
        this(() -> ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount());
    }

    WorkerProgress(final LongSupplier loadedClasses)
    {
        this.loadedClasses = loadedClasses;
    }

    /** Returns the number of duty cycles so far. */
    public long cycles()
    {
        return cycles.get();
    }

    /** Returns a number that changes with each step. */
    public long steps()
    {
        return steps.get();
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

    /**
     * Returns an interval without the time in which the worker has waited for a processor, or for the classes that
     * other threads load while a whole server starts. A worker that is blocked in a system call is runnable too, but
     * has not run at all.
     */
    public long withoutWaitForProcessor(final long intervalNs)
    {
        final Thread worker = thread;
        final Thread.State state = worker == null ? Thread.State.NEW : worker.getState();
        if (state != Thread.State.RUNNABLE && state != Thread.State.BLOCKED)
        {
            return intervalNs;
        }
        final long beforeNs = processorNs;
        final long classesBefore = classCount;
        processorNs = ManagementFactory.getThreadMXBean().getThreadCpuTime(worker.getId());
        classCount = loadedClasses.getAsLong();
        final long ranNs = Math.max(0, Math.min(intervalNs, processorNs - beforeNs));
        return classCount > classesBefore || state == Thread.State.RUNNABLE && ranNs > 0 ? ranNs : intervalNs;
    }

    /** Stops a step, by its number, if its game waits beyond the budget. */
    public void stopIfWaiting(final long step, final long elapsedNs)
    {
        if (thread != null)
        {
            thread.stopIfWaiting(elapsedNs, () -> steps() == step);
        }
    }

    /** Keeps the player whose input has blocked the worker away from the other workers, or admits it again. */
    public void setStuck(final boolean isStuck)
    {
        if (thread != null)
        {
            thread.setStuck(isStuck);
        }
    }

    public void startCycle()
    {
        if (thread == null && Thread.currentThread() instanceof GameThread own)
        {
            thread = own;
        }
        cycles.setRelease(cycles.getPlain() + 1);
    }

    public void endCycle()
    {
        startCall(0);
    }

    /** Begins a step: sets the instance whose game may be called until the next step or the end of the cycle. */
    public void startCall(final long newInstanceId)
    {
        steps.setRelease(steps.getPlain() + 1);
        instanceId.setRelease(newInstanceId);
        GameThread.beginStep();
    }
}
