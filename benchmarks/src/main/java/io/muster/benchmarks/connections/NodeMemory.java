package io.muster.benchmarks.connections;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The memory of a session node.
 *
 * @param heapBytes     objects on the heap after a garbage collection.
 * @param directBytes   buffers outside the heap.
 * @param residentBytes all physical memory of the process.
 */
record NodeMemory(long heapBytes, long directBytes, long residentBytes)
{
    private static final String RESIDENT = "VmRSS:";

    /** Measures this process. The second collection also frees what the first one has only enqueued. */
    static NodeMemory ofThisProcess()
    {
        System.gc();
        System.gc();
        final long direct = ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
            .filter((pool) -> pool.getName().equals("direct"))
            .mapToLong(BufferPoolMXBean::getMemoryUsed)
            .sum();
        return new NodeMemory(
            ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed(),
            direct,
            kibibytes(Path.of("/proc/self/status"), RESIDENT) << 10);
    }

    /** Parses the result of {@link #toLine}. */
    static NodeMemory parse(final String line)
    {
        final String[] numbers = line.split(" ");
        return new NodeMemory(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]), Long.parseLong(numbers[2]));
    }

    String toLine()
    {
        return heapBytes + " " + directBytes + " " + residentBytes;
    }

    /** Returns a number in a file of the kernel, such as {@code VmRSS:  1234 kB}; 0 if it is missing. */
    static long kibibytes(final Path file, final String name)
    {
        try (var lines = Files.lines(file))
        {
            return lines.filter((line) -> line.startsWith(name))
                .mapToLong((line) -> Long.parseLong(line.substring(name.length()).replace("kB", "").strip()))
                .findFirst().orElse(0);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
