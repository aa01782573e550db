package io.muster.node.metrics;

import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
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
    public static void addTo(final Map<String, Object> status)
    {
        status.put("process_cpu_ms_total", processorMs());
        status.put("process_resident_bytes", residentBytes());
        status.put("jvm_heap_used_bytes", Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
        status.put("jvm_gc_ms_total", ManagementFactory.getGarbageCollectorMXBeans().stream()
            .mapToLong(GarbageCollectorMXBean::getCollectionTime).sum());
    }

    private static long processorMs()
    {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toMillis();
    }

    /** Returns 0 on systems other than Linux. */
    private static long residentBytes()
    {
        try
        {
            final Matcher line = RESIDENT.matcher(Files.readString(Path.of("/proc/self/status")));
            return line.find() ? Long.parseLong(line.group(1)) << 10 : 0;
        }
        catch (final IOException ex)
        {
            return 0;
        }
    }
}
