package io.muster.benchmarks.idle;

import io.muster.node.Await;
import io.muster.node.metrics.ProcessMetrics;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.progress.ProgressLine;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Measures the processor time of an idle cluster, and the latency of its replies. */
final class IdleBenchmark
{
    /** Time for compilers and timers of the start. */
    private static final int SETTLE_S = 10;

    private final int seconds;
    private final List<String> settings;
    private final ProgressLine progress = new ProgressLine();

    /** @param settings for all nodes, as {@code name=value}. */
    IdleBenchmark(final int seconds, final List<String> settings)
    {
        this.seconds = seconds;
        this.settings = settings;
    }

    IdleReport run()
    {
        progress.begin("starting the nodes of `muster up` ...");
        final long beginNs = System.nanoTime();
        try (LocalCluster cluster = new LocalCluster(plan(), true))
        {
            cluster.start();
            final Map<String, Long> processes = new LinkedHashMap<>();
            cluster.nodes().forEach((node) -> processes.put(node.name(), node.process().orElseThrow().pid()));
            return measure(secondsSince(beginNs), processes, cluster.playerEndpoints());
        }
        finally
        {
            progress.clear();
        }
    }

    IdleReport runServer()
    {
        progress.begin("starting `muster serve` ...");
        final long beginNs = System.nanoTime();
        try (TemporaryServer server = new TemporaryServer())
        {
            final long pid = server.start(settings);
            return measure(secondsSince(beginNs), Map.of("server", pid), server.playerEndpoints());
        }
        finally
        {
            progress.clear();
        }
    }

    /** @param processes their ids by their names. */
    private IdleReport measure(
        final double readySeconds, final Map<String, Long> processes, final List<String> playerEndpoints)
    {
        await(SETTLE_S, "waiting until the start has ended");

        final Map<String, ProcessorTime> before = times(processes);
        final long startNs = System.nanoTime();
        await(seconds, "measuring");
        final double measuredSeconds = secondsSince(startNs);
        final Map<String, ProcessorTime> used = times(processes);
        used.replaceAll((name, now) -> now.since(before.get(name)));
        final long residentBytes = processes.values().stream().mapToLong(ProcessMetrics::residentBytesOf).sum();

        progress.begin("measuring replies");
        final double p50Us = QueryLatency.measureP50Us(playerEndpoints);
        progress.begin("stopping");
        return new IdleReport(measuredSeconds, used, p50Us, readySeconds, residentBytes >> 20);
    }

    private static double secondsSince(final long beginNs)
    {
        return (System.nanoTime() - beginNs) / (double)TimeUnit.SECONDS.toNanos(1);
    }

    private ClusterPlan plan()
    {
        final ClusterPlan plan = ClusterPlan.temporary().withAllKinds().capturing();
        for (final String setting : settings)
        {
            final String[] parts = setting.split("=", 2);
            for (final ProcessKind kind : ProcessKind.values())
            {
                plan.with(kind, parts[0], parts.length == 1 ? "" : parts[1]);
            }
        }
        return plan;
    }

    private void await(final int waitSeconds, final String step)
    {
        for (int i = 0; i < waitSeconds; i++)
        {
            progress.update(step, i, waitSeconds);
            Await.delay(TimeUnit.SECONDS.toMillis(1));
        }
    }

    private static Map<String, ProcessorTime> times(final Map<String, Long> processes)
    {
        final Map<String, ProcessorTime> times = new LinkedHashMap<>();
        processes.forEach((name, pid) -> times.put(name, ProcessorTime.of(pid)));
        return times;
    }
}
