package io.muster.game.instance;

import io.muster.codecs.AttachSeatDecoder;
import io.muster.game.output.UnackedStates;
import io.muster.game.runner.GameListener;
import io.muster.game.store.SeatOffer;
import org.agrona.DirectBuffer;

/**
 * All seats of an instance, in the order of their numbers. A flush skips them all if nothing can be unacknowledged, as
 * after most ticks of most games.
 */
final class Seats
{
    /** The code of the room as a keyword, or 0. */
    final long roomCode;
    private final Seat[] seats;
    /** The newest broadcast of each state key. */
    private final UnackedStates broadcasts;
    private final InstanceHost host;
    private boolean mayHaveUnacked;

    Seats(final int seatsMax, final long roomCode, final InstanceHost host)
    {
        this.roomCode = roomCode;
        this.host = host;
        broadcasts = new UnackedStates(host.pool());
        seats = new Seat[seatsMax];
        for (int i = 0; i < seatsMax; i++)
        {
            seats[i] = new Seat(i, host.pool(), host.limits().outputs(), broadcasts);
        }
    }

    int count()
    {
        return seats.length;
    }

    int places()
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

    void take(final Seat seat, final SeatOffer offer, final long nowNs)
    {
        seat.take(offer.player().userId(), offer.eventSeq(), nowNs);
        host.counters().seatsTaken.increment();
    }

    void vacate(final Seat seat)
    {
        seat.vacate();
        host.counters().seatsTaken.getAndAdd(-1);
    }

    void attach(final Seat seat, final AttachSeatDecoder packet, final long nowNs)
    {
        seat.attach(packet, nowNs);
        mayHaveUnacked = true;
    }

    /** Stores a state for all players. {@link #bufferState} follows for each of them. */
    void storeBroadcast(final long tick, final int key, final DirectBuffer state)
    {
        broadcasts.set(key, tick, state, 0, state.capacity());
    }

    /** Returns the memory of the broadcast states to the pool. */
    void clearBroadcasts()
    {
        broadcasts.reset();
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
    void bufferState(final Seat seat, final long tick, final int key, final DirectBuffer state, final boolean isToAll)
    {
        if (isToAll)
        {
            seat.currentStates.onBroadcast(key);
        }
        else
        {
            seat.currentStates.set(key, tick, state);
        }
        seat.bufferState(tick, key, state);
        mayHaveUnacked = true;
    }

    void flush(final long instanceId, final long nowNs)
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
