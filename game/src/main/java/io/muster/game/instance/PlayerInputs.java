package io.muster.game.instance;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatInputDecoder;
import io.muster.game.GameType;
import io.muster.game.Player;
import io.muster.game.guard.GameThread;
import io.muster.game.old.OldInstanceRule;
import io.muster.game.runner.GameRunner;
import io.muster.game.typed.TypedGameType;
import io.muster.game.typed.wire.RunWriter;
import org.agrona.concurrent.UnsafeBuffer;

import static io.muster.codecs.RefusalCode.INPUTS_TOO_MANY;
import static io.muster.codecs.RefusalCode.PAYLOAD_TOO_LARGE;

/** Validates the inputs of an instance's players, and queues them until the next tick. */
final class PlayerInputs
{
    /** Maximum queued per player between two ticks. The longest inputs of 200 players fit into one buffer. */
    static final int SEAT_BYTES_MAX = 64 * 1024;
    private static final int ACK_BYTES_MAX = 8;

    private final long instanceId;
    private final int inputBytesMax;
    private final Seats seats;
    private final InstanceHost host;
    private final InputQueue queued;
    /** Both null unless the game is typed. */
    private final RunWriter ack;
    private final UnsafeBuffer ackBytes;

    /** The input in which the game has failed, or null. */
    FailedInput failed;
    /** True while no ticks empty the queue. Further inputs are no fault of the player then, who repeats them later. */
    boolean isHeldUp;

    /** @param number among the inputs of the player's seat, from 1. */
    record FailedInput(Player player, int seat, long number)
    {
        @Override
        public String toString()
        {
            return "input " + number + " of user " + player.userId() + " in seat " + seat;
        }
    }

    PlayerInputs(final long instanceId, final GameType type, final Seats seats, final InstanceHost host)
    {
        this.instanceId = instanceId;
        inputBytesMax = type.inputBytesMax();
        ack = type instanceof TypedGameType ? new RunWriter() : null;
        ackBytes = ack == null ? null : new UnsafeBuffer(new byte[ACK_BYTES_MAX]);
        this.seats = seats;
        this.host = host;
        queued = new InputQueue(host.pool());
    }

    /** Queues an input if it is the player's next one. Otherwise the player receives a reply, at a limited rate. */
    void queue(final Seat seat, final int nodeId, final SeatInputDecoder packet, final long nowNs)
    {
        final long inputSeq = packet.inputSeq();
        final int length = packet.payloadLength();
        if (seat.isSpectator)
        {
            refuse(seat, nodeId, packet, RefusalCode.SPECTATING, nowNs);
        }
        else if (inputSeq != seat.queuedInputSeq + 1)
        {
            final boolean isRepeated = inputSeq <= seat.queuedInputSeq;
            (isRepeated ? host.counters().inputsRepeated : host.counters().inputsOutOfOrder).increment();
            if (!isRepeated || seat.mayReplyToRepeat(nowNs))
            {
                requestMissing(seat, nowNs);
            }
        }
        else if (length > inputBytesMax || seat.inputsQueued() == host.limits().seatInputsMax() ||
            seat.inputBytesQueued + length > SEAT_BYTES_MAX)
        {
            if (length > inputBytesMax || !isHeldUp)
            {
                refuse(seat, nodeId, packet, length > inputBytesMax ? PAYLOAD_TOO_LARGE : INPUTS_TOO_MANY, nowNs);
            }
        }
        else
        {
            final int offset = packet.limit() + SeatInputDecoder.payloadHeaderLength();
            queued.add(seat.number, true, packet.buffer(), offset, length);
            seat.queuedInputSeq = inputSeq;
            seat.inputBytesQueued += length;
        }
    }

    /**
     * Queues the tick of a player's state for a typed game, as the input that only acknowledges. The input has no
     * number, since the next acknowledgement replaces a lost one.
     */
    void queueTick(final Seat seat, final int tick)
    {
        if (ack != null && tick > 0 && seat.isPlaying() && !seat.isSpectator && !seat.isTickQueued)
        {
            seat.isTickQueued = true;
            queued.add(seat.number, false, ackBytes, 0, ack.wrap(ackBytes, 0).putByte(0).putVarint(tick).putVarint(0)
                .end());
        }
    }

    private void refuse(
        final Seat seat, final int nodeId, final SeatInputDecoder packet, final RefusalCode code, final long nowNs)
    {
        if (seat.mayReply(nowNs, host.limits().replyIntervalNs()))
        {
            seat.giveSocketBack();
            host.players().seatRefused(nodeId, instanceId, seat.userId, packet.eventSeq(), code);
        }
    }

    /** Tells a player which input is the last that has arrived, at a limited rate. It sends the later inputs again. */
    void requestMissing(final Seat seat, final long nowNs)
    {
        if (seat.isAttached() && seat.mayReply(nowNs, host.limits().replyIntervalNs()))
        {
            host.players().seatAttached(instanceId, seat, seats.roomCode);
        }
    }

    /** Passes all queued inputs to the game. */
    void applyTo(final GameRunner runner)
    {
        isHeldUp = false;
        while (queued.hasNext())
        {
            final Seat seat = seats.at(queued.seat());
            GameThread.noteInput(runner.occupant(seat.number));
            final boolean isApplied = runner.input(seat.number, queued.buffer(), queued.offset(), queued.length());
            if (isApplied && queued.isNumbered())
            {
                seat.appliedInputSeq++;
                host.counters().inputsApplied.increment();
                if (runner.failure() != null)
                {
                    failed = new FailedInput(runner.occupant(seat.number), seat.number, seat.appliedInputSeq);
                }
            }
            else if (queued.isNumbered() && !OldInstanceRule.NO_WAIT_FOR_AREAS.holdsFor(runner.stage()))
            {
                seat.droppedInputs++;
            }
            seat.inputBytesQueued -= queued.isNumbered() ? queued.length() : 0;
            seat.isTickQueued = false;
            queued.removeNext();
        }
        GameThread.noteInput(null);
        queued.clear();
    }

    /** Discards the inputs of a seat whose player has left. */
    void discard(final int seat)
    {
        queued.discard(seat);
    }

    void clear()
    {
        queued.clear();
    }
}
