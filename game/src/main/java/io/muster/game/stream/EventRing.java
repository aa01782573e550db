package io.muster.game.stream;

import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

import java.util.concurrent.atomic.AtomicLong;

/** The events that wait for the game agent, and the numbers of those that were dropped. All threads share it. */
final class EventRing
{
    final RingBuffer events;
    final AtomicLong overflowed = new AtomicLong();
    final AtomicLong tooLong = new AtomicLong();

    /** @param bytes a power of two. */
    EventRing(final int bytes)
    {
        events = new ManyToOneRingBuffer(new UnsafeBuffer(
            BufferUtil.allocateDirectAligned(bytes + RingBufferDescriptor.TRAILER_LENGTH, Long.BYTES)));
    }

    boolean isEmpty()
    {
        return events.size() == 0 && overflowed.get() == 0 && tooLong.get() == 0;
    }
}
