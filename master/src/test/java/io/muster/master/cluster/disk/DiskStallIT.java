package io.muster.master.cluster.disk;

import io.muster.codecs.UserEnteredDecoder;
import io.muster.master.cluster.EncodedCommands;
import io.muster.master.cluster.MasterCluster;
import io.muster.master.cluster.ScriptedNode;
import io.muster.master.cluster.TestDriver;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Tests of a leader, a follower or all replicas with a failing disk (decision 0008). */
@Tag("disks")
class DiskStallIT
{
    /** Longer than Aeron's own timeout for the archive. */
    private static final long STALL_MS = 12_000;

    private final TestDriver driver = new TestDriver();
    private MasterCluster cluster;
    private ScriptedNode node;
    private int users;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path dir;

    @BeforeEach
    void start()
    {
        assumeTrue(SlowDisk.isPossible(), "there is no strace on this machine, so no disk can be made slow");
        cluster = new MasterCluster(dir, Map.of("master.lease", "600s")).start();
        node = new ScriptedNode(driver.aeron, cluster.ingressEndpoints(), 1);
        node.register(1);
        enter(100);
    }

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(node, cluster, driver);
    }

    @Test
    void shouldStopALeaderWhoseDiskStallsAndRestartItAfterwards()
    {
        final int leader = cluster.awaitLeader();
        applyWhile(SlowDisk.stalled(cluster.member(leader).pid()), () -> awaitError(leader, "M0135"));

        recover(leader);
    }

    @Test
    void shouldStopALeaderWhoseDiskFailsToSync()
    {
        final int leader = cluster.awaitLeader();
        applyWhile(SlowDisk.failing(cluster.member(leader).pid()), () -> awaitError(leader, "M0136"));

        recover(leader);
    }

    @Test
    void shouldContinueWhileTheDiskOfAFollowerStalls()
    {
        final int follower = cluster.awaitFollower();
        applyWhile(SlowDisk.stalled(cluster.member(follower).pid()), () -> node.batchesWithin(STALL_MS));
        enter(10);
        cluster.awaitEqualDigests(node, follower);
        assertTrue(cluster.member(follower).isAlive(), cluster::output);
    }

    @Test
    void shouldStopNoReplicaWhenAllDisksStallTogether()
    {
        final int leader = cluster.awaitLeader();
        final Deque<SlowDisk> disks = new ArrayDeque<>();
        try
        {
            // The leader's disk stalls last and continues first, and no sync ends in between. Otherwise the followers
            // could be ahead of it, and it would be right to stop.
            for (int i = 1; i <= MasterCluster.MEMBERS; i++)
            {
                disks.push(SlowDisk.stalled(cluster.member((leader + i) % MasterCluster.MEMBERS).pid()));
            }
            send(10);
            node.batchesWithin(STALL_MS / 2);
            assertTrue(node.count(UserEnteredDecoder.TEMPLATE_ID) < users, "the disks do not stall");
            node.batchesWithin(STALL_MS / 2 + 1_000);
        }
        finally
        {
            disks.forEach(SlowDisk::close);
        }
        node.awaitEvents(UserEnteredDecoder.TEMPLATE_ID, users);
        for (int id = 0; id < MasterCluster.MEMBERS; id++)
        {
            assertTrue(cluster.member(id).isAlive(), cluster::output);
        }
    }

    /** The fault lasts until the commands before and after a step are applied, so they cannot have waited it out. */
    private void applyWhile(final SlowDisk disk, final Runnable step)
    {
        try (disk)
        {
            enter(10);
            step.run();
            enter(10);
        }
    }

    private void awaitError(final int member, final String code)
    {
        node.await(code + " of member " + member, () -> cluster.member(member).output().contains(code));
    }

    private void recover(final int member)
    {
        assertEquals(3, cluster.member(member).awaitEnd(), cluster::output);
        cluster.member(member).start();
        cluster.awaitEqualDigests(node, member);
        node.awaitEvents(UserEnteredDecoder.TEMPLATE_ID, users);
    }

    private void enter(final int more)
    {
        send(more);
        node.awaitApplied();
    }

    private void send(final int more)
    {
        for (int i = 0; i < more; i++)
        {
            node.send(EncodedCommands.userEnter(users, "user-" + users));
            users++;
            node.poll();
        }
    }
}
