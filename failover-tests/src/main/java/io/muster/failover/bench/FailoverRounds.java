package io.muster.failover.bench;

import io.muster.failover.bench.cluster.BenchmarkCluster;
import io.muster.failover.bench.cluster.RoundTimes;
import io.muster.operations.progress.ProgressLine;

import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Measures rounds: kills the leader, waits for a new one, restarts the killed member, and waits until it has caught up.
 */
final class FailoverRounds
{
    private static final long POLL_INTERVAL_MS = 20;
    /** The gap after a new leader's first reply, or a member's return, counts for up to this time. */
    private static final long SETTLE_NS = TimeUnit.MILLISECONDS.toNanos(1_500);

    final RoundTimes control = new RoundTimes();
    final RoundTimes play = new RoundTimes();
    final RoundTimes restart = new RoundTimes();
    final RoundTimes restartPlay = new RoundTimes();
    /** Terms that no kill caused. A failed election also begins one. */
    private long needlessTerms;
    private int round;
    private int roundsMax;
    private final BenchmarkCluster cluster;
    private final ClusterWait wait;

    FailoverRounds(final BenchmarkCluster cluster, final ProgressLine progress)
    {
        this.cluster = cluster;
        wait = new ClusterWait(cluster, () -> progress.update(this::line), POLL_INTERVAL_MS);
    }

    void run(final int rounds)
    {
        roundsMax = rounds;
        wait.untilReady();
        settle();
        final long firstTerm = wait.term();
        for (round = 1; round <= rounds; round++)
        {
            final int old = wait.leaderId();
            killed(old);
            restarted(old);
        }
        needlessTerms = wait.term() - firstTerm - rounds;
    }

    private String line()
    {
        return String.format(Locale.ROOT, "%-6s round %3d of %d   control gap p50 %5.0f ms, max %5.0f ms",
            cluster.name(), round, roundsMax, control.p50(), control.max());
    }

    long needlessTerms()
    {
        return needlessTerms;
    }

    private void killed(final int old)
    {
        final long killNs = System.nanoTime();
        cluster.kill(old);
        wait.until("no other member led", () -> wait.leaderId() != old);
        wait.untilNextReply();
        settle();
        final long endNs = System.nanoTime();
        control.add(cluster.load().replyGaps().longestNs(killNs, endNs));
        if (cluster.playGaps() != null)
        {
            play.add(cluster.playGaps().longestNs(killNs, endNs));
        }
    }

    private void restarted(final int killed)
    {
        final long beginNs = System.nanoTime();
        cluster.restart(killed);
        wait.until("the killed member did not recover", () -> cluster.isHealthy(killed) && wait.isWhole());
        settle();
        final long endNs = System.nanoTime();
        restart.add(cluster.load().replyGaps().longestNs(beginNs, endNs));
        if (cluster.playGaps() != null)
        {
            restartPlay.add(cluster.playGaps().longestNs(beginNs, endNs));
        }
    }

    private void settle()
    {
        final long endNs = System.nanoTime() + SETTLE_NS;
        wait.until("", () -> System.nanoTime() - endNs >= 0);
    }
}
