package io.muster.benchmarks.idle;

import io.muster.console.command.ProgressLine;
import io.muster.console.local.ClusterPlan;
import io.muster.console.local.LocalCluster;
import io.muster.console.local.LocalNode;
import io.muster.console.local.ProcessKind;
import io.muster.node.Await;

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
        try (LocalCluster cluster = new LocalCluster(plan(), true))
        {
            cluster.start();
            await(SETTLE_S, "waiting until the start has ended");

            final Map<LocalNode, ProcessorTime> before = times(cluster);
            final long startNs = System.nanoTime();
            await(seconds, "measuring");
            final double measuredSeconds = (System.nanoTime() - startNs) / (double)TimeUnit.SECONDS.toNanos(1);
            final Map<String, ProcessorTime> used = new LinkedHashMap<>();
            times(cluster).forEach((node, now) -> used.put(node.name(), now.since(before.get(node))));

            progress.begin("measuring replies");
            final double p50Us = QueryLatency.measureP50Us(cluster.playerEndpoints());
            progress.begin("stopping");
            return new IdleReport(measuredSeconds, used, p50Us);
        }
        finally
        {
            progress.clear();
        }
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

    private static Map<LocalNode, ProcessorTime> times(final LocalCluster cluster)
    {
        final Map<LocalNode, ProcessorTime> times = new LinkedHashMap<>();
        cluster.nodes().forEach((node) -> times.put(node, ProcessorTime.of(node.process().orElseThrow().pid())));
        return times;
    }
}
