package io.muster.failover.node;

import io.muster.codecs.SeatReason;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

/** A game node is killed: its players keep their seats, and so do the players of the other node. */
abstract class GameNodeLostTest
{
    private final TestCluster cluster;

    GameNodeLostTest(final TestCluster cluster)
    {
        this.cluster = cluster;
    }

    @Test
    void shouldContinueItsGameOnTheStandby()
    {
        final TestPlayer ada = cluster.login("Ada");
        final TestPlayer bob = cluster.login("Bob");
        create(ada);
        create(bob);
        final LocalNode other = cluster.processes.node(ProcessKind.GAME, 2);
        cluster.await(() -> cluster.processes.nodes(ProcessKind.GAME).stream()
            .allMatch((node) -> count(node, "instances_alone") == 0), ada, bob);
        final long takeovers = count(other, "takeovers_total");

        cluster.processes.kill(cluster.processes.node(ProcessKind.GAME, 1));
        // A join is refused with INSTANCE_UNAVAILABLE until the standby of its own instance has taken over.
        cluster.await(() -> count(other, "takeovers_total") > takeovers && count(other, "standbys") == 0, ada, bob);

        shouldContinue(ada, "Cyd");
        shouldContinue(bob, "Dan");
        assertNull(ada.closed());
        assertNull(bob.closed());
        assertEquals(0, ada.disconnections() + bob.disconnections());
    }

    @Test
    void shouldTellThePlayerOfAGameThatIsLostWithBothNodes()
    {
        final TestPlayer eve = cluster.login("Eve");
        create(eve);

        final List<LocalNode> nodes = cluster.processes.nodes(ProcessKind.GAME);
        nodes.forEach(cluster.processes::kill);
        nodes.forEach(cluster.processes::restart);

        cluster.await(() -> eve.closed() != null, eve);
        assertEquals(SeatReason.GAME_NODE_LOST, eve.closed());
    }

    private long count(final LocalNode node, final String counter)
    {
        return cluster.processes.status(node).orElseThrow().number(counter);
    }

    private void create(final TestPlayer player)
    {
        player.player().rooms().create("connect-four");
        cluster.await(player::isSeated, player);
    }

    private void shouldContinue(final TestPlayer player, final String opponent)
    {
        final TestPlayer second = cluster.login(opponent);
        final int outputs = player.outputs();
        second.player().join(player.player().instanceId());

        cluster.await(() -> second.isSeated() && player.outputs() > outputs, player, second);
    }
}
