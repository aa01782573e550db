package io.muster.master.cluster;

import io.aeron.cluster.NodeStateFile;
import io.muster.codecs.OperationKind;
import io.muster.codecs.UserEnteredDecoder;
import io.muster.node.Await;
import io.muster.node.settings.ThreadMode;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Failures of replicas. All tests use one cluster: after a test the replicas that it has stopped are started again. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("masters")
class FailoverIT
{
    private static final int USERS = 400;
    private static final int HANDOVERS = 3;

    private final TestDriver driver = new TestDriver();
    private MasterCluster cluster;

    @TempDir
    static Path dir;

    @BeforeAll
    void start()
    {
        cluster = new MasterCluster(dir,
            Map.of("master.snapshotInterval", "0s", "master.lease", "600s", "node.threads", otherMode())).start();
    }

    /** Returns the thread mode that the other cluster tests do not have on this machine. */
    private static String otherMode()
    {
        final ThreadMode usual = ThreadMode.forProcessors(Runtime.getRuntime().availableProcessors());
        return (usual == ThreadMode.COMPACT ? ThreadMode.SPREAD : ThreadMode.COMPACT).word();
    }

    @AfterEach
    void repair()
    {
        cluster.repair();
    }

    @AfterAll
    void stop()
    {
        CloseHelper.closeAll(cluster, driver);
    }

    @Test
    void shouldSendEveryEventOnceWhenTheLeaderCrashesAndRestarts()
    {
        try (ScriptedNode node = new ScriptedNode(driver.aeron, cluster.ingressEndpoints(), 1))
        {
            node.register(1);
            enter(node, 0, USERS / 2);
            final int killed = cluster.awaitLeader();
            cluster.member(killed).kill();
            enter(node, USERS / 2, USERS);
            node.awaitEvents(UserEnteredDecoder.TEMPLATE_ID, USERS);
            final long position = node.position();
            cluster.member(killed).start();
            node.await("the killed member", () -> cluster.status(killed, "witnessed_position") >= position);
            node.await("an equal digest", () -> cluster.haveEqualDigests(killed, cluster.awaitLeader()));
            assertEquals(0, cluster.status(killed, "disagreements_total"));
        }
    }

    /** Pins the behaviour of Aeron Cluster on which a handover depends. */
    @Test
    void shouldHandLeadershipToTheChosenMasterWithoutARestart()
    {
        try (ScriptedNode node = new ScriptedNode(driver.aeron, cluster.ingressEndpoints(), 4))
        {
            node.register(1);
            final List<Long> processes = processes();
            for (int round = 1; round <= HANDOVERS; round++)
            {
                promote(node, round, cluster.awaitFollower());
            }

            assertEquals(processes, processes());
            assertEquals(0, cluster.status(cluster.awaitLeader(), "disagreements_total"));
        }
    }

    /** Promotes a master while users enter, and waits until it leads. */
    private void promote(final ScriptedNode node, final int round, final int chosen)
    {
        final long term = cluster.status(cluster.awaitLeader(), "leadership_term");
        enter(node, (round - 1) * USERS, round * USERS - USERS / 2);
        node.operate(EncodedCommands.beginOperation(round, OperationKind.PROMOTE, chosen));
        enter(node, round * USERS - USERS / 2, round * USERS);

        node.await("the chosen leader", () ->
            cluster.status(chosen, "leadership_term") > term && cluster.status(chosen, "is_leader") == 1);
        node.awaitEvents(UserEnteredDecoder.TEMPLATE_ID, round * USERS);
        assertEquals(chosen, cluster.awaitLeader(), cluster::output);
    }

    private List<Long> processes()
    {
        return IntStream.range(0, MasterCluster.MEMBERS).mapToObj((id) -> cluster.member(id).pid()).toList();
    }

    @Test
    void shouldSendEveryEventOnceWhenTheLeaderStops()
    {
        try (ScriptedNode node = new ScriptedNode(driver.aeron, cluster.ingressEndpoints(), 2))
        {
            node.register(1);
            enter(node, 0, USERS / 2);
            assertEquals(0, cluster.member(cluster.awaitLeader()).stop(), cluster::output);
            enter(node, USERS / 2, USERS);
            node.awaitEvents(UserEnteredDecoder.TEMPLATE_ID, USERS);
        }
    }

    @Test
    void shouldRestartAKilledMemberAtOnceAndRefuseASecondProcess()
    {
        final int follower = cluster.awaitFollower();
        cluster.member(follower).kill();
        final long position = cluster.status(cluster.awaitLeader(), "applied_position");

        cluster.member(follower).start();
        // Aeron ends the new process if the marks of the killed one are still in use.
        Await.until(30, () -> "a restart; " + cluster.output(), () ->
        {
            assertTrue(cluster.member(follower).isAlive(), cluster::output);
            return cluster.status(follower, "witnessed_position") >= position;
        });

        final MasterProcess second = cluster.member(follower).duplicate().start();
        assertEquals(3, second.awaitEnd(), cluster.output());
        assertTrue(second.output().contains("M0112"), second.output());
        assertTrue(cluster.member(follower).isAlive());
    }

    /** The winner of that vote may be only paused, and would then remove what the earlier leader has acknowledged. */
    @Test
    void shouldFollowNoLeaderOfATermBeforeItsVote() throws IOException
    {
        final int voter = cluster.awaitFollower();
        cluster.member(voter).kill();
        final long votedTerm = cluster.status(cluster.awaitLeader(), "leadership_term") + 100;
        final long position = cluster.status(cluster.awaitLeader(), "applied_position");
        try (NodeStateFile votes = new NodeStateFile(dir.resolve("master-" + voter + "/cluster").toFile(), false, 0))
        {
            votes.updateCandidateTermId(votedTerm, position, 0);
        }

        cluster.member(voter).start();

        cluster.awaitStatus(voter, "leadership_term", votedTerm);
        cluster.awaitStatus(voter, "witnessed_position", cluster.status(cluster.awaitLeader(), "applied_position"));
    }

    @Test
    void shouldRecoverFromSnapshotAndLogWhenEveryReplicaIsKilled()
    {
        try (ScriptedNode node = new ScriptedNode(driver.aeron, cluster.ingressEndpoints(), 3))
        {
            node.register(1);
            enter(node, 0, USERS / 2);
            node.awaitApplied();
            cluster.takeSnapshot(node);
            enter(node, USERS / 2, USERS);
            node.awaitApplied();

            for (int id = 0; id < MasterCluster.MEMBERS; id++)
            {
                cluster.member(id).kill();
            }
            for (int id = 0; id < MasterCluster.MEMBERS; id++)
            {
                cluster.member(id).start();
            }
            cluster.awaitLeader();
            enter(node, USERS, USERS + 10);
            node.awaitEvents(UserEnteredDecoder.TEMPLATE_ID, USERS + 10);
        }
    }

    private static void enter(final ScriptedNode node, final int first, final int last)
    {
        for (int i = first; i < last; i++)
        {
            node.send(EncodedCommands.userEnter(i, "user-" + node.nodeId + "-" + i));
            node.poll();
        }
    }
}
