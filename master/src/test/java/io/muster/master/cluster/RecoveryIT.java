package io.muster.master.cluster;

import io.muster.master.cluster.disk.SnapshotFiles;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A follower with corrupt snapshots recovers the same state as the others. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("masters")
class RecoveryIT
{
    private static final int USERS = 50;

    private final TestDriver driver = new TestDriver();
    private MasterCluster cluster;
    private ScriptedNode node;
    private int users;

    @TempDir
    static Path dir;

    @BeforeAll
    void start()
    {
        cluster = new MasterCluster(dir, Map.of(
            "master.snapshotInterval", "0s", "master.lease", "600s", "master.keepSnapshots", "0")).start();
        node = new ScriptedNode(driver.aeron, cluster.ingressEndpoints(), 1);
        node.register(1);
    }

    @AfterAll
    void stop()
    {
        CloseHelper.closeAll(node, cluster, driver);
    }

    /** Each of the five newest snapshots is corrupt in another way. */
    @Test
    void shouldSkipCorruptSnapshots()
    {
        final int member = stopAfterSnapshots(6);
        recoverAfter(member, (snapshots) ->
        {
            snapshots.flipABit(SnapshotFiles.OF_SERVICE);
            snapshots.older(1).flipABit(SnapshotFiles.OF_CONSENSUS_MODULE);
            snapshots.older(2).truncate();
            snapshots.older(3).delete();
            snapshots.older(4).lengthenAFrame();
        }, 5);
    }

    @Test
    void shouldReplayTheWholeLogWhenEverySnapshotIsCorrupt()
    {
        final int member = stopAfterSnapshots(2);
        recoverAfter(member, SnapshotFiles::flipABitInAll, snapshotsOf(member).positions().size());
    }

    @Test
    void shouldRecoverWithoutItsArchive()
    {
        final int member = stopAfterSnapshots(1);
        recoverAfter(member, (ignored) -> IoUtil.delete(dirOf(member).resolve("archive").toFile(), false), 0);
        assertTrue(cluster.member(member).output().contains("M0141 M0133"), cluster.member(member).output());
    }

    @Test
    void shouldRemoveATornFrameAfterAKill()
    {
        final int member = cluster.awaitFollower();
        takeSnapshot();
        cluster.member(member).kill();
        recoverAfter(member, SnapshotFiles::tearTheLog, 0);
        assertTrue(cluster.member(member).output().contains("M0134"), cluster.member(member).output());
    }

    @Test
    void shouldOpenAllLogsAfterAKillAcrossAMib(@TempDir final Path own)
    {
        final List<Integer> members = List.of(0, 1, 2);
        try (MasterCluster killed = new MasterCluster(own, Map.of(
            "master.logTerm", "8m", "master.segment", "8m", "master.lease", "600s")).start())
        {
            try (ScriptedNode session = new ScriptedNode(driver.aeron, killed.ingressEndpoints(), 2))
            {
                session.register(1);
                session.send(EncodedCommands.userEnter(1, "Ada"));
                session.awaitApplied();
                members.forEach((id) -> killed.member(id).kill());
            }
            SnapshotFiles.endLogsAcrossAMib(
                members.stream().map((id) -> new SnapshotFiles(own.resolve("master-" + id))).toList());

            killed.repair();

            members.forEach((id) -> killed.awaitStatus(id, "applied_position", 1 << 20));
            members.forEach((id) -> assertEquals(1, killed.status(id, "users")));
            assertFalse(killed.output().contains("M0141"), killed::output);
        }
    }

    /** The snapshot stays valid: the build that wrote it can start with it. */
    @Test
    void shouldNotStartWithASnapshotOfALaterVersion()
    {
        final int member = stopAfterSnapshots(1);
        final List<Long> positions = snapshotsOf(member).positions();
        snapshotsOf(member).flipVersion();

        assertEquals(3, cluster.member(member).start().awaitEnd());
        assertTrue(cluster.member(member).output().contains("M0131"), cluster.member(member).output());
        assertEquals(positions, snapshotsOf(member).positions());

        recoverAfter(member, SnapshotFiles::flipVersion, 0);
    }

    /** Limits are state of the log: different values in a settings file change nothing, and the operator is warned. */
    @Test
    void shouldKeepTheLimitsOfTheLogDespiteTheSettingsFile()
    {
        final int member = stopAfterSnapshots(1);
        cluster.member(member).set("master.usersMax", Integer.toString(users - 1));
        recoverAfter(member, (snapshots) -> {}, 0);
        node.await("a warning", () -> cluster.member(member).output().contains("M0142"));
    }

    private int stopAfterSnapshots(final int snapshots)
    {
        final int member = cluster.awaitFollower();
        for (int i = 0; i < snapshots; i++)
        {
            takeSnapshot();
        }
        assertEquals(0, cluster.member(member).stop(), cluster::output);
        return member;
    }

    /** Takes a snapshot on all replicas, with more users than in the one before. */
    private void takeSnapshot()
    {
        for (int i = 0; i < USERS; i++)
        {
            users++;
            node.send(EncodedCommands.userEnter(users, "user-" + users));
        }
        node.awaitApplied();
        cluster.takeSnapshot(node);
    }

    /** Starts a member whose files were changed, and waits until it agrees with the others. */
    private void recoverAfter(final int member, final Consumer<SnapshotFiles> change, final int snapshotsRefused)
    {
        final List<Long> positions = snapshotsOf(member).positions();
        final int outputBefore = cluster.member(member).output().length();
        change.accept(snapshotsOf(member));
        cluster.member(member).start();
        final int leader = cluster.awaitLeader();
        node.await("an equal digest", () ->
        {
            assertTrue(cluster.member(member).isAlive(), () -> cluster.member(member).output());
            return cluster.haveEqualDigests(member, leader);
        });

        assertEquals(users, cluster.status(member, "users"));
        assertEquals(snapshotsRefused, cluster.status(member, "snapshots_refused_total"));
        assertEquals(0, cluster.status(member, "disagreements_total"));
        final String output = cluster.member(member).output().substring(outputBefore);
        for (int i = 0; i < positions.size(); i++)
        {
            assertEquals(i < snapshotsRefused,
                output.contains("M0130 the snapshot at position " + positions.get(i) + " "), output);
        }
    }

    private SnapshotFiles snapshotsOf(final int member)
    {
        return new SnapshotFiles(dirOf(member));
    }

    private static Path dirOf(final int member)
    {
        return dir.resolve("master-" + member);
    }
}
