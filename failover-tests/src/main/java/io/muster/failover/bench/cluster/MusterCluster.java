package io.muster.failover.bench.cluster;

import io.muster.benchmarks.LoadClient;
import io.muster.benchmarks.MasterLoad;
import io.muster.node.Await;
import io.muster.node.settings.NodeSettings;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.leader.LeaderChangeRequest;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** A cluster as {@code muster up} starts it, with players in arenas, and a session and a game node that load it. */
public final class MusterCluster implements BenchmarkCluster
{
    /** The settings of the console for a cluster on one machine. */
    public static final Map<String, String> NETWORK = Map.of("node.mtu", "8k");
    public static final int COMMANDS_PER_SECOND = 500;
    public static final int WINDOW = 64;

    private static final int PLAYERS = 4;
    private static final long LAST_REPLIES_MS = 3_000;

    private final LocalCluster cluster;
    private final List<LocalNode> masters;
    private final LoadClient driver;
    private final MasterLoad load;
    private final PlayGapMonitor players;
    private final LoadThread thread;

    public MusterCluster(final Map<String, String> masterSettings)
    {
        final ClusterPlan plan = ClusterPlan.temporary().with(ProcessKind.MASTER, "master.createInterval", "0s");
        masterSettings.forEach((name, value) -> plan.with(ProcessKind.MASTER, name, '"' + value + '"'));
        cluster = new LocalCluster(plan, true);
        masters = cluster.nodes(ProcessKind.MASTER);
        try
        {
            cluster.start();
            driver = new LoadClient(settings(cluster), LoadFailure::exit);
            final String members = masters.stream()
                .map((node) -> node.spec().number() + "=127.0.0.1:" + node.spec().firstPort())
                .collect(Collectors.joining(","));
            load = new MasterLoad(driver, NETWORK, members, WINDOW, new Histogram(TimeUnit.HOURS.toNanos(1), 2));
            load.setRate(COMMANDS_PER_SECOND, System.nanoTime());
            players = new PlayGapMonitor(cluster.playerEndpoints(), PLAYERS);
            thread = new LoadThread(load, players, driver.idleStrategy());
            thread.start();
        }
        catch (final RuntimeException | Error ex)
        {
            close();
            throw ex;
        }
    }

    @Override
    public String name()
    {
        return "muster";
    }

    @Override
    public int leaderId()
    {
        return cluster.leader().map((node) -> node.spec().number()).orElse(-1);
    }

    @Override
    public long term()
    {
        return cluster.leader().flatMap(cluster::status).map(NodeStatus::term).orElse(-1L);
    }

    /** Returns at once, so that the load is driven on and the measured gap begins with the kill. */
    @Override
    public void kill(final int memberId)
    {
        masters.get(memberId).process().ifPresent(ProcessHandle::destroyForcibly);
    }

    @Override
    public void restart(final int memberId)
    {
        cluster.kill(masters.get(memberId));
        cluster.restart(masters.get(memberId));
    }

    @Override
    public boolean isHealthy(final int memberId)
    {
        return cluster.isHealthy(masters.get(memberId));
    }

    @Override
    public void handOver(final int memberId)
    {
        final LeaderChangeRequest request = LeaderChangeRequest.promote(cluster, masters.get(memberId), "benchmark");
        request.begin();
        request.awaitLeader();
    }

    /** Ends the load, and returns the number of commands that receive no reply within some seconds. */
    public int endLoad()
    {
        load.end();
        Await.delay(LAST_REPLIES_MS);
        thread.close();
        return load.unanswered();
    }

    @Override
    public LoadThread load()
    {
        return thread;
    }

    @Override
    public GapRecorder playGaps()
    {
        return players.gaps();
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
        CloseHelper.closeAll(thread, players, load, driver, cluster);
    }
}
