package io.muster.game.instance;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OutputBytesEncoder;
import io.muster.codecs.TickOutputsEncoder;
import io.muster.codecs.TickOutputsEncoder.DeliveriesEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;

import java.util.Arrays;

/** A TickOutputs message under construction, for one session node. Equal payloads are stored once. */
final class TickPacket
{
    /** Fits the smallest ring buffer and the shortest term, and one datagram of 8 KiB. */
    static final int BYTES_MAX = 8 * 1024 - 64;

    /** Limits the comparisons for a payload. The first payloads are those of the first seat, with all broadcasts. */
    private static final int SHARED_MAX = 16;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final TickOutputsEncoder encoder = new TickOutputsEncoder();
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[BYTES_MAX]);
    private final byte[] payloads = new byte[BYTES_MAX + OutputBytesEncoder.lengthMaxValue()];

    /** The offset of each payload that may be shared, and then the end of the last of them. */
    private final int[] sharedOffsets = new int[SHARED_MAX + 1];

    private DeliveriesEncoder deliveries;
    private int nodeId;
    private int payloadBytes;
    private int sharedCount;

    void begin(final int newNodeId, final long instanceId)
    {
        nodeId = newNodeId;
        payloadBytes = 0;
        sharedCount = 0;
        deliveries = encoder.wrapAndApplyHeader(message, 0, header)
            .instanceId(instanceId)
            .deliveriesCount(DeliveriesEncoder.countMaxValue());
    }

    int nodeId()
    {
        return nodeId;
    }

    /** Adds a delivery of a payload, whose other fields the caller sets. Returns null if the packet is full. */
    DeliveriesEncoder add(final DirectBuffer payload, final int offset, final int length)
    {
        payload.getBytes(offset, payloads, payloadBytes, length);
        final int payloadOffset = firstOffsetOfLast(length);
        final int newPayloadBytes = Math.max(payloadBytes, payloadOffset + length);
        if (encoder.limit() + DeliveriesEncoder.sbeBlockLength() + TickOutputsEncoder.payloadsHeaderLength() +
            newPayloadBytes > BYTES_MAX)
        {
            return null;
        }

        if (newPayloadBytes > payloadBytes && sharedCount < SHARED_MAX)
        {
            sharedOffsets[++sharedCount] = newPayloadBytes;
        }
        payloadBytes = newPayloadBytes;
        return deliveries.next().payloadOffset(payloadOffset).payloadLength(length);
    }

    /** Returns the offset of the first payload that equals the payload behind all others. */
    private int firstOffsetOfLast(final int length)
    {
        for (int i = 0; i < sharedCount; i++)
        {
            if (Arrays.equals(
                payloads, sharedOffsets[i], sharedOffsets[i + 1], payloads, payloadBytes, payloadBytes + length))
            {
                return sharedOffsets[i];
            }
        }
        return payloadBytes;
    }

    /** Completes the message. The ring buffer must have room for it. */
    void writeTo(final RingBuffer ring)
    {
        deliveries.resetCountToIndex();
        encoder.putPayloads(payloads, 0, payloadBytes);
        if (!ring.write(nodeId, message, 0, encoder.limit()))
        {
            throw new IllegalStateException("no room for the outputs to node " + nodeId);
        }
    }
}
