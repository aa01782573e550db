package io.muster.benchmarks.directory;

import com.sun.management.OperatingSystemMXBean;
import io.muster.benchmarks.directory.engine.EngineKind;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.MemoryLimit;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** The memory limits of each engine, and a check that the machine has enough. Engines run one at a time. */
final class MemoryRequirement
{
    private static final int TEN_MILLION = 10_000_000;
    private static final long MIB = 1 << 20;
    private static final long HEAP_MIN = 256 * MIB;
    private static final long OTHERS_HEAP_PER_USER = 2_500;
    private static final long MUSTER_HEAP_PER_USER = 100;
    private static final long MUSTER_DIRECT_PER_USER = 450;
    private static final long REDIS_PER_USER = 1_000;
    private static final double GIB = 1L << 30;
    private static final Path MEMINFO = Path.of("/proc/meminfo");
    private static final String AVAILABLE = "MemAvailable:";

    private MemoryRequirement()
    {
    }

    /** @throws io.muster.node.error.CodedException BENCH_MEMORY_SHORT. */
    static void check(final DirectorySettings settings)
    {
        long needed = 0;
        for (final EngineKind kind : settings.engines())
        {
            needed = Math.max(needed, bytes(kind, settings.users()));
        }
        if (settings.isTenMillion())
        {
            needed = Math.max(needed, bytes(EngineKind.MUSTER, TEN_MILLION));
        }
        final long available = Math.min(available(), MemoryLimit.read().freeBytes());
        if (available < needed)
        {
            throw ErrorCode.BENCH_MEMORY_SHORT.exception(String.format(Locale.ROOT,
                "%.1f GiB of memory are required for so many users, %.1f are available; reduce --users%s",
                needed / GIB, available / GIB, settings.isTenMillion() ? ", or --no-10m" : ""));
        }
    }

    static long heapBytes(final EngineKind kind, final int users)
    {
        return switch (kind)
        {
            case MUSTER -> HEAP_MIN + users * MUSTER_HEAP_PER_USER;
            case REDIS -> 2 * HEAP_MIN;
            default -> 2 * HEAP_MIN + users * OTHERS_HEAP_PER_USER;
        };
    }

    static long directBytes(final EngineKind kind, final int users)
    {
        return HEAP_MIN + (kind == EngineKind.MUSTER ? users * MUSTER_DIRECT_PER_USER : 0);
    }

    private static long bytes(final EngineKind kind, final int users)
    {
        return heapBytes(kind, users) + directBytes(kind, users) +
            (kind == EngineKind.REDIS ? users * REDIS_PER_USER : 0);
    }

    /** Returns the memory that Linux can allocate without swapping; on other systems the free memory. */
    private static long available()
    {
        try
        {
            return Files.readAllLines(MEMINFO).stream()
                .filter((line) -> line.startsWith(AVAILABLE))
                .mapToLong((line) -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
                .findFirst().orElseThrow();
        }
        catch (final IOException noLinux)
        {
            return ((OperatingSystemMXBean)ManagementFactory.getOperatingSystemMXBean()).getFreeMemorySize();
        }
    }
}
