package io.muster.bots.load;

import org.agrona.collections.LongLongConsumer;

/** Measures the round trips of one player's inputs: from their due time if they have one, else from their sending. */
public final class InputTimer
{
    /** More than a player may have without an acknowledgement. */
    private static final int INPUTS_STORED = 1_024;
    private static final long IGNORED = Long.MIN_VALUE;

    private final LongLongConsumer roundTrips;
    private final long[] startsNs = new long[INPUTS_STORED];
    private long lastSeq;

    /** @param roundTrips receives the start and the end of each round trip; null if they are not measured. */
    public InputTimer(final LongLongConsumer roundTrips)
    {
        this.roundTrips = roundTrips;
    }

    /** Starts a new seat, whose first input has the number 1. */
    public void reset()
    {
        lastSeq = 0;
    }

    /** Sets the time at which an input should have been sent. It may precede or follow {@link #onSent}. */
    public void onDue(final long seq, final long dueNs)
    {
        lastSeq = seq;
        startsNs[(int)(seq % INPUTS_STORED)] = dueNs;
    }

    /** Starts the round trip of an input, unless it has a due time. */
    public void onSent(final long seq, final long nowNs)
    {
        if (seq > lastSeq)
        {
            onDue(seq, nowNs);
        }
    }

    /** Leaves out the round trip of an input to which the game owes no reply. It may precede or follow its sending. */
    public void ignore(final long seq)
    {
        if (seq > 0)
        {
            onDue(seq, IGNORED);
        }
    }

    /** Ends the round trip of an input. */
    public void onAcked(final long seq, final long nowNs)
    {
        record(startsNs[(int)(seq % INPUTS_STORED)], nowNs);
    }

    /** Returns the time at which an input was sent, or the present time if its round trip is left out. */
    public long startNs(final long seq, final long nowNs)
    {
        final long startNs = startsNs[(int)(seq % INPUTS_STORED)];
        return startNs == IGNORED ? nowNs : startNs;
    }

    void record(final long startNs, final long endNs)
    {
        if (roundTrips != null && startNs != IGNORED)
        {
            roundTrips.accept(startNs, endNs);
        }
    }
}
