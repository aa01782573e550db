package io.muster.game.guard;

import com.sun.management.ThreadMXBean;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A thread that calls games, and stops a step that is beyond its budget. On other threads no check has an effect.
 * <p>
 * A check only counts down. Now and then it reads the clock and the thread's allocated bytes: at each check while those
 * rise quickly, and otherwise at every {@value #STRIDE_MAX}th. Nothing is allocated until a step is long.
 */
public final class GameThread extends Thread
{
    static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

    private static final int FIRST_STRIDE = 8;
    private static final int STRIDE_MAX = 64;
    private static final long SLOW_STRIDE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long LARGE_STRIDE_BYTES = 256 << 10;
    private static final long ASK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final ThreadMXBean THREADS = (ThreadMXBean)ManagementFactory.getThreadMXBean();

    private final StepBudget budget;
    /** The context class loader while no method of a game runs. */
    private final ClassLoader hostLoader = getContextClassLoader();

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

    /** Called by the classes of games instead of {@link System#exit}. */
    public static void exit(final int status)
    {
        final StepStopped exit = new StepStopped("the game has called exit(" + status + ")");
        if (currentThread() instanceof GameThread thread)
        {
            thread.stop = exit;
            thread.countdown = 0;
        }
        throw exit;
    }

    /** Called by the classes of games instead of {@link Runtime#exit} and {@link Runtime#halt}. */
    public static void exit(final Runtime runtime, final int status)
    {
        exit(status);
    }

    /** The node itself calls methods of a game type, and is not prepared for an error there. */
    private void sample()
    {
        countdown = 0;
        if (getContextClassLoader() == hostLoader)
        {
            return;
        }
        final String reason = stop == null ? measure() : null;
        if (reason != null && !isInitializingAClass())
        {
            stop = new StepStopped(reason);
            countdown = 0;
        }
        if (stop != null)
        {
            throw stop;
        }
    }

    /** Returns the reason to stop, or null. */
    private String measure()
    {
        final long nowNs = System.nanoTime();
        final long bytes = THREADS.getCurrentThreadAllocatedBytes();
        if (stride == 0)
        {
            startNs = nowNs;
            askNs = nowNs + StepBudget.ASKED_AFTER_NS;
            suspectBytes = bytes + HEAP_BYTES / 8;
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

    /** Much garbage is no fault, so a collection decides. */
    private boolean fillsHeap()
    {
        suspectBytes = sampledBytes + HEAP_BYTES / 64;
        if (isHeapFull())
        {
            System.gc();
            suspectBytes = sampledBytes + HEAP_BYTES / 16;
            return isHeapFull();
        }
        return false;
    }

    static boolean isHeapFull()
    {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory() > HEAP_BYTES / 4 * 3;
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

        return !budget.isUsedUp(entry, hasStandby, processorNs, nowNs - startNs) ? null :
            "the step has not ended after " + TimeUnit.NANOSECONDS.toMillis(nowNs - startNs) + " ms";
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
