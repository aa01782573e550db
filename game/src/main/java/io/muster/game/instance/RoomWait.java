package io.muster.game.instance;

import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.ringbuffer.RingBuffer;

import java.util.concurrent.TimeUnit;

/**
 * The wait of a worker for room in its ring buffer to the players. One group of ticks can produce more than the ring
 * holds. Without a wait the last seats would get nothing in any tick, until they exceed their limit of outputs.
 */
public final class RoomWait
{
    /** The limit for one duty cycle, after which outputs stay with their seats. Standbys would ask to take over. */
    static final long WAIT_MAX_NS = TimeUnit.MILLISECONDS.toNanos(150);

    private final NanoClock clock;
    private final Runnable yieldToAgent;
    private long leftNs = WAIT_MAX_NS;

    /** @param yieldToAgent wakes the game agent, and sleeps for a moment. */
    public RoomWait(final NanoClock clock, final Runnable yieldToAgent)
    {
        this.clock = clock;
        this.yieldToAgent = yieldToAgent;
    }

    void beginCycle()
    {
        leftNs = WAIT_MAX_NS;
    }

    /** Returns when at most half of the ring is in use, or when this cycle has no time left. */
    void await(final RingBuffer ring)
    {
        while (ring.size() > ring.capacity() / 2 && leftNs > 0)
        {
            final long startNs = clock.nanoTime();
            yieldToAgent.run();
            leftNs -= clock.nanoTime() - startNs;
        }
    }
}
