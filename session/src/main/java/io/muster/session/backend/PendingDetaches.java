package io.muster.session.backend;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;

/**
 * DetachSeat packets that could not be sent because of back-pressure. In the ring, the type id of a message is the id
 * of the game node, and the packet follows the time until which it is retried. Owned by the session agent's thread;
 * allocates nothing.
 */
final class PendingDetaches
{
    /** The master declares a game node down long before this, and its players lose their seats. */
    private static final long RETRIED_NS = TimeUnit.SECONDS.toNanos(30);

    private static final int PACKET_OFFSET = Long.BYTES;
    /** Bytes of the ring for one message, its header included. */
    private static final int RECORD_BYTES = 64;
    /** A message may take an eighth of a ring. */
    private static final int RECORDS_MIN = 16;

    private final MessageHandler retryOne = this::retry;
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[RECORD_BYTES]);
    private final Backend backend;
    private final RingBuffer ring;
    private long nowNs;
    private boolean isSent;

    PendingDetaches(final Backend backend, final int connectionsMax)
    {
        this.backend = backend;
        final int capacity = BitUtil.findNextPositivePowerOfTwo((connectionsMax + RECORDS_MIN) * RECORD_BYTES);
        ring = new OneToOneRingBuffer(
            new UnsafeBuffer(ByteBuffer.allocateDirect(capacity + RingBufferDescriptor.TRAILER_LENGTH)));
    }

    /** Adds a packet. It is dropped if there are already more packets than connections. */
    void add(final int nodeId, final DirectBuffer packet, final int length, final long newNowNs)
    {
        if (nodeId > 0)
        {
            message.putLong(0, newNowNs + RETRIED_NS);
            message.putBytes(PACKET_OFFSET, packet, 0, length);
            ring.write(nodeId, message, 0, PACKET_OFFSET + length);
        }
    }

    /**
     * Sends packets until one cannot be sent. That one is moved behind the others, so that a node under back-pressure
     * does not delay packets for other nodes.
     */
    int retry(final long newNowNs)
    {
        nowNs = newNowNs;
        isSent = true;
        int sent = 0;
        while (isSent && ring.read(retryOne, 1) == 1)
        {
            sent += isSent ? 1 : 0;
        }
        return sent;
    }

    private void retry(final int nodeId, final DirectBuffer source, final int index, final int length)
    {
        message.putBytes(0, source, index, length);
        isSent = backend.sendPacket(nodeId, message, PACKET_OFFSET, length - PACKET_OFFSET);
        if (!isSent && message.getLong(0) - nowNs > 0)
        {
            ring.write(nodeId, message, 0, length);
        }
    }
}
