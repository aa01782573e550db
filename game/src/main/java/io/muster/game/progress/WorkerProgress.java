package io.muster.game.progress;

import io.muster.game.guard.GameThread;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The number of a worker's duty cycles, and the instance that it is calling. The worker's thread writes them, and the
 * game agent's thread reads them. A game that does not return stops the count.
 */
public final class WorkerProgress
{
    private static final int FRAMES_MAX = 64;
    private static final Set<String> LOADING_METHODS = Set.of("java.lang.ClassLoader.loadClass",
        "java.lang.Class.forName", "java.lang.invoke.MethodHandleNatives.linkCallSite");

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
     * Returns an interval without the time in which the worker has waited for a processor or for classes.
     * <p>
     * The state RUNNABLE says little. A thread in that state that has not run is blocked if it is in a system call.
     * Otherwise it waits for a processor, or inside the JVM for a class that another thread loads or initializes.
     */
    public long withoutWaitForProcessor(final long intervalNs)
    {
        final Thread worker = thread;
        if (worker == null)
        {
            return intervalNs;
        }
        final Thread.State state = worker.getState();
        if (state == Thread.State.TIMED_WAITING && instanceId() == 0)
        {
            return 0; // It sleeps between two cycles, or has been woken and has no processor yet.
        }

        final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        final long beforeNs = processorNs;
        final long classesBefore = classCount;
        processorNs = threads.getThreadCpuTime(worker.threadId());
        classCount = loadedClasses.getAsLong();
        final long ranNs = Math.max(0, Math.min(intervalNs, processorNs - beforeNs));
        final boolean areClassesNew = classCount > classesBefore;
        if (state == Thread.State.RUNNABLE && ranNs > 0 && !areClassesNew)
        {
            return ranNs;
        }

        final ThreadInfo info = threads.getThreadInfo(worker.threadId(), FRAMES_MAX);
        if (info == null)
        {
            return intervalNs;
        }
        final long lockOwner = info.getLockOwnerId();
        if (loadsAClass(info) || lockOwner > 0 && loadsAClass(threads.getThreadInfo(lockOwner, FRAMES_MAX)))
        {
            return 0;
        }
        final boolean isDelayed = state == Thread.State.RUNNABLE ? areClassesNew || !info.isInNative() :
            state == Thread.State.BLOCKED && areClassesNew;
        return isDelayed ? ranNs : intervalNs;
    }

    /** A static initializer is code of the game, although the loader may have called it. */
    private static boolean loadsAClass(final ThreadInfo infoOrNull)
    {
        return infoOrNull != null && Stream.of(infoOrNull.getStackTrace())
            .takeWhile((frame) -> !frame.getMethodName().equals("<clinit>"))
            .anyMatch((frame) -> LOADING_METHODS.contains(frame.getClassName() + "." + frame.getMethodName()));
    }

    /** Stops a step, by its number, if its game waits beyond the budget. See {@link GameThread#stopIfWaiting}. */
    public void stopIfWaiting(final long step, final long elapsedNs, final long ownNs)
    {
        if (thread != null)
        {
            thread.stopIfWaiting(elapsedNs, ownNs, () -> steps() == step);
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
