package io.muster.failover.bench.cluster;

import io.muster.benchmarks.EchoLoad;
import io.muster.benchmarks.EchoNode;
import io.muster.benchmarks.LoadClient;
import io.muster.benchmarks.ReplicaProcesses;
import io.muster.node.Await;
import io.muster.node.ProgressDeadline;
import io.muster.node.error.ErrorCode;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Three members of raw Aeron Cluster with an echo service, started like the replicas of a master. */
public final class RawAeronCluster implements BenchmarkCluster
{
    private static final int MEMBERS = 3;
    private static final long POLL_INTERVAL_MS = 50;

    private final LoadClient driver;
    private final ReplicaProcesses members;
    private final EchoLoad load;
    private final LoadThread thread;

    public RawAeronCluster(final Map<String, String> masterSettings)
    {
        final Map<String, String> all = new HashMap<>(masterSettings);
        all.putAll(MusterCluster.NETWORK);
        driver = new LoadClient(MusterCluster.NETWORK, LoadFailure::exit);
        members = new ReplicaProcesses(EchoNode.class, all);
        awaitLeader(members);
        load = new EchoLoad(
            driver, members.ingressEndpoints(), MusterCluster.WINDOW, new Histogram(TimeUnit.HOURS.toNanos(1), 2));
        load.setRate(MusterCluster.COMMANDS_PER_SECOND, System.nanoTime());
        thread = new LoadThread(load, null, driver.idleStrategy());
        thread.start();
    }

    /** The client gives up after a while, but on a slow machine the members may start later. */
    private static void awaitLeader(final ReplicaProcesses members)
    {
        final ProgressDeadline deadline = members.readyDeadline();
        while (members.leaderId() < 0)
        {
            members.requireAlive();
            if (deadline.hasPassed())
            {
                throw ErrorCode.CLUSTER_INCOMPLETE.exception("raw: no member leads");
            }
            Await.delay(POLL_INTERVAL_MS);
        }
    }

    @Override
    public String name()
    {
        return "raw";
    }

    @Override
    public int leaderId()
    {
        return members.leaderId();
    }

    @Override
    public long term()
    {
        return members.term();
    }

    @Override
    public void kill(final int memberId)
    {
        members.kill(memberId);
    }

    @Override
    public void restart(final int memberId)
    {
        members.restart(memberId);
    }

    @Override
    public boolean isHealthy(final int memberId)
    {
        return members.isHealthy(memberId);
    }

    @Override
    public void handOver(final int memberId)
    {
        for (int id = 0; id < MEMBERS; id++)
        {
            requireAccepted(members.command(id, "/nominate?member=" + memberId));
        }
        requireAccepted(members.command(members.leaderId(), "/elect"));
    }

    private static void requireAccepted(final boolean isAccepted)
    {
        if (!isAccepted)
        {
            throw ErrorCode.CLUSTER_INCOMPLETE.exception("raw: a member did not accept a request");
        }
    }

    @Override
    public LoadThread load()
    {
        return thread;
    }

    @Override
    public GapRecorder playGaps()
    {
        return null;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(thread, load, members, driver);
    }
}
