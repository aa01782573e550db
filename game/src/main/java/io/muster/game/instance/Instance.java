package io.muster.game.instance;

import io.muster.codecs.AttachSeatDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatAckDecoder;
import io.muster.codecs.SeatInputDecoder;
import io.muster.codecs.SeatReason;
import io.muster.game.GameType;
import io.muster.game.LeaveReason;
import io.muster.game.WriteOutcome;
import io.muster.game.journal.JournaledGame;
import io.muster.game.progress.TickHistogram;
import io.muster.game.runner.GameListener;
import io.muster.game.runner.GameRunner;
import io.muster.game.runner.GameWrite;
import io.muster.game.runner.PreparedGame;
import io.muster.game.store.InstanceAccounts;
import io.muster.game.store.SeatOffer;
import io.muster.game.store.StoreReply;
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
public final class Instance implements GameListener, InstanceAccounts.JoinListener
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
    /** Null if the game does not use the store. */
    private final InstanceAccounts accounts;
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
        runner = new GameRunner(prepared, game, this);
        seats = new Seats(prepared.setup().seatsMax(), host.pool(), host.limits().outputs());
        inputs = new PlayerInputs(id, type.inputBytesMax(), seats, host);
        accounts = type.usesStore() ? new InstanceAccounts(id, prepared.setup(), host.store(), this) : null;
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
     * Handles an offered seat. A repeated offer to the player who already has the seat is accepted again. If the game
     * uses the store, the account is loaded first, while the game continues.
     */
    public void offerSeat(final SeatOffer offer, final long nowNs)
    {
        final long userId = offer.player().userId();
        final Seat taken = seats.of(userId);
        if (taken != null && taken.number == offer.seat())
        {
            host.master().seatAccepted(id, userId, offer.eventSeq());
        }
        else if (type.requiresAccount() && !offer.player().hasAccount())
        {
            decline(offer, RefusalCode.ACCOUNT_REQUIRED);
        }
        else if (accounts == null || !offer.player().hasAccount() || !isOpenTo(offer))
        {
            join(offer, nowNs);
        }
        else if (!accounts.isLoading(offer))
        {
            accounts.load(offer, nowNs);
        }
        applyEffects(nowNs);
    }

    /** Handles a loaded account, or queues the outcome of a write for the next tick. */
    public void on(final StoreReply reply, final long nowNs)
    {
        final WriteOutcome outcome = accounts == null ? null : accounts.on(reply, nowNs);
        if (outcome != null)
        {
            runner.queueOutcome(outcome);
        }
        applyEffects(nowNs);
    }

    @Override
    public boolean join(final SeatOffer offer, final long nowNs)
    {
        final long userId = offer.player().userId();
        if (!isOpenTo(offer) || !runner.joinAttempt(offer.seat(), offer.player()))
        {
            decline(offer, RefusalCode.NONE);
            return false;
        }
        seats.at(offer.seat()).take(userId, offer.eventSeq(), nowNs);
        host.counters().seatsTaken.increment();
        host.master().seatAccepted(id, userId, offer.eventSeq());
        runner.join(offer.seat(), offer.player());
        return true;
    }

    private boolean isOpenTo(final SeatOffer offer)
    {
        return state == State.RUNNING && seats.of(offer.player().userId()) == null && seats.isFree(offer.seat());
    }

    @Override
    public void decline(final SeatOffer offer, final RefusalCode code)
    {
        host.counters().seatsDeclined.increment();
        host.master().seatDeclined(id, offer.player().userId(), offer.eventSeq(), code, "");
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
        else if (accounts != null)
        {
            accounts.cancel(userId);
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

    /**
     * Runs one tick: passes the outcomes of writes and the queued inputs to the game, and advances it by one step.
     * While the spool is full, the tick is skipped.
     */
    public void tick(final long newTick, final long nowNs)
    {
        if (accounts != null)
        {
            accounts.expire(nowNs);
        }
        if (state == State.RUNNING && (accounts == null || !accounts.isPaused()))
        {
            runner.advance(newTick);
            game.advance(newTick);
            runner.deliverOutcomes();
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
    public void onWrite(final GameWrite write)
    {
        game.recordWrite(write, WriteOutcome.Cause.NONE);
        if (accounts == null || !accounts.write(write))
        {
            runner.queueOutcome(
                WriteOutcome.refused(write.number(), write.accountId(), WriteOutcome.Cause.OWNER_FOREIGN));
        }
    }

    @Override
    public void onWriteRefused(final GameWrite write, final WriteOutcome.Cause cause)
    {
        game.recordWrite(write, cause);
    }

    @Override
    public void onSeatReleased(final int seat)
    {
        onSeatReleased(seat, "");
    }

    @Override
    public void onSeatReleased(final int seat, final String text)
    {
        game.recordRelease(seat, text);
    }

    @Override
    public void onDeclined(final String text)
    {
        game.recordDecline(text);
    }

    @Override
    public void onEnded()
    {
        game.recordEnd();
    }

    @Override
    public void onResult(final int[] ranks)
    {
        game.recordResult(ranks);
        host.master().reportResult(id, ranks);
    }

    @Override
    public void onResult(final long[] userIds, final int[] ranks)
    {
        game.recordResult(userIds, ranks);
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
        host.master().seatReleased(id, seat.userId, seat.offeredEventSeq,
            seat.isOverrun ? SeatReason.OUTPUTS_OVERRUN : SeatReason.REMOVED_BY_GAME, "");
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
            releaseDocuments();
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

    /** The players of a game that is over need not wait for its last acknowledgements before they play again. */
    private void releaseDocuments()
    {
        if (accounts != null && runner.isOver())
        {
            accounts.releaseAll(true);
        }
        else if (accounts != null)
        {
            accounts.releaseEnded();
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
        if (accounts != null)
        {
            accounts.onSeatEnded(seat.number);
        }
        seat.vacate();
        inputs.discard(seat.number);
        host.counters().seatsTaken.getAndAdd(-1);
    }

    private void endAndReport()
    {
        host.master().instanceEnded(id, runner.failure() == null ? SeatReason.INSTANCE_ENDED : SeatReason.GAME_FAILED);
        close();
    }

    private void close()
    {
        state = State.GONE;
        if (accounts != null)
        {
            accounts.releaseAll(false);
        }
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
