package io.muster.failover.bench;

import io.muster.console.command.ProgressLine;
import io.muster.failover.bench.cluster.BenchmarkCluster;
import io.muster.failover.bench.cluster.RoundTimes;
import io.muster.node.error.ErrorCode;

import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Measures rounds: kills the leader, waits for a new one, restarts the killed member, and waits until it has caught up.
 */
final class FailoverRounds
{
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(20);
    /** The gap after a new leader's first reply, or a member's return, counts for up to this time. */
    private static final long SETTLE_NS = TimeUnit.MILLISECONDS.toNanos(1_500);
    private static final int MEMBERS = 3;

    final RoundTimes control = new RoundTimes();
    final RoundTimes play = new RoundTimes();
    final RoundTimes restart = new RoundTimes();
    final RoundTimes restartPlay = new RoundTimes();
    /** Terms that no kill caused. A failed election also begins one. */
    private long needlessTerms;
    private int leader;
    private int round;
    private int roundsMax;
    private final BenchmarkCluster cluster;
    private final ProgressLine progress;

    FailoverRounds(final BenchmarkCluster cluster, final ProgressLine progress)
    {
        this.cluster = cluster;
        this.progress = progress;
    }

    void run(final int rounds)
    {
        roundsMax = rounds;
        await("the cluster and its load were not ready", () -> cluster.load().isReady() && isWhole());
        settle();
        await("no member led", () -> cluster.term() >= 0);
        final long firstTerm = cluster.term();
        for (round = 1; round <= rounds; round++)
        {
            // A busy machine may be in another election at this moment.
            await("no member led", this::findLeader);
            final int old = leader;
            killed(old);
            restarted(old);
        }
        await("no member led", () -> cluster.term() >= 0);
        needlessTerms = cluster.term() - firstTerm - rounds;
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

    private boolean findLeader()
    {
        leader = cluster.leaderId();
        return leader >= 0;
    }

    private void killed(final int old)
    {
        final long killNs = System.nanoTime();
        final long before = cluster.load().replies();
        cluster.kill(old);
        await("no other member led", () -> findLeader() && leader != old && cluster.load().replies() > before);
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
        await("the killed member did not recover", () -> cluster.isHealthy(killed) && isWhole());
        settle();
        final long endNs = System.nanoTime();
        restart.add(cluster.load().replyGaps().longestNs(beginNs, endNs));
        if (cluster.playGaps() != null)
        {
            restartPlay.add(cluster.playGaps().longestNs(beginNs, endNs));
        }
    }

    private boolean isWhole()
    {
        boolean isWhole = cluster.leaderId() >= 0;
        for (int i = 0; isWhole && i < MEMBERS; i++)
        {
            isWhole = cluster.isHealthy(i);
        }
        return isWhole;
    }

    private void settle()
    {
        final long endNs = System.nanoTime() + SETTLE_NS;
        await("", () -> System.nanoTime() - endNs >= 0);
    }

    private void await(final String sentence, final BooleanSupplier condition)
    {
        final long deadlineNs = System.nanoTime() + PATIENCE_NS;
        while (!condition.getAsBoolean())
        {
            cluster.load().throwIfFailed();
            progress.update(this::line);
            if (System.nanoTime() - deadlineNs >= 0)
            {
                throw ErrorCode.CLUSTER_INCOMPLETE.exception(cluster.name() + ": " + sentence + " within a minute");
            }
            LockSupport.parkNanos(LOOK_NS);
        }
    }
}
