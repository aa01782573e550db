package io.muster.master.handover;

import io.muster.node.time.RunClock;

import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The delay before this replica nominates itself in an election, as a factor of half the election timeout. Aeron
 * Cluster reads it from {@link #nextDouble}.
 * <p>
 * It is random, unless an operator has chosen a leader. Then the chosen replica nominates itself at once, and the
 * others much later. They still do so, and the choice expires, so a failed replica cannot prevent an election. The
 * service's thread makes the choice, and the consensus module's thread reads it.
 */
public final class NominationDelay extends Random
{
    /** For {@link #rankNext}: the next delay is random. */
    public static final int NO_RANK = -1;

    /**
     * Followers notice the end of the leader's log up to 100 ms after the leader itself, which must not win by that.
     * This time does not depend on the election timeout, which is longer on a slow machine.
     */
    private static final double LAST_NS = TimeUnit.MILLISECONDS.toNanos(750);
    private static final long serialVersionUID = 1L;

    private int rank = NO_RANK;
    private volatile boolean isFirst;
    private transient LongSupplier electionTimeoutNs = () -> 2 * TimeUnit.SECONDS.toNanos(1);
    private volatile long expiryNs = RunClock.INSTANCE.nanoTime();

    /** Sets the source of the current election timeout, before the first election. */
    public void relativeTo(final LongSupplier newElectionTimeoutNs)
    {
        electionTimeoutNs = newElectionTimeoutNs;
    }

    /** Makes this replica the first candidate until a time of {@link RunClock}. */
    public void nominateFirst(final long untilNs)
    {
        isFirst = true;
        expiryNs = untilNs;
    }

    /** Makes this replica the last candidate until a time of {@link RunClock}. */
    public void nominateLast(final long untilNs)
    {
        isFirst = false;
        expiryNs = untilNs;
    }

    /**
     * Replaces the next random delay by a place in a fixed order, from 0. Later delays are random again, so an order
     * that lets two candidates collide does so only once. Called by the consensus module's thread.
     */
    public void rankNext(final int newRank)
    {
        rank = newRank;
    }

    /** Makes the delay random again. */
    void reset()
    {
        expiryNs = RunClock.INSTANCE.nanoTime();
    }

    @Override
    public double nextDouble()
    {
        if (RunClock.INSTANCE.nanoTime() - expiryNs >= 0)
        {
            final double factor = rank == NO_RANK ? super.nextDouble() : rank;
            rank = NO_RANK;
            return factor;
        }
        return isFirst ? 0 : LAST_NS / (electionTimeoutNs.getAsLong() / 2.0);
    }
}
