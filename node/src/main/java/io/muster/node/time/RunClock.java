package io.muster.node.time;

import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The clock of all timeouts, leases and ticks of a node, those of Aeron included. It is the monotonic clock of the
 * system, but on a lone server it stands still while the process does not run. Reading it allocates nothing.
 * <p>
 * After a pause, any thread may be the first to run, and none of them may see the jump. So the clock does not look for
 * pauses: it never passes a limit, which {@link PauseWatch} moves ahead as long as the process runs.
 */
public final class RunClock implements NanoClock
{
    /** The clock of this process. */
    public static final RunClock INSTANCE = new RunClock(SystemNanoClock.INSTANCE);

    /** While a server is starved, the waits that would cost a player or a game take so many times as long. */
    public static final int STARVED_SLOWDOWN = 10;

    /** The distance of the limit, and so the longest part of a pause that counts. */
    static final long LEAD_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** A shorter pause makes no timeout of a socket or a library expire. */
    private static final long HARMFUL_PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    private final NanoClock system;
    private volatile long pausedNs;
    private volatile long limitNs;
    private volatile boolean skipsPauses;
    private volatile boolean isStarved;
    private volatile boolean isHeld;

    RunClock(final NanoClock system)
    {
        this.system = system;
    }

    /** Returns a time that never goes back. It must not be compared with {@link System#nanoTime}. */
    @Override
    public long nanoTime()
    {
        if (!skipsPauses)
        {
            return system.nanoTime();
        }

        // In the reverse order of the writes, so that a new limit never meets an old sum of pauses.
        final long knownLimitNs = limitNs;
        final long knownPausedNs = pausedNs;
        final long nowNs = system.nanoTime() - knownPausedNs;

        return nowNs - knownLimitNs > 0 ? atLimit(knownLimitNs) : nowNs;
    }

    /** While a debugger holds one thread, the others wait here. Else they would use up rates that no time refills. */
    private long atLimit(final long knownLimitNs)
    {
        while (isHeld && !(Thread.currentThread() instanceof DebuggerHold.Exempt))
        {
            LockSupport.parkNanos(PauseWatch.BEAT_NS);
        }
        return knownLimitNs;
    }

    /** True if this process is a lone server, whose clock leaves out pauses. */
    public boolean skipsPauses()
    {
        return skipsPauses;
    }

    /** Returns the time that the clock has left out so far, with a pause that the watch has not noticed yet. */
    public long pausedNs()
    {
        return skipsPauses ? Math.max(pausedNs, system.nanoTime() - limitNs) : 0;
    }

    /**
     * True if a lone server has paused since an earlier time, or is starved. The timeouts of sockets and of other
     * processes count that time, so work that has failed meanwhile deserves another attempt.
     *
     * @param earlierPausedNs the result of {@link #pausedNs} before the work.
     */
    public boolean wasHeldUp(final long earlierPausedNs)
    {
        return isStarved || pausedNs() - earlierPausedNs >= HARMFUL_PAUSE_NS;
    }

    /** Returns the present length of a wait whose end would cost a player something. */
    public long stretch(final long waitNs)
    {
        return isStarved ? STARVED_SLOWDOWN * waitNs : waitNs;
    }

    /** True while a lone server gets a small part of the processor time that it needs, and just after a pause. */
    public boolean isStarved()
    {
        return isStarved;
    }

    /** Continues from the limit if the clock has reached it, and moves the limit ahead. */
    void extend()
    {
        final long systemNs = system.nanoTime();
        if (skipsPauses && systemNs - pausedNs - limitNs > 0)
        {
            pausedNs = systemNs - limitNs;
        }
        limitNs = systemNs - pausedNs + LEAD_NS;
        skipsPauses = true;
        isHeld = false;
    }

    /** Stops the clock at its limit, until the next call of {@link #extend}. */
    void hold()
    {
        isHeld = true;
    }

    void setStarved(final boolean isNowStarved)
    {
        isStarved = isNowStarved;
    }
}
