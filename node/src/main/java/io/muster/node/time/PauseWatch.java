package io.muster.node.time;

import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * The thread that keeps the {@link RunClock} of a lone server running, and decides if the server is starved. All time
 * of the server depends on this thread, so it takes no lock, and allocates only for a report.
 * <p>
 * Processor time is withheld in two ways. A quota, a signal or a hypervisor stops all threads, so this thread wakes
 * late. Other programs delay mostly the busy threads, which {@link ProcessorWaits} shows.
 */
public final class PauseWatch
{
    static final long BEAT_NS = TimeUnit.MILLISECONDS.toNanos(40);

    private static final long WINDOW_NS = TimeUnit.SECONDS.toNanos(1);
    /** A single garbage collection is no starvation. */
    private static final long STARVED_AFTER_NS = TimeUnit.SECONDS.toNanos(2);
    /** The time that clients need to notice that the server replies again. */
    private static final long RECOVERY_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long REPORTED_PAUSE_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int REPORTED_WINDOWS = 30;
    private static final ProcessorWaits AGENTS = new ProcessorWaits();

    private final RunClock clock;
    private final NanoClock system;
    private final LongPredicate isAgentStarved;
    private final Consumer<String> log;
    /** Null unless the JVM accepts a debugger. */
    private DebuggerHold debugger;
    private long beatNs;
    private long windowBeginNs;
    private long lateNs;
    /** The length and the number of the successive windows with too little processor time. */
    private long shortageNs;
    private int shortWindows;
    private long recoveredNs;

    /** @param isAgentStarved is called at the end of each window, with its length. */
    PauseWatch(
        final RunClock clock, final NanoClock system, final LongPredicate isAgentStarved, final Consumer<String> log)
    {
        this.clock = clock;
        this.system = system;
        this.isAgentStarved = isAgentStarved;
        this.log = log;
        beatNs = system.nanoTime();
        windowBeginNs = beatNs;
        recoveredNs = clock.nanoTime();
    }

    /** Lets the clock of this process leave out pauses, for the rest of its life. @param log must not block. */
    public static void start(final Consumer<String> log)
    {
        final PauseWatch watch = new PauseWatch(RunClock.INSTANCE, SystemNanoClock.INSTANCE, AGENTS::isAnyStarved, log);
        final Thread thread = new Thread(watch.with(DebuggerHold.ofThisProcess())::run, "pause-watch");
        thread.setDaemon(true);
        RunClock.INSTANCE.extend();
        thread.start();
    }

    /** Lets the calling thread's wait for a processor count as starvation. Has an effect only after the start. */
    public static void addCurrentThread()
    {
        if (RunClock.INSTANCE.skipsPauses())
        {
            AGENTS.addCurrentThread();
        }
    }

    PauseWatch with(final DebuggerHold hold)
    {
        debugger = hold;
        return this;
    }

    private void run()
    {
        while (true)
        {
            try
            {
                LockSupport.parkNanos(BEAT_NS);
                beat();
            }
            catch (final OutOfMemoryError ignore)
            {
                // A game may fill the heap for a moment. Without this thread, the clock would stop for ever.
            }
        }
    }

    void beat()
    {
        final long nowNs = system.nanoTime();
        final long delayNs = Math.max(0, nowNs - beatNs - BEAT_NS);
        beatNs = nowNs;
        if (debugger != null && debugger.onBeat(delayNs))
        {
            clock.hold();
            return;
        }
        clock.extend();
        lateNs += delayNs;
        if (nowNs - windowBeginNs >= WINDOW_NS)
        {
            endWindow(nowNs);
        }
        if (delayNs >= REPORTED_PAUSE_NS)
        {
            log.accept("muster: the server did not run for " + TimeUnit.NANOSECONDS.toSeconds(delayNs) +
                " s; that time counts against no player and no game");
        }
    }

    private void endWindow(final long nowNs)
    {
        final long windowNs = nowNs - windowBeginNs;
        final boolean isShort = isAgentStarved.test(windowNs) || 2 * lateNs >= windowNs;
        windowBeginNs = nowNs;
        lateNs = 0;
        shortageNs = isShort ? shortageNs + windowNs : 0;
        shortWindows = isShort ? shortWindows + 1 : 0;
        if (shortageNs >= STARVED_AFTER_NS)
        {
            recoveredNs = clock.nanoTime() + RECOVERY_NS;
        }
        clock.setStarved(clock.nanoTime() - recoveredNs < 0);
        if (shortWindows == REPORTED_WINDOWS)
        {
            log.accept("muster: the server gets too little processor time; play lags, and grace times last longer");
        }
    }
}
