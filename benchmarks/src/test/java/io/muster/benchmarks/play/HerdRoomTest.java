package io.muster.benchmarks.play;

import com.sun.management.ThreadMXBean;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class HerdRoomTest
{
    private static final int ROUNDS_MAX = 20;
    private static final int TICKS = 50;

    /** The best round counts, because buffers grow at first, and the class loader allocates in some rounds. */
    @Test
    void shouldAllocateNothingInATickOfTheLargestHerd()
    {
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final HerdRoom room = new HerdRoom(Herd.MOBS_MAX, false);
        long bytes = Long.MAX_VALUE;
        for (int round = 0; round < ROUNDS_MAX && bytes > 0; round++)
        {
            final long before = threads.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < TICKS; i++)
            {
                assertTrue(room.tick() > Herd.SEATS * TypedArenaSeat.ENVELOPE_BYTES);
            }
            bytes = threads.getCurrentThreadAllocatedBytes() - before;
        }

        assertEquals(0, bytes);
    }
}
