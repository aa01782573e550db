package io.muster.benchmarks.directory.engine;

import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;

/** Measures the memory of this process. */
final class ProcessMemory
{
    private static final int COLLECTIONS = 3;

    private ProcessMemory()
    {
    }

    /** Returns the bytes of reachable objects on the heap, after several collections. */
    static long heapBytes()
    {
        for (int i = 0; i < COLLECTIONS; i++)
        {
            System.gc();
        }
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    /** Returns the bytes of direct buffers. */
    static long directBytes()
    {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
            .filter((pool) -> "direct".equals(pool.getName()))
            .mapToLong(BufferPoolMXBean::getMemoryUsed)
            .sum();
    }
}
