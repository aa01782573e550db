package io.muster.failover.simulation;

import io.muster.failover.simulation.area.AreaFeature;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.scan.TableScan;
import io.muster.failover.simulation.world.SimulatedWorld;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Kills a game node at each moment of a transfer between two nodes. Both layers have their standbys. */
class TransferScenarioTest
{
    private final AreaFeature areas = new AreaFeature();
    private final SimulatedWorld world = SimulatedWorld.scripted(1, areas);

    @ParameterizedTest
    @CsvSource({ "true, 0", "true, 4", "true, 8", "true, 16", "false, 0", "false, 4", "false, 8", "false, 16" })
    void shouldEndWithOneSeat(final boolean killsSource, final int afterMs)
    {
        areas.defineAreas();
        final SimulatedPlayer traveller = enter("north");
        final SimulatedPlayer resident = enter("south");
        final long sourceId = traveller.instanceId();
        final int nodeId = world.checker().model().instance(killsSource ? sourceId : resident.instanceId()).nodeId();

        AreaFeature.travel(traveller, "south", 0);
        world.run(afterMs);
        world.nodes().stream().filter((node) -> node.nodeId() == nodeId).forEach(SimulatedNode::kill);
        world.await("Scenario", 3_000, () -> areas.arrivals() + areas.returns() == 1, "the transfer does not end");

        final long expectedId = areas.arrivals() == 1 ? resident.instanceId() : sourceId;
        world.run(2_000);
        assertEquals(expectedId, traveller.instanceId());
        assertEquals(1, traveller.answeredInputs());
    }

    @Test
    void shouldReturnToADurableLayerWhenTheNodeOfBothLayersRestarts()
    {
        final List<SimulatedGameNode> nodes = world.nodes().stream().filter(SimulatedGameNode.class::isInstance)
            .map(SimulatedGameNode.class::cast).toList();
        final SimulatedGameNode node = nodes.get(0);
        node.makeDurable();
        nodes.stream().skip(1).forEach(SimulatedNode::kill);
        world.run(world.checker().model().settings().leaseMs() + 500);
        areas.defineAreas();
        final SimulatedPlayer traveller = enter("north");
        final long sourceId = traveller.instanceId();
        enter("south");

        AreaFeature.travel(traveller, "south", 0);
        final TableScan users = new TableScan(world.checker().model().engine(), "users");
        for (int ms = 0; ms < 3_000 && users.get(traveller.userId(), "instance") == sourceId; ms++)
        {
            world.run(1);
        }
        node.kill();
        node.start(0);

        world.await("Scenario", 5_000, () -> areas.returns() == 1, "the traveller does not return");
        assertEquals(2, node.counter("instances_resumed_total"));
    }

    private SimulatedPlayer enter(final String area)
    {
        final SimulatedPlayer player = world.players().add();
        world.await("Scenario", 5_000, player::isFree, "the player cannot log in");
        world.run(500);
        AreaFeature.travel(player, area, 0);
        world.await("Scenario", 5_000, () -> player.answeredInputs() == 1, "the player cannot enter");
        return player;
    }
}
