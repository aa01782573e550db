package io.muster.failover.bench;

import io.muster.benchmarks.LoadClient;
import io.muster.benchmarks.MasterLoad;
import io.muster.benchmarks.ReplicaProcesses;
import io.muster.failover.bench.cluster.LoadFailure;
import io.muster.failover.bench.cluster.LoadThread;
import io.muster.failover.bench.cluster.MusterCluster;
import io.muster.master.MasterNode;
import io.muster.node.ProgressDeadline;
import io.muster.node.error.ErrorCode;
import io.muster.operations.progress.ProgressLine;
import org.HdrHistogram.Histogram;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Sends the master as many commands as it accepts, for minutes without a kill, and counts the elections. */
final class FullLoad
{
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(1_000);
    private static final int WINDOW = 8_192;

    private final Map<String, String> settings = new HashMap<>(MusterCluster.NETWORK);
    private final ProgressLine progress;
    private final int minutes;
    private long elections;
    private double perSecond;
    private double longestGapMs;

    FullLoad(final Map<String, String> masterSettings, final int minutes, final ProgressLine progress)
    {
        this.minutes = minutes;
        this.progress = progress;
        settings.putAll(masterSettings);
        settings.putAll(MasterLoad.REPLICA_SETTINGS);
    }

    void run()
    {
        try (LoadClient driver = new LoadClient(MusterCluster.NETWORK, LoadFailure::exit);
            ReplicaProcesses replicas = new ReplicaProcesses(MasterNode.class, settings);
            MasterLoad load = new MasterLoad(driver, MusterCluster.NETWORK, replicas.members(), WINDOW,
                new Histogram(TimeUnit.MINUTES.toNanos(1), 2));
            LoadThread thread = new LoadThread(load, null, driver.idleStrategy()))
        {
            thread.start();
            awaitTerm(replicas, thread);
            final long firstTerm = replicas.term();
            final long before = thread.replies();
            final long beginNs = System.nanoTime();
            final long endNs = beginNs + TimeUnit.MINUTES.toNanos(minutes);
            while (System.nanoTime() - endNs < 0)
            {
                thread.throwIfFailed();
                elections = Math.max(elections, replicas.term() - firstTerm);
                final long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beginNs);
                progress.update(() ->
                    "full load, " + seconds + " s of " + 60L * minutes + ", " + elections + " elections");
                LockSupport.parkNanos(LOOK_NS);
            }
            perSecond = (thread.replies() - before) * 1e9 / (System.nanoTime() - beginNs);
            longestGapMs = thread.replyGaps().longestNs(beginNs, System.nanoTime()) / 1e6;
        }
    }

    private static void awaitTerm(final ReplicaProcesses replicas, final LoadThread thread)
    {
        final ProgressDeadline deadline = replicas.readyDeadline();
        while (!thread.isReady() || replicas.term() < 0)
        {
            replicas.requireAlive();
            if (deadline.hasPassed())
            {
                throw ErrorCode.CLUSTER_INCOMPLETE.exception("the master did not register the nodes in time");
            }
            LockSupport.parkNanos(LOOK_NS);
        }
    }

    int minutes()
    {
        return minutes;
    }

    /** Number of terms since the start of the load. */
    long elections()
    {
        return elections;
    }

    double perSecond()
    {
        return perSecond;
    }

    double longestGapMs()
    {
        return longestGapMs;
    }
}
