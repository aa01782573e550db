package io.muster.failover.node;

import io.muster.console.local.ClusterPlan;
import io.muster.console.local.ProcessKind;
import io.muster.failover.FailoverTest;
import io.muster.failover.FindTest;
import io.muster.failover.JavaScriptPlayerTest;
import io.muster.failover.compatibility.Version1PlayerTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestClassOrder;

/**
 * Tests that share one cluster, since each start takes seconds. After a test its players log out, and the nodes that it
 * has stopped are started again. The first tests expect no other players or instances.
 */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class SharedClusterTest
{
    private static TestCluster cluster;

    @BeforeAll
    static void start()
    {
        // A pause of a busy machine must not start an election.
        final ClusterPlan plan = ClusterPlan.temporary()
            .with(ProcessKind.MASTER, "master.leaderTimeout", "2s")
            .with(ProcessKind.MASTER, "master.canvassTimeout", "4s");
        JavaScriptPlayerTest.prepare(plan);
        cluster = new TestCluster(plan);
        cluster.start();
    }

    @AfterEach
    void repair()
    {
        cluster.repair();
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    @Nested
    @Order(1)
    class JavaScriptPlayer extends JavaScriptPlayerTest
    {
        JavaScriptPlayer()
        {
            super(cluster.processes);
        }
    }

    @Nested
    @Order(2)
    class Find extends FindTest
    {
        Find()
        {
            super(cluster);
        }
    }

    @Nested
    @Order(3)
    class GameNodeLost extends GameNodeLostTest
    {
        GameNodeLost()
        {
            super(cluster);
        }
    }

    @Nested
    @Order(4)
    class SessionNodeLost extends SessionNodeLostTest
    {
        SessionNodeLost()
        {
            super(cluster);
        }
    }

    @Nested
    @Order(5)
    class MalformedMessages extends MalformedMessagesTest
    {
        MalformedMessages()
        {
            super(cluster);
        }
    }

    @Nested
    @Order(6)
    class EarlierVersion extends Version1PlayerTest
    {
        EarlierVersion()
        {
            super(cluster.processes.playerEndpoints());
        }
    }

    @Nested
    @Order(7)
    class Failover extends FailoverTest
    {
        Failover()
        {
            super(cluster.processes);
        }
    }
}
