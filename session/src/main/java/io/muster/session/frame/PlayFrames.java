package io.muster.session.frame;

import io.muster.codecs.InputBytesDecoder;
import io.muster.codecs.InputDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OutputAckDecoder;
import io.muster.codecs.OutputEncoder;
import io.muster.codecs.SeatAckEncoder;
import io.muster.codecs.SeatInputEncoder;
import io.muster.codecs.StateEncoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.node.play.Delivery;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.nio.ByteOrder;

/**
 * Translates between the frames of a seated player and the packets of its game node, for the agent and for the workers
 * that have borrowed sockets. Each instance belongs to one thread; allocates nothing.
 */
public final class PlayFrames
{
    /** Maximum length of a packet for a game node. */
    public static final int PACKET_BYTES_MAX = MessageHeaderEncoder.ENCODED_LENGTH + SeatInputEncoder.BLOCK_LENGTH +
        SeatInputEncoder.payloadHeaderLength() + InputBytesDecoder.lengthMaxValue();

    private static final int BODY = MessageHeaderEncoder.ENCODED_LENGTH;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SeatInputEncoder seatInput = new SeatInputEncoder();
    private final SeatAckEncoder seatAck = new SeatAckEncoder();
    private final OutputEncoder output = new OutputEncoder();
    private final StateEncoder state = new StateEncoder();

    /** The seat to which a frame belongs, with the numbers by which the game node detects late packets. */
    public interface SeatNumbers
    {
        long instanceId();

        long userId();

        int attachment();

        /** Returns the last event of the user's mailbox that has changed its seat. */
        long seatEventSeq();
    }

    /** Encodes SeatInput, and returns its length. */
    public int seatInput(final SeatNumbers seat, final InputDecoder input, final MutableDirectBuffer out, final int at)
    {
        return seatInput.wrapAndApplyHeader(out, at, header)
            .instanceId(seat.instanceId())
            .userId(seat.userId())
            .inputSeq(input.inputSeq())
            .ackedOutputSeq(input.ackedOutputSeq())
            .ackedStateSeq(input.ackedStateSeq())
            .eventSeq(eventSeq(seat, input.eventSeq()))
            .attachment(seat.attachment())
            .putPayload(input.buffer(), input.limit() + InputDecoder.payloadHeaderLength(), input.payloadLength())
            .limit() - at;
    }

    /** Encodes SeatAck, and returns its length. */
    public int seatAck(final SeatNumbers seat, final OutputAckDecoder ack, final MutableDirectBuffer out, final int at)
    {
        return seatAck.wrapAndApplyHeader(out, at, header)
            .instanceId(seat.instanceId())
            .userId(seat.userId())
            .attachment(seat.attachment())
            .outputSeq(ack.outputSeq())
            .ackedTick(Math.max(0, ack.ackedTick()))
            .ackedStateSeq(ack.ackedStateSeq())
            .eventSeq(eventSeq(seat, ack.eventSeq()))
            .limit() - at;
    }

    /** A player may leave out the last event that it has received. */
    private static long eventSeq(final SeatNumbers seat, final long receivedEventSeq)
    {
        return receivedEventSeq > 0 ? receivedEventSeq : seat.seatEventSeq();
    }

    /** Returns the length of the frame for a delivery. */
    public static int lengthOf(final Delivery delivery)
    {
        return BODY + delivery.length + (delivery.isOutput() ?
            OutputEncoder.BLOCK_LENGTH + OutputEncoder.payloadHeaderLength() :
            StateEncoder.BLOCK_LENGTH + StateEncoder.payloadHeaderLength());
    }

    /** Encodes Output or State. */
    public void encode(final long instanceId, final Delivery delivery, final MutableDirectBuffer out, final int at)
    {
        if (delivery.isOutput())
        {
            output.wrapAndApplyHeader(out, at, header)
                .instanceId(instanceId)
                .outputSeq(delivery.seq)
                .ackedInputSeq(delivery.ackedInputSeq)
                .tick(delivery.tick)
                .putPayload(delivery.buffer, delivery.offset, delivery.length);
        }
        else
        {
            state.wrapAndApplyHeader(out, at, header)
                .instanceId(instanceId)
                .stateSeq(delivery.seq)
                .previousStateSeq(delivery.previousStateSeq)
                .ackedInputSeq(delivery.ackedInputSeq)
                .tick(delivery.tick)
                .key(delivery.key)
                .putPayload(delivery.buffer, delivery.offset, delivery.length);
        }
    }

    /** Returns the {@link Delivery#mark} of a frame for a player, or 0 if it is neither an output nor a state. */
    public static long markOf(final DirectBuffer frame, final int offset)
    {
        return switch (FrameSchema.templateId(frame, offset))
        {
            case OutputEncoder.TEMPLATE_ID ->
                Delivery.markOf(true, field(frame, offset, OutputEncoder.outputSeqEncodingOffset()));
            case StateEncoder.TEMPLATE_ID ->
                Delivery.markOf(false, field(frame, offset, StateEncoder.stateSeqEncodingOffset()));
            default -> 0;
        };
    }

    /** Returns the number of a checked frame if it is an input, and otherwise the given number. */
    public static long inputSeqOr(final long otherwise, final DirectBuffer frame, final int offset)
    {
        return FrameSchema.templateId(frame, offset) == InputDecoder.TEMPLATE_ID ?
            field(frame, offset, InputDecoder.inputSeqEncodingOffset()) : otherwise;
    }

    /** True if an unchecked frame begins like an input or an acknowledgement for an instance. */
    public static boolean isFor(final long instanceId, final DirectBuffer frame, final int offset, final int length)
    {
        final int templateId = length < BODY + Long.BYTES ? 0 : FrameSchema.templateId(frame, offset);
        return (templateId == InputDecoder.TEMPLATE_ID || templateId == OutputAckDecoder.TEMPLATE_ID) &&
            field(frame, offset, InputDecoder.instanceIdEncodingOffset()) == instanceId;
    }

    private static long field(final DirectBuffer frame, final int offset, final int fieldOffset)
    {
        return frame.getLong(offset + BODY + fieldOffset, ByteOrder.LITTLE_ENDIAN);
    }
}
