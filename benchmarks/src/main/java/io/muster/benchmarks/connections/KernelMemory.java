package io.muster.benchmarks.connections;

import java.nio.file.Path;

/** The memory of the kernel for its objects, most of which are sockets in this benchmark. */
final class KernelMemory
{
    private static final Path STATISTICS = Path.of("/proc/meminfo");

    private KernelMemory()
    {
    }

    /** Returns the memory that the kernel uses now for all processes of this machine, in bytes. */
    static long usedBytes()
    {
        return NodeMemory.kibibytes(STATISTICS, "Slab:") << 10;
    }
}
