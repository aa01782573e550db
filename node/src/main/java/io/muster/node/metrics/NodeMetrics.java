package io.muster.node.metrics;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.node.BuildVersion;
import io.muster.node.name.HostAddresses;
import io.muster.node.settings.NodeSettings;
import io.muster.node.watch.ThreadWatch;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The metrics that every kind of node has: its build, threads, media driver and JVM.
 *
 * @param nodeId  the member id of a master.
 * @param threads returns the present watch; a master has another one after it has copied a replica.
 */
public record NodeMetrics(String kind, int nodeId, Path aeronDir, Supplier<ThreadWatch> threads)
{
    /** Longer than the usual intervals of scrapes, so that none misses a long duty cycle. */
    private static final int CYCLE_WINDOW_S = 60;

    /** Creates the metrics of a node that is no master. */
    public NodeMetrics(final NodeSettings node, final ThreadWatch watch)
    {
        this(node.kind, node.nodeId, node.aeronDir, () -> watch);
    }

    /** Adds the values that {@code /status} shows. */
    public void addTo(final Map<String, Object> status)
    {
        ProcessMetrics.addTo(status);
        status.put("thread_cycle_max_us", threads.get().longestCyclesNs(1).values().stream()
            .mapToLong(TimeUnit.NANOSECONDS::toMicros).max().orElse(0));
    }

    public void writeTo(final MetricsText text)
    {
        text.metric("muster_build_info", "the build and identity of this node").add(1,
            "version", BuildVersion.NAME, "schema", Integer.toString(MessageHeaderEncoder.SCHEMA_VERSION),
            "java", System.getProperty("java.version"), "kind", kind, "node_id", Integer.toString(nodeId));
        threads.get().longestCyclesNs(CYCLE_WINDOW_S).forEach((thread, ns) ->
            text.metric("muster_thread_cycle_max_seconds", "longest duty cycle of the last minute, without its sleep")
                .add(ns / 1e9, "thread", thread.contains(aeronDir.toString()) ? "driver" : thread));
        text.metric("muster_names_unresolved", "host names of the settings whose last lookup has failed")
            .add(HostAddresses.SYSTEM.unresolvedCount());
        writeSpace(text, "driver", aeronDir);
        AeronMetrics.writeTo(text, aeronDir);
        ProcessMetrics.writeTo(text);
    }

    /** Adds the size and the free space of the file system that has a directory, if that exists. */
    public static void writeSpace(final MetricsText text, final String use, final Path dir)
    {
        final long sizeBytes = dir.toFile().getTotalSpace();
        if (sizeBytes > 0)
        {
            text.metric("muster_disk_size_bytes", "size of a file system").add(sizeBytes, "dir", use);
            text.metric("muster_disk_free_bytes", "free space of a file system")
                .add(dir.toFile().getUsableSpace(), "dir", use);
        }
    }
}
