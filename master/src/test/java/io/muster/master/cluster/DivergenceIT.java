package io.muster.master.cluster;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A replica with a defective build sends another event than the others, so its state diverges. */
@Tag("masters")
class DivergenceIT
{
    private final TestDriver driver = new TestDriver();
    private MasterCluster cluster;

    @TempDir
    Path dir;

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(cluster, driver);
    }

    @Test
    void shouldStopAReplicaThatTwoOthersContradictAndNotRestoreItsSnapshots()
    {
        cluster = new MasterCluster(dir, Map.of("master.snapshotInterval", "0s", "master.lease", "600s"));
        cluster.member(2).useBuild(DivergentBuild.compile(dir, 1));
        cluster.start();
        try (ScriptedNode node = new ScriptedNode(driver.aeron, cluster.ingressEndpoints(), 1))
        {
            node.register(1);
            node.awaitApplied();
            node.await("the diverged replica to stop", () -> !cluster.member(2).isAlive());
            assertEquals(1, cluster.member(2).awaitEnd());
            assertTrue(cluster.member(2).output().contains("at position"), cluster.member(2).output());
            node.send(EncodedCommands.userEnter(1, "still-here"));
            node.awaitApplied();

            takeSnapshotsOfADivergedState(node);
            cluster.member(1).start();
            node.await("the diverged replica to stop again", () -> !cluster.member(2).isAlive());

            final int outputBefore = cluster.member(2).output().length();
            // With this note the replica would copy the files of the others, and never look at its own snapshots.
            assertTrue(dir.resolve("master-2/distrust.replayed").toFile().delete());
            cluster.member(2).useBuild(null);
            cluster.member(2).start();
            node.await("the replica to recover", () ->
                cluster.haveEqualDigests(0, 2) && cluster.haveEqualDigests(1, 2));
            final String output = cluster.member(2).output().substring(outputBefore);
            assertTrue(output.contains("two other replicas have contradicted this one"), output);
        }
    }

    /** While one of the others is down, no majority can detect the error. Both replicas continue and take snapshots. */
    private void takeSnapshotsOfADivergedState(final ScriptedNode node)
    {
        cluster.member(1).kill();
        cluster.member(2).start();
        cluster.awaitStatus(2, "nodes", 1);
        cluster.takeSnapshot(node);
        cluster.takeSnapshot(node);
    }

    @Test
    void shouldSendNothingThatNoOtherReplicaConfirms()
    {
        cluster = new MasterCluster(dir, Map.of());
        cluster.member(1).useBuild(DivergentBuild.compile(dir, 1));
        cluster.member(2).useBuild(DivergentBuild.compile(dir, 2));
        cluster.start();
        try (ScriptedNode node = new ScriptedNode(driver.aeron, cluster.ingressEndpoints(), 1))
        {
            node.register(1);
            node.await("every replica to apply it", () ->
                cluster.status(0, "nodes") == 1 && cluster.status(1, "nodes") == 1 && cluster.status(2, "nodes") == 1);

            assertEquals(0, node.batchesWithin(2_000));
            node.await("a disagreement", () -> cluster.status(0, "disagreements_total") > 0);
        }
    }

    @Test
    void shouldSendNothingWhileNoOtherReplicaRuns()
    {
        cluster = new MasterCluster(dir, Map.of("master.leaderTimeout", "20s", "master.canvassTimeout", "40s")).start();
        final int leader = cluster.awaitLeader();
        try (ScriptedNode node = new ScriptedNode(driver.aeron, cluster.ingressEndpoints(), 1))
        {
            node.register(1);
            node.awaitApplied();
            forOthers(leader, MasterProcess::suspend);
            node.send(EncodedCommands.userEnter(1, "alone"));
            final long receivedBefore = node.received.size();
            node.batchesWithin(2_000);
            assertEquals(receivedBefore, node.received.size());

            forOthers(leader, MasterProcess::resume);
            node.awaitApplied();
        }
    }

    private void forOthers(final int leader, final Consumer<MasterProcess> action)
    {
        for (int id = 0; id < MasterCluster.MEMBERS; id++)
        {
            if (id != leader)
            {
                action.accept(cluster.member(id));
            }
        }
    }
}
