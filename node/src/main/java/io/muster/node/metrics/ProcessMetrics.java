package io.muster.node.metrics;

import com.sun.management.UnixOperatingSystemMXBean;

import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The load of this process and its JVM. The metrics have the names that the clients of Prometheus use. */
public final class ProcessMetrics
{
    private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s*(\\d+) kB");

    private ProcessMetrics()
    {
    }

    /** Adds the values that {@code /status} shows. */
    static void addTo(final Map<String, Object> status)
    {
        status.put("process_start_ms", ManagementFactory.getRuntimeMXBean().getStartTime());
        status.put("process_cpu_ms_total", processorMs());
        status.put("process_resident_bytes", residentBytes());
        status.put("jvm_heap_used_bytes", Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
        status.put("jvm_gc_ms_total", ManagementFactory.getGarbageCollectorMXBeans().stream()
            .mapToLong(GarbageCollectorMXBean::getCollectionTime).sum());
    }

    public static void writeTo(final MetricsText text)
    {
        text.metric("process_cpu_seconds_total", "processor time of all threads").add(processorMs() / 1e3);
        text.metric("process_resident_memory_bytes", "resident memory, mapped files included").add(residentBytes());
        text.metric("process_start_time_seconds", "epoch time of the start")
            .add(ManagementFactory.getRuntimeMXBean().getStartTime() / 1e3);
        if (ManagementFactory.getOperatingSystemMXBean() instanceof final UnixOperatingSystemMXBean system)
        {
            text.metric("process_open_fds", "open files and sockets").add(openFiles(system));
            text.metric("process_max_fds", "limit of open files and sockets").add(system.getMaxFileDescriptorCount());
        }
        text.metric("jvm_threads_current", "running threads").add(ManagementFactory.getThreadMXBean().getThreadCount());
        for (final GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans())
        {
            text.metric("jvm_gc_collection_seconds", "summary", "duration of garbage collections")
                .add("_sum", collector.getCollectionTime() / 1e3, "gc", collector.getName())
                .add("_count", collector.getCollectionCount(), "gc", collector.getName());
        }
        final MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        text.metric("jvm_memory_used_bytes", "memory in use, garbage included")
            .add(memory.getHeapMemoryUsage().getUsed(), "area", "heap")
            .add(memory.getNonHeapMemoryUsage().getUsed(), "area", "nonheap");
        text.metric("jvm_memory_max_bytes", "limit of memory").add(Runtime.getRuntime().maxMemory(), "area", "heap");
        for (final BufferPoolMXBean pool : ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class))
        {
            text.metric("jvm_buffer_pool_used_bytes", "direct and mapped buffers")
                .add(pool.getMemoryUsed(), "pool", pool.getName());
        }
    }

    private static long openFiles(final UnixOperatingSystemMXBean system)
    {
        try
        {
            return system.getOpenFileDescriptorCount();
        }
        catch (final InternalError ex)
        {
            // The JDK opens a directory to count them, which fails at the limit.
            return system.getMaxFileDescriptorCount();
        }
    }

    private static long processorMs()
    {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toMillis();
    }

    /** Returns 0 on systems other than Linux. */
    private static long residentBytes()
    {
        return residentBytesIn("/proc/self/status");
    }

    /** Returns the resident memory of a process, with its mapped files; 0 if it is not known. */
    public static long residentBytesOf(final long pid)
    {
        return residentBytesIn("/proc/" + pid + "/status");
    }

    private static long residentBytesIn(final String statusFile)
    {
        try
        {
            final Matcher line = RESIDENT.matcher(Files.readString(Path.of(statusFile)));
            return line.find() ? Long.parseLong(line.group(1)) << 10 : 0;
        }
        catch (final IOException ex)
        {
            return 0;
        }
    }
}
