package io.muster.failover.simulation.chat;

import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;

import java.util.ArrayList;
import java.util.List;

/** Chat in the simulated world. It uses the world nodes of the store, and so has their faults. */
public final class ChatFeature implements SimulatedFeature
{
    /** Above the longest pause between two checks of a channel. */
    private static final long SETTLE_MAX_MS = 90_000;

    final List<ChatFacet> players = new ArrayList<>();

    private final ChannelOrder order;

    private SimulatedWorld world;

    /** @param hasBlocks true if accounts may block each other, and so do not receive every message. */
    public ChatFeature(final StoreFeature store, final boolean hasBlocks)
    {
        order = new ChannelOrder(store, hasBlocks);
    }

    @Override
    public List<String> invariantNames()
    {
        return List.of(ChannelOrder.NAME);
    }

    @Override
    public void join(final SimulatedWorld newWorld)
    {
        world = newWorld;
        world.players().addFacet((player) ->
        {
            players.add(new ChatFacet(player, world, order));
            return players.get(player.index());
        });
    }

    @Override
    public void settle()
    {
        world.await(ChannelOrder.NAME, SETTLE_MAX_MS, () -> players.stream().allMatch(this::hasEverything),
            "a reader lacks the end of a channel, " + SETTLE_MAX_MS + " ms after the last fault");
        order.checkStore();
    }

    private boolean hasEverything(final ChatFacet facet)
    {
        return facet.player.hasQuit() || facet.player.userId() == 0 ||
            facet.sendsPending == 0 && facet.positions.entrySet().stream()
            .allMatch((it) -> order.nextFor(facet.player, it.getKey(), it.getValue()) == Long.MAX_VALUE);
    }
}
