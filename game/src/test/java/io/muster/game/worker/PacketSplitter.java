package io.muster.game.worker;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.SeatOutputEncoder;
import io.muster.codecs.SeatStateEncoder;
import io.muster.codecs.TickOutputsDecoder;
import io.muster.codecs.TickOutputsDecoder.DeliveriesDecoder;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;

/** Passes on each delivery of TickOutputs as a SeatOutput or a SeatState, and other packets as they are. */
public final class PacketSplitter implements MessageHandler
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MessageHeaderEncoder singleHeader = new MessageHeaderEncoder();
    private final TickOutputsDecoder packet = new TickOutputsDecoder();
    private final SeatOutputEncoder output = new SeatOutputEncoder();
    private final SeatStateEncoder state = new SeatStateEncoder();
    private final UnsafeBuffer payloads = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer single = new UnsafeBuffer(new byte[8 * 1024]);
    private final MessageHandler receiver;

    public PacketSplitter(final MessageHandler receiver)
    {
        this.receiver = receiver;
    }

    @Override
    public void onMessage(final int nodeId, final MutableDirectBuffer buffer, final int index, final int length)
    {
        if (header.wrap(buffer, index).templateId() != TickOutputsDecoder.TEMPLATE_ID)
        {
            receiver.onMessage(nodeId, buffer, index, length);
            return;
        }

        packet.wrapAndApplyHeader(buffer, index, header).deliveries().forEach(DeliveriesDecoder::sbeSkip);
        packet.wrapPayloads(payloads);
        for (final DeliveriesDecoder delivery : packet.sbeRewind().deliveries())
        {
            receiver.onMessage(nodeId, single, 0, encode(delivery));
        }
    }

    private int encode(final DeliveriesDecoder it)
    {
        if (it.key() == DeliveriesDecoder.keyNullValue())
        {
            return output.wrapAndApplyHeader(single, 0, singleHeader).instanceId(packet.instanceId())
                .userId(it.userId()).eventSeq(it.eventSeq()).outputSeq(it.seq()).ackedInputSeq(it.ackedInputSeq())
                .tick(it.tick()).putPayload(payloads, it.payloadOffset(), it.payloadLength()).limit();
        }
        return state.wrapAndApplyHeader(single, 0, singleHeader).instanceId(packet.instanceId())
            .userId(it.userId()).eventSeq(it.eventSeq()).stateSeq(it.seq()).previousStateSeq(it.previousStateSeq())
            .ackedInputSeq(it.ackedInputSeq()).tick(it.tick()).key(it.key())
            .putPayload(payloads, it.payloadOffset(), it.payloadLength()).limit();
    }
}
