package io.muster.game.instance;

import io.muster.codecs.AttachSeatDecoder;
import io.muster.codecs.DetachSeatDecoder;
import io.muster.codecs.FlushSeatDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.SeatAckDecoder;
import io.muster.codecs.SeatInputDecoder;
import org.agrona.DirectBuffer;

/** Passes well-formed packets of session nodes to their instances. */
public final class SeatPackets
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final AttachSeatDecoder attachSeat = new AttachSeatDecoder();
    private final DetachSeatDecoder detachSeat = new DetachSeatDecoder();
    private final SeatInputDecoder seatInput = new SeatInputDecoder();
    private final SeatAckDecoder seatAck = new SeatAckDecoder();
    private final FlushSeatDecoder flushSeat = new FlushSeatDecoder();

    /** @param nodeId the session node that has sent the packet, or 0 if unknown. */
    public void apply(
        final Instance instance,
        final int nodeId,
        final DirectBuffer buffer,
        final int index,
        final int length,
        final long nowNs)
    {
        instance.steps.onTime(nowNs);
        instance.steps.onPacket(buffer, index, length);
        final SeatTraffic traffic = instance.traffic();
        switch (header.wrap(buffer, index).templateId())
        {
            case AttachSeatDecoder.TEMPLATE_ID ->
                traffic.attach(attachSeat.wrapAndApplyHeader(buffer, index, header), nowNs);
            case DetachSeatDecoder.TEMPLATE_ID ->
                traffic.detach(detachSeat.wrapAndApplyHeader(buffer, index, header).userId(), detachSeat.attachment());
            case SeatInputDecoder.TEMPLATE_ID ->
                traffic.input(nodeId, seatInput.wrapAndApplyHeader(buffer, index, header), nowNs);
            case SeatAckDecoder.TEMPLATE_ID -> traffic.ack(seatAck.wrapAndApplyHeader(buffer, index, header), nowNs);
            case FlushSeatDecoder.TEMPLATE_ID ->
                traffic.flush(flushSeat.wrapAndApplyHeader(buffer, index, header), nowNs);
            default -> throw new IllegalStateException("unexpected packet " + header.templateId());
        }
        instance.applyEffects(nowNs);
    }
}
