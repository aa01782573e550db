package io.muster.failover.history;

import io.muster.build.FirstStart;
import io.muster.failover.history.record.Operation;
import io.muster.node.Await;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Checks that acknowledged operations of real clients are never lost or contradicted. */
@Tag("drills")
class HistoryIT
{
    private static final long SEED = Long.getLong("seed", System.nanoTime());

    private final LocalCluster cluster = new LocalCluster(
        ClusterPlan.temporary().mastersOnly().with(ProcessKind.MASTER, "master.createInterval", "0s"), true);
    private HistoryLoad load;

    @BeforeEach
    void start()
    {
        FirstStart.run(cluster::start);
        final HistorySettings settings = new HistorySettings();
        settings.seed = SEED;
        settings.members = cluster.nodes(ProcessKind.MASTER).stream()
            .map((node) -> node.spec().number() + "=127.0.0.1:" + node.spec().firstPort())
            .collect(Collectors.joining(","));
        settings.clusterKeyFile = cluster.clusterKeyFile().toString();
        load = new HistoryLoad(settings);
        load.start();
    }

    @AfterEach
    void stop()
    {
        if (load != null)
        {
            load.close();
        }
        cluster.close();
    }

    private void awaitMore(final int acknowledgements)
    {
        final long wanted = load.acknowledged() + acknowledgements;
        Await.until(60, () -> load.acknowledged() + " of " + wanted + " acknowledgements",
            () -> load.acknowledged() >= wanted);
    }

    @Test
    void shouldBeLegalWhenLeadersAreKilled()
    {
        awaitMore(2_000);
        for (int i = 0; i < 2; i++)
        {
            final LocalNode old = cluster.awaitLeader();
            cluster.kill(old);
            cluster.awaitLeaderOtherThan(old);
            awaitMore(500);
            cluster.restart(old);
            cluster.awaitHealthy(old);
            awaitMore(1_000);
        }

        final HistoryVerdict verdict = shouldBeLegal();
        assertTrue(verdict.unanswered() > 0 && verdict.reads() > 100, () -> "too few of a kind: " + verdict);
    }

    @Test
    void shouldBeLegalWhenAllReplicasAreKilledAtOnce()
    {
        awaitMore(1_000);
        final List<LocalNode> masters = cluster.nodes(ProcessKind.MASTER);
        masters.forEach(cluster::kill);
        masters.forEach(cluster::restart);
        masters.forEach(cluster::awaitHealthy);
        awaitMore(500);

        final HistoryVerdict verdict = shouldBeLegal();
        assertEquals(0, verdict.nodesLost(), () -> "the master declared nodes down: " + verdict);
    }

    private HistoryVerdict shouldBeLegal()
    {
        final HistoryVerdict verdict = load.stop();
        assertEquals(HistoryVerdict.LEGAL, verdict.verdict(), () -> "see " + written() + ": " + verdict);
        return verdict;
    }

    /** Writes the whole history to a file, one operation per line, for analysis. */
    private Path written()
    {
        final Path file = Path.of("target", "history-" + SEED + ".txt");
        try
        {
            return Files.write(file, load.operations().stream().map(Operation::toString).toList());
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
