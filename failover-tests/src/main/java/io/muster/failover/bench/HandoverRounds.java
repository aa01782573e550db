package io.muster.failover.bench;

import io.muster.failover.bench.cluster.BenchmarkCluster;
import io.muster.failover.bench.cluster.RoundTimes;
import io.muster.node.Await;
import io.muster.operations.progress.ProgressLine;

import java.util.Locale;

/** Measures rounds: makes another member the leader, and waits until it replies. */
final class HandoverRounds
{
    private static final long POLL_INTERVAL_MS = 5;
    /** A gap that begins after the new leader's first reply counts for up to this time. */
    private static final long SETTLE_MS = 500;
    private static final int MEMBERS = 3;

    final RoundTimes control = new RoundTimes();
    final RoundTimes play = new RoundTimes();
    private final BenchmarkCluster cluster;
    private final ClusterWait wait;
    private int onTarget;
    private int round;
    private int roundsMax;

    HandoverRounds(final BenchmarkCluster cluster, final ProgressLine progress)
    {
        this.cluster = cluster;
        wait = new ClusterWait(cluster, () -> progress.update(this::line), POLL_INTERVAL_MS);
    }

    void run(final int rounds)
    {
        roundsMax = rounds;
        for (round = 1; round <= rounds; round++)
        {
            wait.untilReady();
            settle();
            changeLeader();
        }
    }

    /** Returns the number of rounds after which the requested member led. */
    int onTarget()
    {
        return onTarget;
    }

    private void changeLeader()
    {
        final int old = wait.leaderId();
        final int target = (old + 1 + round % (MEMBERS - 1)) % MEMBERS;
        final long term = wait.term();
        final long beginNs = System.nanoTime();
        cluster.handOver(target);
        wait.until("no member led in a new term", () -> cluster.term() > term);
        final int leader = wait.leaderId();
        wait.untilNextReply();
        settle();
        final long endNs = System.nanoTime();
        onTarget += leader == target ? 1 : 0;
        control.add(cluster.load().replyGaps().longestNs(beginNs, endNs));
        if (cluster.playGaps() != null)
        {
            play.add(cluster.playGaps().longestNs(beginNs, endNs));
        }
    }

    private void settle()
    {
        Await.delay(SETTLE_MS);
    }

    private String line()
    {
        return String.format(Locale.ROOT, "%-6s round %3d of %d   control gap p50 %5.0f ms, max %5.0f ms",
            cluster.name(), round, roundsMax, control.p50(), control.max());
    }
}
