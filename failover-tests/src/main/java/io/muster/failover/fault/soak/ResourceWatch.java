package io.muster.failover.fault.soak;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.load.run.ConcurrentRecorder;
import io.muster.console.load.run.Measurements;
import io.muster.console.load.run.ServerMetric;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.thread.DaemonThreads;
import io.muster.operations.local.LocalNode;

import java.io.File;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Samples the heap, direct memory, threads, open files and disk of each process, for the report and the verdict. */
final class ResourceWatch implements AutoCloseable
{
    private static final int INTERVAL_S = 5;
    /** A game node deletes a segment of its spool only when the segment is full. */
    private static final long SPOOL_BYTES = 5 << 20;
    private static final Map<ServerMetric, String> METRICS = Map.of(
        ServerMetric.HEAP_BYTES, "jvm_memory_used_bytes{area=\"heap\"} ",
        ServerMetric.DIRECT_BYTES, "jvm_buffer_pool_used_bytes{pool=\"direct\"} ",
        ServerMetric.THREADS, "jvm_threads_current ",
        ServerMetric.OPEN_FILES, "process_open_fds ");

    private final ScheduledExecutorService thread = DaemonThreads.scheduled("resources");
    private final Map<String, Map<ServerMetric, Growth>> byProcess = new TreeMap<>();
    private final FaultyCluster cluster;
    private final ConcurrentRecorder recorder;

    ResourceWatch(final FaultyCluster cluster, final ConcurrentRecorder recorder)
    {
        this.cluster = cluster;
        this.recorder = recorder;
        thread.scheduleAtFixedRate(
            () -> cluster.oneNodeOfEachProcess().forEach(this::sample), 0, INTERVAL_S, TimeUnit.SECONDS);
    }

    private void sample(final LocalNode node)
    {
        cluster.processes().text(node, "/metrics").orElse("").lines().forEach((line) ->
            METRICS.forEach((metric, name) ->
            {
                if (line.startsWith(name))
                {
                    add(node, metric, Double.parseDouble(line.substring(name.length())));
                }
            }));
        add(node, ServerMetric.DISK_BYTES, bytesOf(cluster.directory(node).toFile()));
    }

    /** Accounts, ledgers and their events are meant to grow. A file may vanish at any time. */
    private static long bytesOf(final File file)
    {
        final File[] children = file.listFiles((folder, name) -> !name.matches("store|events"));
        return children == null ? file.length() : Stream.of(children).mapToLong(ResourceWatch::bytesOf).sum();
    }

    private synchronized void add(final LocalNode node, final ServerMetric metric, final double value)
    {
        byProcess.computeIfAbsent(node.name(), (name) -> new TreeMap<>())
            .computeIfAbsent(metric, (absent) -> new Growth()).add(value);
        final long epochS = Instant.now().getEpochSecond();
        for (int back = 0; back < INTERVAL_S; back++)
        {
            recorder.add(epochS - back, Measurements.of(node.name(), metric, value));
        }
    }

    /** Writes the level of each resource in the four quarters of the run. */
    synchronized void check(final ObjectNode json, final Consumer<String> violations)
    {
        byProcess.forEach((process, resources) -> resources.forEach((metric, growth) ->
        {
            final String resource = metric.name().toLowerCase(Locale.ROOT);
            final ArrayNode levels = json.withObjectProperty(process).putArray(resource);
            growth.levels().forEach((level) -> levels.add(Math.round(level)));
            if (growth.isUnbounded() && (metric != ServerMetric.DISK_BYTES || growth.levels().get(3) > SPOOL_BYTES))
            {
                violations.accept(resource + " of " + process + " grows in each quarter of the run: " + levels);
            }
        }));
    }

    @Override
    public void close()
    {
        thread.shutdown();
    }
}
