package io.muster.failover.simulation.runtime;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A simulated process. Messages wait in its inbox until it receives them in a duty cycle. A paused process has no
 * cycles; a stopped one loses its inbox and all messages sent to it.
 */
public abstract class SimulatedProcess
{
    private static final int INBOX_MAX = 100_000;

    private final Deque<Runnable> inbox = new ArrayDeque<>();
    private final int address;
    private boolean isUp;
    private long pausedUntilNs;
    private Runnable wakeUp = () ->
    {
    };

    protected SimulatedProcess(final int address)
    {
        this.address = address;
    }

    /** Address in the simulated network. */
    public final int address()
    {
        return address;
    }

    public final boolean isUp()
    {
        return isUp;
    }

    public final boolean isPaused(final long nowNs)
    {
        return nowNs < pausedUntilNs;
    }

    /** Suspends the process until a time. */
    public final void pauseUntil(final long timeNs)
    {
        pausedUntilNs = timeNs;
    }

    /** @param newWakeUp called when a message has arrived for an idle process. */
    final void onWakeUp(final Runnable newWakeUp)
    {
        wakeUp = newWakeUp;
    }

    /** Wakes the process up for something that is not in the inbox. */
    protected final void wakeUp()
    {
        wakeUp.run();
    }

    /** Adds a message to the inbox. */
    final void deliver(final Runnable message)
    {
        if (isUp && inbox.size() < INBOX_MAX)
        {
            inbox.add(message);
            wakeUp();
        }
    }

    protected final void up(final boolean isUpNow)
    {
        isUp = isUpNow;
        inbox.clear();
        pausedUntilNs = 0;
        wakeUp();
    }

    /** Runs one duty cycle. @return work done. */
    public final int cycle(final long nowNs)
    {
        return isUp && !isPaused(nowNs) ? work(nowNs) : 0;
    }

    /** Handles the messages that have arrived since the last call. @return their number. */
    protected final int receive()
    {
        int received = 0;
        for (int left = inbox.size(); left > 0 && isUp; left--)
        {
            inbox.poll().run();
            received++;
        }
        return received;
    }

    /** Does the work that is due; calls {@link #receive} once. @return work done. */
    protected abstract int work(long nowNs);
}
