package io.muster.failover.simulation.isolation;

import io.muster.failover.simulation.log.SimulatedMember;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import static io.muster.failover.simulation.world.SimulatedWorld.MS;

/**
 * Cuts each game node in turn off from the masters and from its standbys, while the session nodes still reach it. A
 * fault of a plan cuts one link, so there a primary hardly ever has players while its standby takes over.
 * <p>
 * In the first of three turns the game nodes take each other's ports for closed, also after the links are back.
 */
public final class IsolationFeature implements SimulatedFeature
{
    /** Longer than a lease. */
    private static final long PHASE_NS = 3_000 * MS;

    private SimulatedWorld world;
    private List<Integer> gameNodes;
    private boolean isHealed;

    @Override
    public List<String> invariantNames()
    {
        return List.of();
    }

    @Override
    public void join(final SimulatedWorld joined)
    {
        world = joined;
    }

    @Override
    public void start()
    {
        gameNodes =
            world.nodes().stream().filter(SimulatedGameNode.class::isInstance).map(SimulatedNode::address).toList();
        world.schedule().schedule(2 * PHASE_NS, () -> isolate(0));
    }

    private void isolate(final int turn)
    {
        if (!isHealed)
        {
            final int node = gameNodes.get(turn % gameNodes.size());
            setPortsClosed(turn % 3 == 0);
            forEachLink(node, world.cluster().network()::disconnect);
            world.schedule().schedule(PHASE_NS, () -> forEachLink(node, world.cluster().network()::reconnect));
            world.schedule().schedule(2 * PHASE_NS, () -> isolate(turn + 1));
        }
    }

    private void setPortsClosed(final boolean areClosed)
    {
        for (final SimulatedNode node : world.nodes())
        {
            if (node instanceof SimulatedGameNode game)
            {
                world.nodes().forEach((peer) -> game.setPortClosed(peer.nodeId(), areClosed));
            }
        }
    }

    private void forEachLink(final int node, final BiConsumer<Integer, Integer> change)
    {
        Stream.concat(world.cluster().members().stream().map(SimulatedMember::address), gameNodes.stream())
            .filter((other) -> other != node).forEach((other) ->
            {
                change.accept(node, other);
                change.accept(other, node);
            });
    }

    @Override
    public void heal()
    {
        isHealed = true;
        setPortsClosed(false);
    }
}
