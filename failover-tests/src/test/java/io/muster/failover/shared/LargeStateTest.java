package io.muster.failover.shared;

import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.game.typed.wire.Mirror;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;

@OnSharedCluster
class LargeStateTest
{
    @Test
    void shouldFollowTenThousandMovingEntitiesUpToTheLastState(final SharedCluster cluster)
    {
        final TestCluster players = cluster.players;
        final TestPlayer bea = players.login("Bea");
        final Mirror mirror = bea.mirrorStates();
        bea.player().rooms().create("swarm");
        players.await(() -> mirror.tick() > 0, bea);
        final int firstTick = mirror.tick();
        players.await(() -> mirror.tick() > firstTick + 1, bea);

        final DirectBuffer quit = mirror.input("quit", Map.of(), 0);
        bea.player().input(quit, 0, quit.capacity());
        players.await(() -> !bea.isSeated(), bea);

        final Map<?, ?> bees = (Map<?, ?>)mirror.state().get("bees");
        assertEquals(10_000, bees.size());
        assertEquals(1, bees.values().stream().distinct().count(), "all bees are of one tick");
        assertEquals("\u0434".repeat(15) + " w", mirror.state().get("farewell"));
    }
}
