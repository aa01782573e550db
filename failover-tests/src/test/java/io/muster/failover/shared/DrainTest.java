package io.muster.failover.shared;

import io.muster.client.PlayerState;
import io.muster.failover.node.TestPlayer;
import io.muster.operations.local.LocalNode;
import org.junit.jupiter.api.Test;

import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@OnSharedCluster
class DrainTest
{
    @Test
    void shouldMoveAPlayerWithItsSeatToAnotherSessionNode(final SharedCluster cluster)
    {
        final TestPlayer ada = cluster.players.login("Ada");
        ada.player().rooms().create("lobby");
        cluster.players.await(ada::isSeated, ada);
        final long instanceId = ada.player().instanceId();
        final LocalNode drained = cluster.players.sessionNodeOf(ada);

        final CompletableFuture<String> drain =
            CompletableFuture.supplyAsync(() -> cluster.operator.run("drain " + drained + " --spread 0s --yes"));
        cluster.players.await(() -> drain.isDone() && ada.player().state() == PlayerState.ATTACHED, ada);

        assertTrue(drain.join().contains("1 players moved, 0 left by themselves, 0 lost"), drain::join);
        assertNotEquals(drained, cluster.players.sessionNodeOf(ada));
        assertEquals(instanceId, ada.player().instanceId());
        cluster.players.await(() -> !cluster.players.isListed(drained), ada);
        cluster.operator.run("drain " + drained + " --cancel");
        cluster.players.await(() -> cluster.players.isListed(drained), ada);
    }
}
