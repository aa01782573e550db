package io.muster.failover.node;

import io.muster.codecs.SeatReason;
import io.muster.console.local.ProcessKind;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

/** A game node is killed: its players lose their seats, and players of the other node do not notice. */
abstract class GameNodeLostTest
{
    private final TestCluster cluster;

    GameNodeLostTest(final TestCluster cluster)
    {
        this.cluster = cluster;
    }

    @Test
    void shouldCloseTheSeatsOfItsPlayersOnly()
    {
        final TestPlayer ada = cluster.login("Ada");
        final TestPlayer bob = cluster.login("Bob");
        create(ada);
        create(bob);

        cluster.processes.kill(cluster.processes.node(ProcessKind.GAME, 1));

        cluster.await(() -> ada.closed() != null || bob.closed() != null, ada, bob);
        final TestPlayer lost = ada.closed() != null ? ada : bob;
        final TestPlayer unaffected = lost == ada ? bob : ada;
        assertEquals(SeatReason.GAME_NODE_LOST, lost.closed());
        assertNull(unaffected.closed(), "instances start on the least loaded node, so the two are on different nodes");
        shouldContinue(unaffected);
        create(lost);
        assertEquals(0, ada.disconnections() + bob.disconnections());
    }

    private void create(final TestPlayer player)
    {
        player.player().create("connect-four", 0);
        cluster.await(player::isSeated, player);
    }

    private void shouldContinue(final TestPlayer unaffected)
    {
        final TestPlayer cyd = cluster.login("Cyd");
        final int outputs = unaffected.outputs();
        cyd.player().join(unaffected.player().instanceId());

        cluster.await(() -> cyd.isSeated() && unaffected.outputs() > outputs, unaffected, cyd);
    }
}
