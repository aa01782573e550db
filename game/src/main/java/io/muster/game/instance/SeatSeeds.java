package io.muster.game.instance;

import io.muster.codecs.BooleanType;
import io.muster.codecs.PayloadKind;
import io.muster.codecs.SeatReason;
import io.muster.codecs.StandbyPayloadDecoder;
import io.muster.codecs.StandbyPayloadEncoder;
import io.muster.codecs.StandbyRequestDecoder;
import io.muster.codecs.StandbySeatDecoder;
import io.muster.codecs.StandbySeatEncoder;
import io.muster.game.output.PayloadVisitor;
import io.muster.game.output.StepBuffer;
import io.muster.game.output.UnackedOutputs;
import org.agrona.concurrent.UnsafeBuffer;

/** Copies the seats of an instance, with their unacknowledged outputs, into a seed and out of it. */
public final class SeatSeeds
{
    /** A closed seat may have acknowledged inputs that the game no longer took. */
    private static final int DISCARDED_INPUTS_SINCE_VERSION = 6;
    /** So may an open seat of a game that has ended. Earlier seeds have the number of the seat's last leaver there. */
    private static final int DROPPED_INPUTS_SINCE_VERSION = 8;

    private SeatSeeds()
    {
    }

    /** Appends all seats. To be called right after a tick, when no input is queued. */
    public static void write(final Instance instance, final StepBuffer out)
    {
        instance.seats.broadcasts.visit(payloadWriter(out, 0, PayloadKind.BROADCAST));
        for (int place = 0; place < instance.seats.places(); place++)
        {
            final Seat seat = instance.seats.at(place);
            write(seat, out);
            seat.outputs.visit(payloadWriter(out, place, PayloadKind.OUTPUT));
            seat.states.visit(payloadWriter(out, place, PayloadKind.STATE));
            seat.currentStates.visitOwn(payloadWriter(out, place, PayloadKind.CURRENT));
        }
        instance.departures.requests.write(out);
    }

    static void write(final Seat seat, final StepBuffer out)
    {
        final SeatEnd end = seat.end;
        out.commit(new StandbySeatEncoder().wrapAndApplyHeader(out.buffer(), out.next(), out.header())
            .userId(seat.userId).lastUserId(seat.lastUserId).place(seat.number)
            .nodeId(seat.nodeId).attachment(seat.attachment)
            .offeredEventSeq(seat.offeredEventSeq).attachedEventSeq(seat.attachedEventSeq)
            .inputSeq(seat.appliedInputSeq).ackedOutputSeq(seat.outputs.ackedSeq())
            .ackedStateSeq(seat.states.ackedSeq()).lastStateSeq(seat.states.lastSeq())
            .broadcastKeys(seat.currentStates.broadcastKeys())
            .supportsStates(BooleanType.TRUE).supportsTickOutputs(BooleanType.TRUE)
            .leaveReason(end.leaveReason == null ? SeatReason.NULL_VAL : end.leaveReason)
            .endReason(end.reason == null ? SeatReason.NULL_VAL : end.reason)
            .lastInputSeq(isLeaving(end) ? end.lastInputSeq : seat.queuedInputSeq)
            .flushNodeId(end.flushNodeId).flushEventSeq(end.flushEventSeq)
            .endSinceNs(end.sinceNs).endWaitNs(end.waitNs).transferId(end.transferId).endText(end.text)
            .putEndState(end.state, 0, end.state.capacity()).limit());
    }

    /** True while a seat waits for the last inputs of a player that leaves. */
    private static boolean isLeaving(final SeatEnd end)
    {
        return end.leaveReason != null && end.reason == null;
    }

    private static PayloadVisitor payloadWriter(final StepBuffer out, final int place, final PayloadKind kind)
    {
        return (seq, key, tick, payload) -> out.commit(
            new StandbyPayloadEncoder().wrapAndApplyHeader(out.buffer(), out.next(), out.header())
            .seq(seq).tick(tick).place(place).key((short)key).kind(kind)
            .putPayload(payload, 0, payload.capacity()).limit());
    }

    /** Restores a seat. Its payloads follow. */
    public static void read(final Instance instance, final StandbySeatDecoder message, final long nowNs)
    {
        read(instance.seats.restore(message.place(), message.userId(), nowNs), message);
    }

    static void read(final Seat seat, final StandbySeatDecoder message)
    {
        seat.lastUserId = message.lastUserId();
        seat.nodeId = message.nodeId();
        seat.attachment = message.attachment();
        seat.offeredEventSeq = message.offeredEventSeq();
        seat.attachedEventSeq = message.attachedEventSeq();
        seat.queuedInputSeq = message.inputSeq();
        seat.appliedInputSeq = message.inputSeq();
        seat.outputs.restore(message.ackedOutputSeq());
        seat.states.restore(message.ackedStateSeq(), message.lastStateSeq());
        seat.currentStates.restore(message.broadcastKeys());

        final SeatEnd end = seat.end;
        end.leaveReason = message.leaveReason() == SeatReason.NULL_VAL ? null : message.leaveReason();
        end.reason = message.endReason() == SeatReason.NULL_VAL ? null : message.endReason();
        end.lastInputSeq = message.lastInputSeq();
        if (!isLeaving(end) && message.actingVersion() >=
            (end.reason == null ? DROPPED_INPUTS_SINCE_VERSION : DISCARDED_INPUTS_SINCE_VERSION))
        {
            seat.queuedInputSeq = Math.max(seat.appliedInputSeq, message.lastInputSeq());
            seat.droppedInputs = seat.queuedInputSeq - seat.appliedInputSeq;
        }
        end.flushNodeId = message.flushNodeId();
        end.flushEventSeq = message.flushEventSeq();
        end.await(message.endSinceNs(), message.endWaitNs());
        end.text = message.endText();
        end.transferId = message.transferId();
        final byte[] state = new byte[message.endStateLength()];
        message.getEndState(state, 0, state.length);
        end.state = new UnsafeBuffer(state);
    }

    /** Restores a request for a transfer that has no reply yet. */
    public static void read(final Instance instance, final StandbyRequestDecoder message)
    {
        instance.departures.requests.read(message, instance.runner.stage());
    }

    /** Restores an output or a state. Returns false if this node has no memory for it. */
    public static boolean read(final Instance instance, final StandbyPayloadDecoder message)
    {
        final Seat seat = instance.seats.at(message.place());
        final UnsafeBuffer payload = new UnsafeBuffer(0, 0);
        message.wrapPayload(payload);
        switch (message.kind())
        {
            case STATE -> seat.states.restore(message.seq(), message.key(), message.tick(), payload);
            case CURRENT -> seat.currentStates.restore(message.key(), message.tick(), payload);
            case BROADCAST -> instance.seats.storeBroadcast(message.tick(), message.key(), payload);
            default ->
            {
                if (message.key() == UnackedOutputs.WITHHELD_KEY)
                {
                    seat.outputs.withhold();
                }
                seat.outputs.limit(Integer.MAX_VALUE);
                return seat.outputs.append(message.tick(), payload, 0, payload.capacity());
            }
        }
        return true;
    }
}
