package io.muster.game.guard;

import com.sun.management.ThreadMXBean;
import io.muster.game.Player;
import io.muster.game.old.OldJarRule;
import io.muster.node.time.DebuggerHold;
import io.muster.node.time.RunClock;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A thread that calls games, and stops a step that is beyond its budget. On other threads no check has an effect.
 * <p>
 * A check only counts down. Now and then it reads the clock and the thread's allocated bytes: at each check while those
 * rise quickly, and otherwise at every {@value #STRIDE_MAX}th. Nothing is allocated until a step is long.
 */
public final class GameThread extends Thread implements DebuggerHold.Exempt
{
    private static final long LARGE_BYTES = HeapRoom.LARGE_BYTES;
    private static final int FIRST_STRIDE = 8;
    private static final int STRIDE_MAX = 64;
    private static final long SLOW_STRIDE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long LARGE_STRIDE_BYTES = 256 << 10;
    private static final long ASK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final ThreadMXBean THREADS = (ThreadMXBean)ManagementFactory.getThreadMXBean();

    private final Object interruption = new Object();
    /** The context class loader while no method of a game runs. */
    private final ClassLoader hostLoader = getContextClassLoader();

    private StepBudget budget;
    private int countdown = FIRST_STRIDE;
    /** 0 until the first sample of a step. */
    private int stride;
    private boolean hasStandby;
    private StepStopped stop;
    private String entry;
    private long startNs;
    private long startProcessorNs;
    private long sampledNs;
    private long sampledBytes;
    private long askNs;
    /** The allocated bytes of the thread at which the step may have filled the heap. */
    private long suspectBytes;
    private long startBytes;
    /** The array that is being allocated. It exists at the next check. */
    private long reservedBytes;
    /** The sender of the input that the game is handling, or null. */
    private Player player;
    private volatile boolean mayBeInterrupted;
    private boolean hasInterrupt;

    public GameThread(final Runnable work, final StepBudget budget)
    {
        super(work);
        this.budget = budget;
    }

    /** Begins a step of the calling thread, with a new budget. */
    public static void beginStep()
    {
        if (currentThread() instanceof GameThread thread)
        {
            thread.countdown = FIRST_STRIDE;
            thread.stride = 0;
            thread.hasStandby = false;
            thread.stop = null;
        }
    }

    /** Begins a step of the calling thread, and replaces the thread's budget. */
    public static void beginStep(final StepBudget newBudget)
    {
        if (currentThread() instanceof GameThread thread)
        {
            thread.budget = newBudget;
        }
        beginStep();
    }

    /** Runs work as a step of its own inside the present step. A stop of that work does not stop the present step. */
    public static void runApart(final StepBudget ownBudget, final Runnable work)
    {
        if (!(currentThread() instanceof GameThread thread))
        {
            work.run();
            return;
        }

        final StepBudget budget = thread.budget;
        final StepStopped stop = thread.stop;
        final boolean hasStandby = thread.hasStandby;
        beginStep(ownBudget);
        try
        {
            work.run();
        }
        finally
        {
            beginStep(budget);
            thread.stop = stop;
            thread.hasStandby = hasStandby;
        }
    }

    /** Notes the sender of the input that the game gets next; null after the inputs. */
    public static void noteInput(final Player sender)
    {
        if (currentThread() instanceof GameThread thread)
        {
            thread.player = sender;
        }
    }

    /** Notes that a standby waits for the present step. */
    public static void noteStandby()
    {
        if (currentThread() instanceof GameThread thread)
        {
            thread.hasStandby = true;
        }
    }

    /** Returns the error that has stopped the present step, or null. */
    public static StepStopped stopOfStep()
    {
        return currentThread() instanceof GameThread thread ? thread.stop : null;
    }

    /** Returns the bytes that the calling thread has allocated so far; 0 unless it calls games. */
    public static long allocatedBytes()
    {
        return currentThread() instanceof GameThread ? THREADS.getCurrentThreadAllocatedBytes() : 0;
    }

    /** Called by the classes of games. @throws StepStopped from the end of the budget to the end of the step. */
    public static void check()
    {
        if (currentThread() instanceof GameThread thread && --thread.countdown < 0)
        {
            thread.sample();
        }
    }

    /** Called by the classes of games before they allocate. @throws OutOfMemoryError if the heap would be full. */
    public static void reserve(final long bytes)
    {
        if (bytes >= LARGE_BYTES && currentThread() instanceof GameThread thread && thread.isInGame())
        {
            thread.releaseHeap();
            thread.countdown = 0;
            if (HeapRoom.reserve(bytes))
            {
                thread.reservedBytes = bytes;
            }
            else if (!thread.isInitializingAClass())
            {
                throw fromCaller(new OutOfMemoryError("the heap has no room for " + (bytes >> 20) + " MiB"));
            }
        }
    }

    /** Returns the error that the caller must throw. Each further check of the step throws it again. */
    static StepStopped stopStep(final String reason)
    {
        final StepStopped error = fromCaller(new StepStopped(reason));
        if (currentThread() instanceof GameThread thread)
        {
            thread.stop = error;
            thread.countdown = 0;
        }
        return error;
    }

    /** Logs tell failures apart by their first frames, so these must be the game's. */
    private static <T extends Error> T fromCaller(final T error)
    {
        error.setStackTrace(Stream.of(error.getStackTrace())
            .dropWhile((it) -> it.getClassName().startsWith(GameThread.class.getPackageName()))
            .toArray(StackTraceElement[]::new));
        return error;
    }

    /**
     * Stops and interrupts a game that sleeps or waits beyond its budget. Another thread calls this method. The
     * step's own time counts as processor time.
     *
     * @param elapsedNs  the duration of the step so far.
     * @param ownNs      the same without the waits for a processor and for classes.
     * @param isSameStep false once this thread has begun another step.
     */
    public void stopIfWaiting(final long elapsedNs, final long ownNs, final BooleanSupplier isSameStep)
    {
        synchronized (interruption)
        {
            // From here on, this thread cannot leave its game without the lock.
            mayBeInterrupted = true;
            final State state = getState();
            final ClassLoader loader = getContextClassLoader();
            if (state != State.WAITING && state != State.TIMED_WAITING || loader == hostLoader || loader == null ||
                !isSameStep.getAsBoolean())
            {
                return;
            }
            final StackTraceElement[] stack = getStackTrace();
            if (stop == null && Stream.of(stack).noneMatch((it) -> it.getMethodName().equals("<clinit>")) &&
                budget.isUsedUp(entryOf(stack, loader), hasStandby,
                OldJarRule.FREE_WAITS.holdsIn(loader) ? 0 : ownNs, elapsedNs))
            {
                final StepStopped error = new StepStopped(tooLong(elapsedNs));
                error.setStackTrace(stack);
                stop = error;
            }
            if (stop != null)
            {
                countdown = 0;
                hasInterrupt = true;
                interrupt();
            }
        }
    }

    /** As the other method, for a step whose whole time is its own. */
    public void stopIfWaiting(final long elapsedNs, final BooleanSupplier isSameStep)
    {
        stopIfWaiting(elapsedNs, elapsedNs, isSameStep);
    }

    private static String entryOf(final StackTraceElement[] stack, final ClassLoader loader)
    {
        return Stream.of(stack)
            .filter((it) -> it.getModuleName() == null && Objects.equals(it.getClassLoaderName(), loader.getName()))
            .reduce((inner, outer) -> outer).map((it) -> it.getClassName() + "." + it.getMethodName()).orElse("");
    }

    /** Tells the budget that this thread is stuck in its step, or has returned. Another thread calls this method. */
    public void setStuck(final boolean isStuck)
    {
        budget.onHeld(this, isStuck ? player : null);
    }

    /** Notices the return from a game. An interrupt that was meant for the game would end the node's agent. */
    @Override
    public void setContextClassLoader(final ClassLoader loader)
    {
        super.setContextClassLoader(loader);
        if (loader == hostLoader)
        {
            releaseHeap();
            if (mayBeInterrupted)
            {
                clearInterrupt();
            }
        }
    }

    private void clearInterrupt()
    {
        synchronized (interruption)
        {
            if (hasInterrupt)
            {
                interrupted();
            }
            hasInterrupt = false;
            mayBeInterrupted = false;
        }
    }

    private void releaseHeap()
    {
        if (reservedBytes != 0)
        {
            HeapRoom.release(reservedBytes);
            reservedBytes = 0;
        }
    }

    private boolean isInGame()
    {
        return getContextClassLoader() != hostLoader;
    }

    /** The node itself calls methods of a game type, and is not prepared for an error there. */
    private void sample()
    {
        countdown = 0;
        releaseHeap();
        if (!isInGame())
        {
            return;
        }
        final String reason = stop == null ? measure() : null;
        if (reason != null && !isInitializingAClass())
        {
            throw stopStep(reason);
        }
        if (stop != null)
        {
            throw stop;
        }
    }

    /** Returns the reason to stop, or null. */
    private String measure()
    {
        final long nowNs = RunClock.INSTANCE.nanoTime();
        final long bytes = THREADS.getCurrentThreadAllocatedBytes();
        if (stride == 0)
        {
            startNs = nowNs;
            askNs = nowNs + StepBudget.ASKED_AFTER_NS;
            startBytes = bytes;
            suspectBytes = bytes + LARGE_BYTES;
            entry = null;
        }
        final boolean isFast = nowNs - sampledNs < SLOW_STRIDE_NS && bytes - sampledBytes < LARGE_STRIDE_BYTES;
        stride = stride == 0 || !isFast ? 1 : Math.min(2 * stride, STRIDE_MAX);
        countdown = stride - 1;
        sampledNs = nowNs;
        sampledBytes = bytes;

        return bytes >= suspectBytes && fillsHeap() ? "the step has filled the heap" :
            nowNs - askNs >= 0 ? ask(nowNs) : null;
    }

    private boolean fillsHeap()
    {
        suspectBytes = sampledBytes + LARGE_BYTES;
        return HeapRoom.isFilledBy(sampledBytes - startBytes);
    }

    private String ask(final long nowNs)
    {
        askNs = nowNs + ASK_INTERVAL_NS;
        if (entry == null)
        {
            entry = gameFrames().stream().reduce((inner, outer) -> outer)
                .map((it) -> it.getClassName() + "." + it.getMethodName()).orElse("");
            startProcessorNs = THREADS.getCurrentThreadCpuTime();
        }
        final long processorNs = THREADS.getCurrentThreadCpuTime() - startProcessorNs;

        return budget.isUsedUp(entry, hasStandby, processorNs, nowNs - startNs) ? tooLong(nowNs - startNs) : null;
    }

    private static String tooLong(final long elapsedNs)
    {
        return "the step has not ended after " + TimeUnit.NANOSECONDS.toMillis(elapsedNs) + " ms";
    }

    /** A class whose initializer has thrown is unusable for all instances. */
    private boolean isInitializingAClass()
    {
        return gameFrames().stream().anyMatch((it) -> it.getMethodName().equals("<clinit>"));
    }

    private List<StackWalker.StackFrame> gameFrames()
    {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE).walk((frames) ->
            frames.filter((it) -> it.getDeclaringClass().getClassLoader() == getContextClassLoader()).toList());
    }
}
