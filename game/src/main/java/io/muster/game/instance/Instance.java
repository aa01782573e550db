package io.muster.game.instance;

import io.muster.codecs.AttachSeatDecoder;
import io.muster.codecs.SeatAckDecoder;
import io.muster.codecs.SeatInputDecoder;
import io.muster.game.GameType;
import io.muster.game.Player;
import io.muster.game.LeaveReason;
import io.muster.game.journal.JournaledGame;
import io.muster.game.progress.TickHistogram;
import io.muster.game.runner.GameListener;
import io.muster.game.runner.GameRunner;
import io.muster.game.runner.PreparedGame;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static io.muster.codecs.RefusalCode.NOT_SEATED;
import static io.muster.codecs.RefusalCode.OUTPUTS_OVERRUN;

/**
 * One running game with its seats, and the traffic between it and its players.
 * <p>
 * Every public method ends with {@link #applyEffects}, when no method of the game runs. There the game's actions take
 * effect: it threw, ended, released a player, or exceeded the limit of unacknowledged outputs. An instance that is over
 * remains, without its game, until its players have acknowledged the last outputs or the linger time has passed.
 */
public final class Instance implements GameListener
{
    private enum State
    {
        RUNNING, LINGERING, GONE
    }

    /** The position of the instance in a tick wheel. Only the wheel uses these four fields. */
    TickWheel wheel;
    int wheelSlot;
    int wheelIndex;
    long wheelRound;
    final TickHistogram tickTimes = new TickHistogram();

    private final long id;
    private final GameType type;
    private final InstanceHost host;
    private final PreparedGame prepared;
    private final JournaledGame game;
    final GameRunner runner;
    private final Seats seats;
    private final PlayerInputs inputs;
    private final UnsafeBuffer stateView = new UnsafeBuffer(0, 0);
    private State state = State.RUNNING;
    private long describeTick;
    private long lingerEndNs;

    /** Creates an instance of a game, which must have loaded if it needs to. Continue with {@link #start}. */
    public Instance(final long id, final PreparedGame prepared, final InstanceHost host)
    {
        this.id = id;
        this.prepared = prepared;
        this.host = host;
        type = prepared.setup().type();
        game = host.journal().of(id, prepared);
        runner = new GameRunner(prepared.setup(), game, this);
        seats = new Seats(prepared.setup().seatsMax(), host.pool(), host.limits().outputs());
        inputs = new PlayerInputs(id, type.inputBytesMax(), seats, host);
    }

    /** Starts the game. Returns false if it threw: then there is no instance, and the caller notifies the master. */
    public boolean start()
    {
        final boolean isStarted = prepared.failure() == null && runner.init();
        if (!isStarted)
        {
            state = State.GONE;
            reportFailure(prepared.failure() == null ? runner.failure() : prepared.failure());
        }
        return isStarted;
    }

    public long id()
    {
        return id;
    }

    /** True if the instance has ended completely and can be removed. */
    public boolean isClosed()
    {
        return state == State.GONE;
    }

    /**
     * Handles an offered seat. A repeated offer to the player who already has the seat is accepted again.
     *
     * @param eventSeq of the last mailbox message of the player before the offer.
     */
    public void offerSeat(final int seatNumber, final Player player, final long eventSeq, final long nowNs)
    {
        final long userId = player.userId();
        final Seat taken = seats.of(userId);
        if (taken != null && taken.number == seatNumber)
        {
            host.master().seatAccepted(id, userId);
        }
        else if (state != State.RUNNING || taken != null || !seats.isFree(seatNumber) ||
            !runner.joinAttempt(seatNumber, player))
        {
            host.counters().seatsDeclined.increment();
            host.master().seatDeclined(id, userId);
        }
        else
        {
            seats.at(seatNumber).take(userId, eventSeq, nowNs);
            host.counters().seatsTaken.increment();
            host.master().seatAccepted(id, userId);
            runner.join(seatNumber, player);
        }
        applyEffects(nowNs);
    }

    /** Removes a player, on behalf of the master. */
    public void vacate(final long userId, final LeaveReason reason, final long nowNs)
    {
        final Seat seat = seats.of(userId);
        if (seat != null)
        {
            vacate(seat);
            if (state == State.RUNNING)
            {
                runner.leave(seat.number, reason);
            }
            applyEffects(nowNs);
        }
    }

    /** Terminates the game of an instance that is no longer needed. The master is not notified. */
    public void stop()
    {
        if (state == State.RUNNING)
        {
            runner.terminate();
            recordSnapshot();
            if (runner.failure() != null)
            {
                reportFailure(runner.failure());
            }
        }
        close();
    }

    /** Attaches a player to a session node. The packet acknowledges outputs up to a number. */
    public void attach(final AttachSeatDecoder packet, final long nowNs)
    {
        final Seat seat = seats.of(packet.userId());
        if (seat == null)
        {
            host.players().seatRefused(packet.nodeId(), id, packet.userId(), packet.eventSeq(), NOT_SEATED);
        }
        else if (packet.attachment() >= seat.attachment && !seat.isLate(packet.eventSeq(), host.counters()))
        {
            seat.ackOutputs(packet.outputSeq(), nowNs, host.counters());
            seat.attach(packet, nowNs);
            host.players().seatAttached(id, seat);
            runner.reconnect(seat.number);
            seat.flush(id, nowNs, host);
            applyEffects(nowNs);
        }
    }

    /** Detaches a player whose connection is lost. Its outputs are buffered. */
    public void detach(final long userId, final int attachment, final long nowNs)
    {
        final Seat seat = seats.of(userId);
        if (seat != null && attachment >= seat.attachment)
        {
            seat.attachment = attachment;
            seat.nodeId = 0;
            runner.disconnect(seat.number);
            applyEffects(nowNs);
        }
    }

    /**
     * Handles a lost session node, which probably means lost connections of its players. They stay attached, because
     * after a restart the node may have attached them before this event arrives. In that case the next packet of the
     * player shows that it is back.
     */
    public void onNodeGone(final int nodeId, final long nowNs)
    {
        for (int i = 0; i < seats.count(); i++)
        {
            if (seats.at(i).isTaken() && seats.at(i).nodeId == nodeId)
            {
                runner.disconnect(i);
            }
        }
        applyEffects(nowNs);
    }

    /** Handles a player's acknowledgement of outputs and states. */
    public void ack(final SeatAckDecoder packet, final long nowNs)
    {
        final Seat seat = seats.of(packet.userId());
        if (seat != null && !seat.isLate(packet.eventSeq(), host.counters()))
        {
            seat.ackOutputs(packet.outputSeq(), nowNs, host.counters());
            seat.ackStates(packet.ackedStateSeq(), nowNs, host.counters());
            runner.reconnect(seat.number);
            applyEffects(nowNs);
        }
    }

    /**
     * Queues an input for the next tick if it is the player's next one.
     *
     * @param nodeId the session node that forwarded it, or 0 if unknown.
     */
    public void input(final int nodeId, final SeatInputDecoder packet, final long nowNs)
    {
        final Seat seat = seats.of(packet.userId());
        if (seat == null)
        {
            host.players().seatRefused(nodeId, id, packet.userId(), packet.eventSeq(), NOT_SEATED);
        }
        else if (!seat.isLate(packet.eventSeq(), host.counters()))
        {
            seat.ackOutputs(packet.ackedOutputSeq(), nowNs, host.counters());
            seat.ackStates(packet.ackedStateSeq(), nowNs, host.counters());
            runner.reconnect(seat.number);
            if (state == State.RUNNING)
            {
                inputs.queue(seat, nodeId, packet, nowNs);
            }
            applyEffects(nowNs);
        }
    }

    /** Runs one tick: passes the queued inputs to the game, and advances it by one step. */
    public void tick(final long newTick, final long nowNs)
    {
        if (state == State.RUNNING)
        {
            runner.advance(newTick);
            game.advance(newTick);
            inputs.applyTo(runner);
            runner.runTick();
            if (newTick >= describeTick && host.master().describe(id, runner.stage().description()))
            {
                describeTick = newTick + type.ticksPerSecond();
            }
        }
        applyEffects(nowNs);
        if (state == State.RUNNING)
        {
            recordSnapshot();
        }
        seats.flush(id, nowNs, host);
    }

    @Override
    public void onEventSent(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        for (int i = Seats.first(seat); i <= seats.last(seat); i++)
        {
            if (runner.canReceive(i))
            {
                seats.bufferOutput(seats.at(i), runner.stage().tick(), payload, offset, length);
                evictIfOverrun(seats.at(i));
            }
        }
        game.recordEvent(seat, payload, offset, length);
    }

    @Override
    public void onStateSent(
        final int seat, final int key, final DirectBuffer payload, final int offset, final int length)
    {
        stateView.wrap(payload, offset, length);
        for (int i = Seats.first(seat); i <= seats.last(seat); i++)
        {
            if (runner.canReceive(i))
            {
                seats.bufferState(seats.at(i), runner.stage().tick(), key, stateView);
                evictIfOverrun(seats.at(i));
            }
        }
        game.recordState(seat, key, payload, offset, length);
    }

    @Override
    public void onSeatReleased(final int seat)
    {
        game.recordRelease(seat);
    }

    @Override
    public void onEnded()
    {
        game.recordEnd();
    }

    @Override
    public void onResult(final int[] ranks)
    {
        host.master().reportResult(id, ranks);
    }

    @Override
    public void onFailed(final Throwable thrown)
    {
        game.recordFailure(thrown);
    }

    @Override
    public void onSeatVacated(final int seatNumber)
    {
        final Seat seat = seats.at(seatNumber);
        if (seat.isOverrun)
        {
            host.counters().seatsOverrun.increment();
            host.players().seatRefused(seat.nodeId, id, seat.userId, seat.attachedEventSeq, OUTPUTS_OVERRUN);
        }
        host.master().seatReleased(id, seat.userId);
        vacate(seat);
    }

    private void evictIfOverrun(final Seat seat)
    {
        if (seat.isOverrun)
        {
            runner.evict(seat.number);
        }
    }

    private void applyEffects(final long nowNs)
    {
        if (state == State.RUNNING)
        {
            runner.applyEffects();
            if (runner.failure() != null)
            {
                reportFailure(runner.failure());
                endAndReport();
            }
            else if (runner.isOver())
            {
                recordSnapshot();
                inputs.clear();
                state = State.LINGERING;
                lingerEndNs = nowNs + host.limits().lingerNs();
            }
        }
        if (state == State.LINGERING && (nowNs - lingerEndNs >= 0 || seats.areFullyAcked()))
        {
            endAndReport();
        }
    }

    private void recordSnapshot()
    {
        if (!game.recordSnapshot(runner))
        {
            host.counters().statesFailed.increment();
        }
    }

    private void vacate(final Seat seat)
    {
        seat.vacate();
        inputs.discard(seat.number);
        host.counters().seatsTaken.getAndAdd(-1);
    }

    private void endAndReport()
    {
        host.master().instanceEnded(id);
        close();
    }

    private void close()
    {
        state = State.GONE;
        for (int i = 0; i < seats.count(); i++)
        {
            if (seats.at(i).isTaken())
            {
                vacate(seats.at(i));
            }
        }
        inputs.clear();
    }

    private void reportFailure(final Throwable failure)
    {
        host.counters().gamesFailed.increment();
        host.failures().onError(new GameFailure(type.name(), id, runner.stage().tick(), failure));
    }
}
