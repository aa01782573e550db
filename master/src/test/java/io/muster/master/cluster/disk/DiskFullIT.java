package io.muster.master.cluster.disk;

import io.muster.codecs.UserEnteredDecoder;
import io.muster.master.cluster.EncodedCommands;
import io.muster.master.cluster.MasterCluster;
import io.muster.master.cluster.ScriptedNode;
import io.muster.master.cluster.TestDriver;
import io.muster.node.Await;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Replicas on small disks: one whose disk is full stops with an error code, and restarts once there is space. */
@Tag("disks")
class DiskFullIT
{
    private static final int DISK_MIB = 96;

    private final TestDriver driver = new TestDriver();
    private final List<SmallDisk> disks = new ArrayList<>();
    private MasterCluster cluster;
    private ScriptedNode node;
    private int users;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path dir;

    @BeforeEach
    void start()
    {
        for (int id = 0; id < MasterCluster.MEMBERS; id++)
        {
            disks.add(new SmallDisk(dir.resolve("master-" + id), DISK_MIB));
        }
        cluster = new MasterCluster(dir, Map.of(
            "master.lease", "600s", "master.logTerm", "64k", "master.segment", "64k", "master.diskLow", "1m",
            "node.diskMin", "1m")).start();
        node = new ScriptedNode(driver.aeron, cluster.ingressEndpoints(), 1);
        node.register(1);
        send(100);
        node.awaitApplied();
    }

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(node, cluster);
        disks.forEach(SmallDisk::close);
        driver.close();
    }

    @Test
    void shouldStopALeaderWithAFullDiskAndRestartItWithFreeSpace()
    {
        final int leader = cluster.awaitLeader();
        disks.get(leader).fill();
        Await.until(60, () -> "the end of the leader; " + cluster.output(), () ->
        {
            send(1);
            node.awaitApplied();
            return !cluster.member(leader).isAlive();
        });

        assertEquals(3, cluster.member(leader).awaitEnd(), cluster::output);
        assertTrue(cluster.member(leader).output().contains("M0111"), cluster::output);

        send(1);
        node.awaitApplied();
        assertEquals(3, cluster.member(leader).start().awaitEnd(), cluster::output);
        disks.get(leader).clear();
        cluster.member(leader).start();
        cluster.awaitEqualDigests(node, leader);
        node.awaitEvents(UserEnteredDecoder.TEMPLATE_ID, users);
    }

    private void send(final int more)
    {
        for (int i = 0; i < more; i++)
        {
            node.send(EncodedCommands.userEnter(users, "user-" + users));
            users++;
        }
    }
}
