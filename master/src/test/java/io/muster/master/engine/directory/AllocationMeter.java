package io.muster.master.engine.directory;

import com.sun.management.ThreadMXBean;

import java.lang.management.ManagementFactory;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Measures the memory that the current thread allocates. */
public final class AllocationMeter
{
    private AllocationMeter()
    {
    }

    /**
     * Expects a task to allocate nothing. It runs three times, because the JVM may still link a call in one of them.
     * The measurement itself takes up to 1,000 bytes.
     */
    public static void expectNone(final Runnable work)
    {
        long leastBytes = Long.MAX_VALUE;
        for (int i = 0; i < 3; i++)
        {
            leastBytes = Math.min(leastBytes, bytesAllocatedBy(work));
        }
        assertTrue(leastBytes < 1_000, leastBytes + " bytes");
    }

    private static long bytesAllocatedBy(final Runnable work)
    {
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final long before = threads.getCurrentThreadAllocatedBytes();
        work.run();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
