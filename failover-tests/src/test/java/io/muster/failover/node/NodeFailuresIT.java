package io.muster.failover.node;

import io.muster.build.FirstStart;
import io.muster.failover.FailoverTest;
import io.muster.failover.MusterProcess;
import io.muster.node.Await;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeSpec;
import io.muster.operations.local.ProcessKind;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Stopped, killed and attacked nodes of a cluster whose leases expire. After a test its players log out, and the nodes
 * that it has stopped are started again. The first tests expect no other players or instances.
 */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
@Tag("nodes")
class NodeFailuresIT
{
    private static LocalCluster processes;
    private static TestCluster cluster;

    @RegisterExtension
    private final AfterEachCallback keepLogs = (test) -> test.getExecutionException().ifPresent((failure) ->
        System.err.println("The logs of " + test.getDisplayName() + " are in " + processes.keepFiles()));

    @TempDir
    private Path folder;

    @BeforeAll
    static void start()
    {
        // A pause of a busy machine must start neither an election nor a takeover. A takeover refuses the open joins,
        // and leaves the instances without a standby, on another node than the tests expect.
        final ClusterPlan plan = ClusterPlan.temporary()
            .with(ProcessKind.MASTER, "master.leaderTimeout", "2s")
            .with(ProcessKind.MASTER, "master.canvassTimeout", "4s")
            .with(ProcessKind.GAME, "game.standbyTimeout", "4s");
        // All session nodes name the first one, as if it were a load balancer.
        plan.nodes().stream().filter((node) -> node.kind() == ProcessKind.SESSION).findFirst().ifPresent((first) ->
            plan.with(ProcessKind.SESSION, "session.playerWebSocketUrl", "\"" + urlOf(first) + "\""));
        processes = new LocalCluster(plan, true);
        FirstStart.run(processes::start);
        cluster = new TestCluster(processes);
    }

    @AfterEach
    void repair()
    {
        processes.nodes().stream().filter((node) -> !node.isAlive()).forEach(processes::restart);
        processes.nodes().forEach(processes::awaitHealthy);
        cluster.logOut();
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.closeAll(cluster, processes);
    }

    private static String urlOf(final NodeSpec node)
    {
        return "ws://" + node.host() + ":" + node.webSocketPort() + "/play";
    }

    @Test
    void shouldSendTheBrowsersOfAStoppedNodeToTheUrlOfTheOthers()
    {
        MusterProcess.assumeInstalled("node");
        final String url = urlOf(processes.node(ProcessKind.SESSION, 1).spec());
        final LocalNode second = processes.node(ProcessKind.SESSION, 2);
        final MusterProcess player = MusterProcess.start(folder, List.of("node",
            System.getProperty("muster.root") + "/client/typescript/test/node-urls.mjs", urlOf(second.spec())));
        Await.until(60, player::text, () -> player.out().contains("nodes: " + url + " " + url + "."));

        processes.stop(second);

        assertEquals(0, player.awaitEnd(60).exitStatus(), player::text);
    }

    @Nested
    @Order(1)
    class GameNodeLost extends GameNodeLostTest
    {
        GameNodeLost()
        {
            super(cluster);
        }
    }

    @Nested
    @Order(2)
    class SessionNodeLost extends SessionNodeLostTest
    {
        SessionNodeLost()
        {
            super(cluster);
        }
    }

    @Nested
    @Order(3)
    class MalformedMessages extends MalformedMessagesTest
    {
        MalformedMessages()
        {
            super(cluster);
        }
    }

    @Nested
    @Order(4)
    class Failover extends FailoverTest
    {
        Failover()
        {
            super(processes);
        }
    }
}
