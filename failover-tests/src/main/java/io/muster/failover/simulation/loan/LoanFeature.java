package io.muster.failover.simulation.loan;

import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.node.SimulatedSessionNode;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;

import java.util.List;

import static io.muster.failover.simulation.world.SimulatedWorld.MS;

/**
 * Keeps players in their seats, and delays the packets between session nodes and game nodes. Every world lends sockets,
 * but here many loans begin while inputs or deliveries are on their way.
 */
public final class LoanFeature implements SimulatedFeature
{
    private static final long SHORT_DELAY_NS_MAX = 250 * MS;
    /** Longer than the time after which a game node sends its outputs again. */
    private static final long LONG_DELAY_NS_MAX = 1_500 * MS;

    private SimulatedWorld world;
    private SeededRandom random;
    private long delayNsMax;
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
        random = world.splitRandom();
        delayNsMax = random.below(4) == 0 ? SHORT_DELAY_NS_MAX : LONG_DELAY_NS_MAX;
        world.players().addFacet((player) -> new BusyFacet(player, world.players().players()));
    }

    @Override
    public void start()
    {
        if (!isHealed)
        {
            final int session = drawAddress(SimulatedSessionNode.class);
            final int game = drawAddress(SimulatedGameNode.class);
            final boolean isToGame = random.below(2) == 0;
            world.cluster().network()
                .delay(isToGame ? session : game, isToGame ? game : session, random.between(0, delayNsMax));
            world.schedule().schedule(random.between(1, delayNsMax), this::start);
        }
    }

    private int drawAddress(final Class<? extends SimulatedNode> role)
    {
        final List<SimulatedNode> nodes = world.nodes().stream().filter(role::isInstance).toList();
        return nodes.get(random.below(nodes.size())).address();
    }

    @Override
    public void heal()
    {
        isHealed = true;
    }
}
