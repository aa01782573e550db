package io.muster.failover.simulation.service;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.failover.simulation.log.SimulatedMember;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.node.SimulatedWorldNode;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The calls of an engine server, which a game node repeats while world nodes and the leader are killed. */
class EngineCallScenarioTest
{
    private static final int KEYS = 40;

    @ParameterizedTest
    @ValueSource(longs = { 1, 2 })
    void shouldApplyEachKeyOnceAndAnswerEachRepeatAlike(final long seed)
    {
        final StoreFeature store = new StoreFeature();
        final SimulatedWorld world = SimulatedWorld.scripted(seed, store, new ServiceFeature(store));
        final SeededRandom random = world.splitRandom();
        final long accountId = Stream.generate(world.players()::add).limit(8).mapToLong(store::accountOf)
            .filter((id) -> id != 0).findFirst().orElseThrow();
        final SimulatedGameNode game = (SimulatedGameNode)nodesOf(world, SimulatedGameNode.class).get(0);
        final List<SimulatedNode> worldNodes = nodesOf(world, SimulatedWorldNode.class);
        // A new cluster has no services until the first offer of a game node.
        world.run(1_000);

        final List<CompletableFuture<ObjectNode>> replies = new ArrayList<>();
        for (int i = 0; i < 2 * KEYS; i++)
        {
            replies.add(game.engines().call(accountId, 1 + i % KEYS, "bank.tip", "{}"));
            world.run(random.below(20));
            if (i % 10 == 5)
            {
                final SimulatedNode node = worldNodes.get(random.below(worldNodes.size()));
                node.kill();
                world.run(random.below(2_000));
                node.start(0);
            }
            if (i == KEYS / 2)
            {
                final SimulatedMember leader = world.cluster().leader();
                leader.kill();
                world.cluster().restartLater(leader);
            }
        }
        world.await(ServiceFeature.CALL_ONCE, 120_000, game.engines()::isSettled, "a call has no outcome");

        final List<String> results = replies.stream().map((it) -> it.join().toString()).toList();
        assertEquals(results.subList(0, KEYS), results.subList(KEYS, 2 * KEYS));
        assertEquals(KEYS, store.rows().peek(accountId).balances().get("tips"));
    }

    private static List<SimulatedNode> nodesOf(final SimulatedWorld world, final Class<?> kind)
    {
        return world.nodes().stream().filter(kind::isInstance).toList();
    }
}
