package io.muster.failover.elections;

import io.muster.benchmarks.LoadClient;
import io.muster.benchmarks.MasterLoad;
import io.muster.node.settings.NodeSettings;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * A cluster on this machine under full load. One thread drives it, and reads the status pages once a second; the
 * longest wait includes the few milliseconds of such a read.
 */
final class ElectionMonitor implements AutoCloseable
{
    private static final Map<String, String> NETWORK = Map.of("node.mtu", "8k");
    private static final long LOOK_NS = TimeUnit.SECONDS.toNanos(1);

    private final LocalCluster cluster;
    private final LoadClient driver;
    private final MasterLoad load;
    private long firstTerm = -1;
    private long lastTerm = -1;
    private long longestWaitNs;
    private long commands;

    /** @param window commands without a reply, for each of two nodes. */
    ElectionMonitor(final Map<String, String> masters, final int window)
    {
        final ClusterPlan plan = ClusterPlan.temporary().with(ProcessKind.MASTER, "master.createInterval", "0s");
        masters.forEach((name, value) -> plan.with(ProcessKind.MASTER, name, '"' + value + '"'));
        cluster = new LocalCluster(plan, true);
        try
        {
            cluster.start();
            driver = new LoadClient(settings(cluster));
            final String members = cluster.nodes(ProcessKind.MASTER).stream()
                .map((node) -> node.spec().number() + "=127.0.0.1:" + node.spec().firstPort())
                .collect(Collectors.joining(","));
            load = new MasterLoad(
                driver, NETWORK, members, window, new Histogram(TimeUnit.MINUTES.toNanos(1), 2));
        }
        catch (final RuntimeException | Error ex)
        {
            close();
            throw ex;
        }
    }

    /** Drives the load for a while. @param onLook called once a second. */
    void run(final long seconds, final Runnable onLook)
    {
        final IdleStrategy idle = driver.idleStrategy();
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        final long before = load.commands();
        long last = before;
        long lastNs = System.nanoTime();
        long lookNs = lastNs;
        while (System.nanoTime() - endNs < 0)
        {
            final long nowNs = System.nanoTime();
            final int work = load.poll(nowNs);
            if (load.commands() != last)
            {
                longestWaitNs = Math.max(longestWaitNs, System.nanoTime() - lastNs);
                last = load.commands();
                lastNs = System.nanoTime();
            }
            if (nowNs - lookNs >= LOOK_NS)
            {
                check();
                onLook.run();
                lookNs = nowNs;
            }
            idle.idle(work);
        }
        commands += last - before;
    }

    /** Restarts the counts, after the warm-up. */
    void reset()
    {
        check();
        firstTerm = lastTerm;
        longestWaitNs = 0;
        commands = 0;
    }

    private void check()
    {
        cluster.leader().flatMap(cluster::status)
            .map(NodeStatus::term).ifPresent((term) -> lastTerm = Math.max(lastTerm, term));
    }

    /** Number of elections since {@link #reset}. */
    long needlessElections()
    {
        return lastTerm - firstTerm;
    }

    long longestWaitMs()
    {
        return TimeUnit.NANOSECONDS.toMillis(longestWaitNs);
    }

    long commands()
    {
        return commands;
    }

    private static Map<String, String> settings(final LocalCluster cluster)
    {
        final Map<String, String> settings = new HashMap<>(NETWORK);
        settings.put(NodeSettings.CLUSTER_KEY_FILE, cluster.clusterKeyFile().toString());
        return settings;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(load, driver, cluster);
    }
}
