package io.muster.game.instance;

import io.muster.codecs.TickOutputsEncoder.DeliveriesEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.ringbuffer.RecordDescriptor;
import org.agrona.concurrent.ringbuffer.RingBuffer;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Collects the outputs and states of one tick in one packet for each session node.
 * <p>
 * A seat counts an output as sent when a packet has it, and a seat that closes does not send it again. So a packet is
 * only begun while the ring buffer has room for all open packets at their full length.
 */
final class TickPackets
{
    private static final int RECORD_BYTES_MAX = TickPacket.BYTES_MAX + 2 * RecordDescriptor.HEADER_LENGTH;

    private final List<TickPacket> packets = new ArrayList<>();
    private final RingBuffer ring;
    private int openCount;

    TickPackets(final RingBuffer ring)
    {
        this.ring = ring;
    }

    /**
     * Adds a delivery to a seat, whose numbers the caller sets.
     *
     * @return null if the ring buffer is nearly full.
     */
    DeliveriesEncoder add(
        final long instanceId, final int nodeId, final DirectBuffer payload, final int offset, final int length)
    {
        for (int i = 0; i < openCount; i++)
        {
            if (packets.get(i).nodeId() == nodeId)
            {
                final DeliveriesEncoder delivery = packets.get(i).add(payload, offset, length);
                if (delivery != null)
                {
                    return delivery;
                }
                packets.get(i).writeTo(ring);
                Collections.swap(packets, i, --openCount);
            }
        }

        // The padding at the end of the ring buffer may take the room of one more packet.
        if (ring.capacity() - ring.size() < (openCount + 2) * RECORD_BYTES_MAX)
        {
            return null;
        }
        if (openCount == packets.size())
        {
            packets.add(new TickPacket());
        }
        final TickPacket packet = packets.get(openCount++);
        packet.begin(nodeId, instanceId);
        return packet.add(payload, offset, length);
    }

    /** Writes all open packets. To be called before anything else is written to the ring buffer. */
    void flush()
    {
        for (int i = 0; i < openCount; i++)
        {
            packets.get(i).writeTo(ring);
        }
        openCount = 0;
    }
}
