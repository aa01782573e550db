package io.muster.failover.simulation.leaderboard;

import io.muster.codecs.GameTypes;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.node.SimulatedWorldNode;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import org.junit.jupiter.api.Test;

import java.util.List;

import static io.muster.failover.simulation.leaderboard.LeaderboardFeature.BOARD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Scripted histories of a leaderboard. All invariants are checked throughout. */
class LeaderboardScenarioTest
{
    private final StoreFeature store = new StoreFeature();
    private final LeaderboardFeature boards = new LeaderboardFeature(store);
    private final SimulatedWorld world = SimulatedWorld.scripted(1, store, boards);

    @Test
    void shouldLoseNoScoreAndRewardEachSeasonOnceWhileWorldNodesCrash()
    {
        for (int i = 0; i < 3; i++)
        {
            final SimulatedPlayer player = world.players().add();
            world.await("Convergence", 10_000, player::isFree, "a player cannot log in");
            player.create(GameTypes.bytesOf("vault"));
        }
        boards.start();
        final List<SimulatedNode> worldNodes =
            world.nodes().stream().filter(SimulatedWorldNode.class::isInstance).toList();
        for (int i = 0; i < 4; i++)
        {
            world.run(3_000);
            worldNodes.get(i % 2).kill();
            worldNodes.get(i % 2).start(0);
        }
        boards.heal();
        world.run(1_000);
        boards.settle();

        assertEquals(0, boards.lostScores);
        assertTrue(boards.read((reader) -> reader.seasons(BOARD)).stream().anyMatch((season) -> season.total() > 0));
    }
}
