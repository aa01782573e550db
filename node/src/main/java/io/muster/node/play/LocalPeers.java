package io.muster.node.play;

import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * The nodes of one process, which exchange their packets through ring buffers instead of the media driver. Each node
 * has one ring buffer, to which all others write. Thread-safe.
 */
public final class LocalPeers
{
    /** Keeps the ticks of the game node in step with the reads of the session node. */
    public final TickPace pace = new TickPace();

    private final Map<String, RingBuffer> inboxByEndpoint = new ConcurrentHashMap<>();
    private final AtomicInteger senders = new AtomicInteger();

    private volatile int sessionNodeId;
    private volatile Supplier<SocketLender> lenders = () -> null;

    /** Returns the id of the session node of this process, or 0. */
    public int sessionNodeId()
    {
        return sessionNodeId;
    }

    public void setSessionNodeId(final int nodeId)
    {
        sessionNodeId = nodeId;
    }

    /** Lets the session node lend sockets. @param newLenders returns a lender for one worker, or null for none yet. */
    public void lendBy(final Supplier<SocketLender> newLenders)
    {
        lenders = newLenders;
    }

    /** Returns a new lender for the calling worker, or null while the session node lends nothing. */
    public SocketLender newLenderOrNull()
    {
        return lenders.get();
    }

    /** Adds a node, and returns the ring buffer from which it reads. */
    RingBuffer add(final String playEndpoint, final int ringBytes)
    {
        return inboxByEndpoint.computeIfAbsent(playEndpoint, (endpoint) -> new ManyToOneRingBuffer(new UnsafeBuffer(
            BufferUtil.allocateDirectAligned(ringBytes + RingBufferDescriptor.TRAILER_LENGTH, Long.BYTES))));
    }

    /** Returns the ring buffer of a node, or null if the node is in another process. */
    RingBuffer inboxOrNull(final String playEndpoint)
    {
        return inboxByEndpoint.get(playEndpoint);
    }

    /** Returns a number that stands for the session id of a stream. Aeron gives no stream an id from 1 to 1,000. */
    int newSenderId()
    {
        return senders.incrementAndGet();
    }
}
