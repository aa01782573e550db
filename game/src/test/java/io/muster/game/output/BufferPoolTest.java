package io.muster.game.output;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

class BufferPoolTest
{
    private static final int KIB = 1024;

    private final BufferPool pool = TestBuffers.pool(1024 * KIB);

    @Test
    void shouldFreeTheBuffersThatAreNoLongerNeeded()
    {
        acquire(600, KIB).forEach(pool::release);
        assertFalse(pool.budget().isAmple());

        pool.trim();
        final UnsafeBuffer needed = pool.acquire(KIB);
        pool.release(needed);
        pool.trim();
        assertTrue(pool.budget().isAmple());
        assertSame(needed, pool.acquire(KIB));
    }

    @Test
    void shouldFreeLargeBuffersAtOnceWhileMemoryIsShort()
    {
        final List<UnsafeBuffer> buffers = acquire(3, 256 * KIB);
        assertTrue(pool.budget().isShort());
        assertFalse(pool.budget().isExhausted());

        pool.release(buffers.get(0));
        assertFalse(pool.budget().isShort());
        assertNotSame(buffers.get(0), pool.acquire(256 * KIB));
    }

    @Test
    void shouldNotEnlargeTheBufferOfAnyPlayerWhenMemoryIsExhausted()
    {
        final UnackedOutputs outputs = new UnackedOutputs(pool, new KeptBroadcasts(pool, 0), 64 * KIB);
        final UnsafeBuffer payload = new UnsafeBuffer(new byte[500]);
        assertTrue(outputs.append(1, payload, 0, payload.capacity()));

        acquire(4, 256 * KIB);
        assertTrue(outputs.append(1, payload, 0, 400), "there is room in its buffer");
        assertFalse(outputs.append(1, payload, 0, payload.capacity()));
    }

    private List<UnsafeBuffer> acquire(final int count, final int bytes)
    {
        final List<UnsafeBuffer> buffers = new ArrayList<>();
        for (int i = 0; i < count; i++)
        {
            buffers.add(pool.acquire(bytes));
        }
        return buffers;
    }
}
