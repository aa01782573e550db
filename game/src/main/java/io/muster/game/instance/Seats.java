package io.muster.game.instance;

import io.muster.codecs.AttachSeatDecoder;
import io.muster.codecs.Keyword;
import io.muster.game.Game;
import io.muster.game.Stage;
import io.muster.game.output.KeptBroadcasts;
import io.muster.game.output.OutputLimits;
import io.muster.game.output.UnackedStates;
import io.muster.game.runner.GameListener;
import io.muster.game.runner.GameSetup;
import io.muster.game.store.SeatOffer;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * All places of an instance: its seats in the order of their numbers, and then those of spectators, which are created
 * when they are first needed. A flush skips them all if nothing can be unacknowledged, as after most ticks of most
 * games.
 */
final class Seats
{
    static final int NO_PLACE = -1;

    private static final int FILLING_DIVISOR = 8;

    /** The code of the room as a keyword, or 0. */
    final long roomCode;
    private final Seat[] seats;
    private final int seatsMax;
    /** Null if the game takes no spectators. */
    private final Long2ObjectHashMap<Seat> spectators;
    /** The newest broadcast of each state key. */
    final UnackedStates broadcasts;
    final KeptBroadcasts kept;
    private final InstanceHost host;
    private final OutputLimits limits;
    private final boolean hasOwnGrace;
    private int places;
    private boolean mayHaveUnacked;
    /** The seat at which a flush last ran out of room. The next flush begins there, so that no seat starves. */
    private int firstFlushed;
    private long flushedNs;

    Seats(final GameSetup setup, final InstanceHost host)
    {
        this.host = host;
        seatsMax = setup.seatsMax();
        limits = host.limits().outputs().forGrace(setup.type().graceSeconds());
        hasOwnGrace = setup.type().graceSeconds() > 0;
        roomCode = setup.origin().code().isEmpty() ? Keyword.NONE : Keyword.of(setup.origin().code());
        broadcasts = new UnackedStates(host.pool());
        kept = new KeptBroadcasts(host.pool(), limits.bytesMax());
        seats = new Seat[setup.placesMax()];
        spectators = seats.length == seatsMax ? null : new Long2ObjectHashMap<>();
        while (places < seatsMax)
        {
            addPlace();
        }
    }

    private void addPlace()
    {
        seats[places] = new Seat(places, places >= seatsMax, host.pool(), limits, broadcasts, kept);
        places++;
    }

    /** Returns the number of places that have been created. */
    int places()
    {
        return places;
    }

    /** @throws IllegalArgumentException when there is no such place. */
    Seat at(final int place)
    {
        if (place < 0 || place >= places)
        {
            throw new IllegalArgumentException("there is no seat " + place);
        }
        return seats[place];
    }

    /** Returns the place of a player or a spectator, or null. */
    Seat of(final long userId)
    {
        for (int i = 0; i < seatsMax; i++)
        {
            if (seats[i].isTaken() && seats[i].userId == userId)
            {
                return seats[i];
            }
        }
        return spectators == null ? null : spectators.get(userId);
    }

    /** Returns the free place for an offer: its seat, or the lowest place of a spectator. Otherwise NO_PLACE. */
    int freePlaceFor(final SeatOffer offer)
    {
        if (!offer.isSpectator())
        {
            return offer.seat() < seatsMax && !seats[offer.seat()].isTaken() ? offer.seat() : NO_PLACE;
        }
        for (int i = seatsMax; i < seats.length; i++)
        {
            if (i == places || !seats[i].isTaken())
            {
                return i;
            }
        }
        return NO_PLACE;
    }

    /** Gives a free place to a user. A spectator gets the states that were broadcast before it came. */
    void take(final int place, final SeatOffer offer, final long nowNs)
    {
        if (place == places)
        {
            addPlace();
        }
        final Seat seat = seats[place];
        seat.take(offer.player().userId(), offer.eventSeq(), nowNs);
        if (seat.isSpectator)
        {
            spectators.put(seat.userId, seat);
            seat.currentStates.addEarlierBroadcasts();
            seat.currentStates.copyTo(seat.states, true);
        }
        counterOf(seat).increment();
    }

    /** Returns an empty place for a copied seat, which is taken if it has a user. */
    Seat restore(final int place, final long userId, final long nowNs)
    {
        while (places <= place)
        {
            addPlace();
        }
        final Seat seat = seats[place];
        seat.vacate();
        seat.take(userId, 0, nowNs);
        if (seat.isTaken())
        {
            counterOf(seat).increment();
        }
        if (seat.isTaken() && seat.isSpectator)
        {
            spectators.put(userId, seat);
        }
        mayHaveUnacked = true;
        return seat;
    }

    /** Adds the users to the counters of the host, or with -1 subtracts them. */
    void count(final int sign)
    {
        for (int i = 0; i < places; i++)
        {
            counterOf(seats[i]).getAndAdd(seats[i].isTaken() ? sign : 0);
        }
    }

    void vacate(final Seat seat)
    {
        if (seat.isSpectator)
        {
            spectators.remove(seat.userId);
        }
        seat.vacate();
        counterOf(seat).getAndAdd(-1);
    }

    private AtomicCounter counterOf(final Seat seat)
    {
        return seat.isSpectator ? host.counters().spectators : host.counters().seatsTaken;
    }

    /** Returns the user that has or had each seat last; 0 for a seat that nobody has taken. */
    long[] lastUserIds()
    {
        return Arrays.stream(seats, 0, seatsMax).mapToLong((seat) -> seat.lastUserId).toArray();
    }

    /** Returns the seats that are taken for the master, although the game has no player there any more. */
    int[] released(final Stage stage)
    {
        return IntStream.range(0, seatsMax)
            .filter((i) -> seats[i].isTaken() && (seats[i].isReleased || stage.player(i) == null)).toArray();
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
     *
     * @param position of the same payload in {@link #kept}, if any.
     */
    void bufferOutput(
        final Seat seat,
        final Stage stage,
        final DirectBuffer payload,
        final int offset,
        final int length,
        final int position)
    {
        // The player of a lost session node stays attached, and only the game knows it as disconnected.
        if (hasOwnGrace(seat) && (!seat.isAttached() || stage.isDisconnected(seat.number)))
        {
            final long discarded = seat.bufferOrDiscard(stage.tick(), payload, offset, length, position);
            if (discarded > 0)
            {
                host.counters().outputsDiscarded.getAndAdd(discarded);
            }
        }
        else
        {
            seat.bufferOutput(stage.tick(), payload, offset, length, position);
        }
        mayHaveUnacked = true;
    }

    private boolean hasOwnGrace(final Seat seat)
    {
        return hasOwnGrace && !seat.isSpectator;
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
        seat.bufferState(tick, key, state, hasOwnGrace(seat));
        mayHaveUnacked = true;
    }

    /**
     * True if the outputs of earlier ticks have not left this node, so that a further tick would only add to them.
     *
     * @param heldBytes of the packets that wait for a standby or the disk.
     */
    boolean isCongested(final int heldBytes, final long nowNs)
    {
        final int fillingBytes = limits.bytesMax() / FILLING_DIVISOR;
        for (int i = 0; i < places && mayHaveUnacked; i++)
        {
            final Seat seat = seats[i];
            final boolean isFilling = seat.isAttached() && seat.outputs.bytes() > fillingBytes;
            if (isFilling && heldBytes / places > fillingBytes ||
                host.congestion().holdsTick(seat.nodeId, flushedNs, isFilling, nowNs) && !seat.isFullyAcked())
            {
                return true;
            }
        }
        return false;
    }

    void flush(final long instanceId, final long nowNs)
    {
        flushedNs = nowNs;
        if (mayHaveUnacked)
        {
            mayHaveUnacked = false;
            host.players().beginTick();
            final int first = firstFlushed;
            for (int i = 0; i < places; i++)
            {
                final Seat seat = seats[(first + i) % places];
                final boolean hadRoom = !host.players().hasLackedRoom();
                seat.flush(instanceId, nowNs, host);
                firstFlushed = hadRoom && host.players().hasLackedRoom() ? (first + i) % places : firstFlushed;
                mayHaveUnacked |= !seat.isFullyAcked();
            }
            host.players().endTick();
        }
    }

    void giveSocketsBack()
    {
        for (int i = 0; i < places; i++)
        {
            seats[i].giveSocketBack();
        }
    }

    /** Tells the session node of each player that the writes of the game wait. */
    void reportStoreOutage(final long instanceId, final boolean isPaused)
    {
        for (int i = 0; i < places; i++)
        {
            if (seats[i].isAttached())
            {
                host.players().seatWaitsForStore(instanceId, seats[i], isPaused);
            }
        }
    }

    /** Tells a player that the game has changed its balances. A new connection reads them anyway. */
    void reportBalances(final int seat)
    {
        if (seat != Game.NO_SEAT && seats[seat].isAttached())
        {
            host.players().seatBalancesStored(seats[seat]);
        }
    }

    /** Returns the first receiver of an output to one seat or to all. */
    static int first(final int seat)
    {
        return seat == GameListener.ALL_SEATS ? 0 : seat;
    }

    int last(final int seat)
    {
        return seat == GameListener.ALL_SEATS ? places - 1 : seat;
    }
}
