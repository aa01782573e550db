package io.muster.failover.node;

import io.muster.console.local.ClusterPlan;
import io.muster.console.local.LocalCluster;
import io.muster.console.local.ProcessKind;
import io.muster.failover.FailoverTest;
import io.muster.failover.JavaScriptPlayerTest;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestClassOrder;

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

    @BeforeAll
    static void start()
    {
        // A pause of a busy machine must not start an election.
        final ClusterPlan plan = ClusterPlan.temporary()
            .with(ProcessKind.MASTER, "master.leaderTimeout", "2s")
            .with(ProcessKind.MASTER, "master.canvassTimeout", "4s");
        JavaScriptPlayerTest.prepare(plan);
        processes = new LocalCluster(plan, true);
        processes.start();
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

    @Nested
    @Order(1)
    class JavaScriptPlayer extends JavaScriptPlayerTest
    {
        JavaScriptPlayer()
        {
            super(processes);
        }
    }

    @Nested
    @Order(2)
    class GameNodeLost extends GameNodeLostTest
    {
        GameNodeLost()
        {
            super(cluster);
        }
    }

    @Nested
    @Order(3)
    class SessionNodeLost extends SessionNodeLostTest
    {
        SessionNodeLost()
        {
            super(cluster);
        }
    }

    @Nested
    @Order(4)
    class MalformedMessages extends MalformedMessagesTest
    {
        MalformedMessages()
        {
            super(cluster);
        }
    }

    @Nested
    @Order(5)
    class Failover extends FailoverTest
    {
        Failover()
        {
            super(processes);
        }
    }
}
