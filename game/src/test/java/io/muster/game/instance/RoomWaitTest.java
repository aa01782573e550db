package io.muster.game.instance;

import io.muster.node.status.Counters;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;

import static org.junit.jupiter.api.Assertions.assertEquals;

class RoomWaitTest
{
    private static final int PACKETS = 100;

    private final CachedNanoClock clock = new CachedNanoClock();
    private final RingBuffer ring = new OneToOneRingBuffer(
        new UnsafeBuffer(ByteBuffer.allocateDirect(1_024 + RingBufferDescriptor.TRAILER_LENGTH)));
    private final PlayPublisher publisher = new PlayPublisher(ring, new InstanceCounters(new Counters()));
    private int received;

    @Test
    void shouldPassMoreInOneCycleThanTheRingHolds()
    {
        publisher.waitWith(new RoomWait(clock, this::read));

        sendCycle();
        read();
        read();

        assertEquals(PACKETS, received);
    }

    @Test
    void shouldLimitTheWaitOfEachCycleForAnAgentThatDoesNotRead()
    {
        publisher.waitWith(new RoomWait(clock, () -> clock.advance(RoomWait.WAIT_MAX_NS / 3)));

        sendCycle();
        sendCycle();

        assertEquals(2 * RoomWait.WAIT_MAX_NS, clock.nanoTime());
    }

    private void sendCycle()
    {
        publisher.beginCycle();
        for (int i = 0; i < PACKETS; i++)
        {
            publisher.forward(1, new UnsafeBuffer(new byte[64]), 0, 64);
        }
    }

    private void read()
    {
        received += ring.read((nodeId, buffer, index, length) -> {});
    }
}
