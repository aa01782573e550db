package io.muster.failover.bench;

import io.muster.failover.bench.cluster.BenchmarkCluster;
import io.muster.node.Await;
import io.muster.node.error.ErrorCode;
import org.agrona.collections.MutableLong;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** The wait for a state of a cluster during a round. It shows the progress, and ends if the load has failed. */
final class ClusterWait
{
    private static final long TIMEOUT_MS = TimeUnit.SECONDS.toMillis(60);
    private static final int MEMBERS = 3;

    private final BenchmarkCluster cluster;
    private final Runnable showProgress;
    private final long pollIntervalMs;

    ClusterWait(final BenchmarkCluster cluster, final Runnable showProgress, final long pollIntervalMs)
    {
        this.cluster = cluster;
        this.showProgress = showProgress;
        this.pollIntervalMs = pollIntervalMs;
    }

    /** Waits for up to a minute. @param failure describes what did not happen, for the error. */
    void until(final String failure, final BooleanSupplier condition)
    {
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS);
        while (!condition.getAsBoolean())
        {
            cluster.load().throwIfFailed();
            showProgress.run();
            if (System.nanoTime() - deadlineNs >= 0)
            {
                throw ErrorCode.CLUSTER_INCOMPLETE.exception(cluster.name() + ": " + failure + " within a minute");
            }
            Await.delay(pollIntervalMs);
        }
    }

    /** Waits until the load runs, a member leads, and all members are healthy. */
    void untilReady()
    {
        until("the cluster and its load were not ready", () -> cluster.load().isReady() && isWhole());
    }

    /** Returns the id of the leader. A busy machine may be in an election, or too slow for one status request. */
    int leaderId()
    {
        return (int)ofLeader(cluster::leaderId);
    }

    /** Returns the term of the leader, once there is one. */
    long term()
    {
        return ofLeader(cluster::term);
    }

    private long ofLeader(final LongSupplier reader)
    {
        final MutableLong value = new MutableLong();
        until("no member led", () ->
        {
            value.set(reader.getAsLong());
            return value.get() >= 0;
        });
        return value.get();
    }

    /** Waits for a reply after the present ones, which may all be from the previous leader. */
    void untilNextReply()
    {
        final long replies = cluster.load().replies();
        until("the new leader did not reply", () -> cluster.load().replies() > replies);
    }

    /** True if a member leads, and all members are healthy. */
    boolean isWhole()
    {
        return cluster.leaderId() >= 0 && IntStream.range(0, MEMBERS).allMatch(cluster::isHealthy);
    }
}
