package io.muster.game.instance;

import io.muster.game.output.BufferPool;
import io.muster.game.output.OutputLimits;
import io.muster.game.runner.GameListener;
import org.agrona.DirectBuffer;

/**
 * All seats of an instance, in the order of their numbers. A flush skips them all if nothing can be unacknowledged, as
 * after most ticks of most games.
 */
final class Seats
{
    private final Seat[] seats;
    private boolean mayHaveUnacked;

    Seats(final int seatsMax, final BufferPool pool, final OutputLimits limits)
    {
        seats = new Seat[seatsMax];
        for (int i = 0; i < seatsMax; i++)
        {
            seats[i] = new Seat(i, pool, limits);
        }
    }

    int count()
    {
        return seats.length;
    }

    /** @throws IllegalArgumentException when there is no such seat. */
    Seat at(final int number)
    {
        if (number < 0 || number >= seats.length)
        {
            throw new IllegalArgumentException("there is no seat " + number);
        }
        return seats[number];
    }

    /** Returns the seat of a user, or null. */
    Seat of(final long userId)
    {
        for (final Seat seat : seats)
        {
            if (seat.isTaken() && seat.userId == userId)
            {
                return seat;
            }
        }
        return null;
    }

    boolean isFree(final int number)
    {
        return number < seats.length && !seats[number].isTaken();
    }

    /**
     * Buffers an output for a player. Sets {@link Seat#isOverrun} if it exceeds the limit of unacknowledged outputs.
     */
    void bufferOutput(final Seat seat, final long tick, final DirectBuffer payload, final int offset, final int length)
    {
        seat.bufferOutput(tick, payload, offset, length);
        mayHaveUnacked = true;
    }

    /** Buffers the newest state under a key for a player. Sets {@link Seat#isOverrun} as for an output. */
    void bufferState(final Seat seat, final long tick, final int key, final DirectBuffer state)
    {
        seat.bufferState(tick, key, state);
        mayHaveUnacked = true;
    }

    void flush(final long instanceId, final long nowNs, final InstanceHost host)
    {
        if (mayHaveUnacked)
        {
            mayHaveUnacked = false;
            for (final Seat seat : seats)
            {
                seat.flush(instanceId, nowNs, host);
                mayHaveUnacked |= !seat.isFullyAcked();
            }
        }
    }

    boolean areFullyAcked()
    {
        for (final Seat seat : seats)
        {
            if (!seat.isFullyAcked())
            {
                return false;
            }
        }
        return true;
    }

    /** Returns the first receiver of an output to one seat or to all. */
    static int first(final int seat)
    {
        return seat == GameListener.ALL_SEATS ? 0 : seat;
    }

    int last(final int seat)
    {
        return seat == GameListener.ALL_SEATS ? count() - 1 : seat;
    }
}
