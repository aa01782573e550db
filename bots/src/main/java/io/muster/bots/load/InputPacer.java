package io.muster.bots.load;

import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a player sends its inputs.
 * <p>
 * Without a rate, a random pause follows each input, and one that does not fit into the player's window is dropped. A
 * stall then suppresses the inputs that would have measured it: coordinated omission. With a rate the loop is open.
 * Inputs are due on a fixed schedule, none is dropped, and each round trip starts at the due time.
 */
public final class InputPacer
{
    private final InputTimer timer;
    private final Random random;
    private final long pauseNs;
    private final long intervalNs;
    private long firstNs;
    private long nextNs;
    private long polledNs;

    /**
     * @param pauseNs   shortest pause without a rate; the longest is twice that.
     * @param perSecond the rate, or 0 for none.
     */
    public InputPacer(final InputTimer timer, final Random random, final long pauseNs, final double perSecond)
    {
        this.timer = timer;
        this.random = random;
        this.pauseNs = Math.max(1, pauseNs);
        intervalNs = perSecond == 0 ? 0 : (long)(TimeUnit.SECONDS.toNanos(1) / perSecond);
    }

    /** Starts the schedule of a new seat. A random offset keeps it out of step with the ticks of the game. */
    public void begin(final long nowNs)
    {
        firstNs = nowNs + (intervalNs == 0 ? 0 : random.nextLong(intervalNs));
        nextNs = firstNs;
        polledNs = nowNs;
    }

    /** True if the player should send an input, and then call {@link #onOffered}. */
    public boolean isDue(final long nowNs)
    {
        polledNs = nowNs;
        return nowNs - nextNs >= 0;
    }

    /**
     * Schedules the next input.
     *
     * @param seq the number of the input that was due, or 0 if the window had no room for it.
     * @return true if the window had room.
     */
    public boolean onOffered(final long seq)
    {
        if (intervalNs == 0)
        {
            nextNs = polledNs + pauseNs + (long)(random.nextDouble() * pauseNs);
        }
        else if (seq != 0)
        {
            timer.onDue(seq, nextNs);
            nextNs += intervalNs;
        }
        return seq != 0;
    }

    /** Ends the schedule. Inputs without an acknowledgement count with their wait so far, or a stall would vanish. */
    public void finish(final long ackedSeq)
    {
        for (long dueNs = firstNs + ackedSeq * intervalNs; intervalNs > 0 && polledNs - dueNs > 0; dueNs += intervalNs)
        {
            timer.record(dueNs, polledNs);
        }
    }
}
