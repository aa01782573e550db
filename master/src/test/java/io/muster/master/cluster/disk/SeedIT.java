package io.muster.master.cluster.disk;

import io.muster.master.cluster.MasterCluster;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * A replica that lost its disk or fell too far behind recovers by itself (decision 0009). All tests use one cluster.
 * The first one needs a log that begins at 0, which the others purge.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("disks")
class SeedIT
{
    @TempDir
    static Path dir;

    private LoadedCluster loaded;
    private MasterCluster cluster;

    @BeforeAll
    void start()
    {
        loaded = new LoadedCluster(dir, Map.of());
        cluster = loaded.cluster;
    }

    @AfterEach
    void repair()
    {
        cluster.repair();
    }

    @AfterAll
    void stop()
    {
        CloseHelper.close(loaded);
    }

    @Test
    @Order(1)
    void shouldRecoverFromAnEmptyDiskByReplayingTheWholeLog()
    {
        loaded.enter(200);
        final int member = cluster.awaitFollower();
        assertEquals(0, cluster.member(member).stop(), cluster::output);
        wipe(member);
        final String output = recover(member);
        assertFalse(output.contains("M0137"), output);
    }

    @Test
    void shouldRecoverFromAnEmptyDiskWhenTheOthersHavePurgedTheirLogs()
    {
        loaded.purge();
        final int member = cluster.awaitFollower();
        cluster.member(member).kill();
        wipe(member);
        loaded.enter(50);
        final String output = recover(member);
        assertTrue(output.contains("M0137"), output);
    }

    @Test
    void shouldVoteAndLeadAgainAfterSeeding()
    {
        loaded.purge();
        final int member = cluster.awaitFollower();
        cluster.member(member).kill();
        wipe(member);
        recover(member);
        final int leader = cluster.awaitLeader();
        cluster.member(leader).kill();
        loaded.enter(50);
        cluster.member(leader).start();
        loaded.awaitEqualDigests(leader, member);

        wipeAfterAnElection();
    }

    @Test
    void shouldRecoverWhenTheOthersHavePurgedTheNextEntries()
    {
        loaded.enter(50);
        final int member = cluster.awaitFollower();
        assertEquals(0, cluster.member(member).stop(), cluster::output);
        loaded.purge();
        final String output = recover(member);
        assertTrue(output.contains("M0138"), output);
        assertTrue(Files.exists(dirOf(member).resolve("set-aside").resolve("archive")));
    }

    @Test
    void shouldNotJoinWithAnEmptyDiskWithoutALeader()
    {
        loaded.enter(50);
        final int leader = cluster.awaitLeader();
        final int empty = (leader + 1) % MasterCluster.MEMBERS;
        final int other = (leader + 2) % MasterCluster.MEMBERS;
        cluster.member(empty).kill();
        cluster.member(leader).kill();
        wipe(empty);
        final int outputBefore = cluster.member(empty).output().length();
        cluster.member(empty).start();
        loaded.await("it to wait", () ->
            cluster.member(empty).output().substring(outputBefore).contains("M0139"));
        assertEquals(0, cluster.status(other, "is_leader"));

        cluster.member(leader).start();
        loaded.awaitEqualDigests(empty, cluster.awaitLeader());
        loaded.enter(10);
    }

    private void wipeAfterAnElection()
    {
        final int again = cluster.awaitFollower();
        cluster.member(again).kill();
        wipe(again);
        recover(again);
    }

    /** Returns what the member printed. */
    private String recover(final int member)
    {
        final int outputBefore = cluster.member(member).output().length();
        cluster.member(member).start();
        cluster.awaitEqualDigests(loaded.node, member);

        assertEquals(loaded.users(), cluster.status(member, "users"));
        assertEquals(0, cluster.status(member, "disagreements_total"));
        loaded.enter(10);
        return cluster.member(member).output().substring(outputBefore);
    }

    private void wipe(final int member)
    {
        IoUtil.delete(dirOf(member).toFile(), false);
    }

    private Path dirOf(final int member)
    {
        return dir.resolve("master-" + member);
    }
}
