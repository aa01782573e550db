package io.muster.failover.simulation.friend;

import io.muster.codecs.FriendRelation;
import io.muster.codecs.PresenceState;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.world.friend.FriendLists;

import java.util.ArrayList;
import java.util.List;

/** Friends in the simulated world. They use the accounts, the world nodes and the faults of the store. */
public final class FriendFeature implements SimulatedFeature
{
    private static final long SETTLE_MAX_MS = 30_000;

    final List<FriendFacet> facets = new ArrayList<>();
    FriendshipMutual mutual;

    private final StoreFeature store;
    private SimulatedWorld world;

    /** @param store must join the world before this feature. */
    public FriendFeature(final StoreFeature store)
    {
        this.store = store;
    }

    @Override
    public List<String> invariantNames()
    {
        return List.of("FriendshipMutual", "PresenceForFriends", "FriendsConverge");
    }

    @Override
    public void join(final SimulatedWorld newWorld)
    {
        world = newWorld;
        mutual = new FriendshipMutual(new FriendLists(store.rows()));
        world.players().addFacet((player) ->
        {
            facets.add(new FriendFacet(player, store.accountOf(player), this));
            return facets.get(player.index());
        });
    }

    @Override
    public boolean keepsApart(final SimulatedPlayer one, final SimulatedPlayer other)
    {
        final long oneId = store.accountOf(one);
        final long otherId = store.accountOf(other);
        return oneId != 0 && otherId != 0 && (mutual.relationsOf(oneId).get(otherId) == FriendRelation.BLOCKED ||
            mutual.relationsOf(otherId).get(oneId) == FriendRelation.BLOCKED);
    }

    @Override
    public void settle()
    {
        // A player that has quit stays present for the grace time.
        final long waitMs = world.shape().log().engine().graceMs() + SETTLE_MAX_MS;
        world.await("FriendsConverge", waitMs,
            () -> facets.stream().filter(FriendFeature::isOnline).allMatch(this::isUpToDate),
            "a player has a stale list or presence, " + waitMs + " ms after the last fault");
        facets.forEach((facet) -> mutual.check(facet.accountId));
    }

    private static boolean isOnline(final FriendFacet facet)
    {
        return facet.accountId != 0 && facet.player.userId() != 0 && !facet.player.hasQuit();
    }

    /** The notice of a change whose player has quit may be lost until the session node's next refresh. */
    private boolean isUpToDate(final FriendFacet facet)
    {
        final boolean isAnyAbandoned = facets.stream().anyMatch((other) -> !isOnline(other) && other.isWaiting());
        return !facet.isWaiting() && (isAnyAbandoned || facet.relations.equals(mutual.relationsOf(facet.accountId))) &&
            facets.stream().filter((other) -> facet.relations.get(other.accountId) == FriendRelation.FRIEND)
            .allMatch((friend) -> facet.presences.get(friend.accountId) == visibleStateOf(friend));
    }

    private static PresenceState visibleStateOf(final FriendFacet facet)
    {
        final PresenceState own = facet.presences.get(facet.accountId);
        return !isOnline(facet) || own == PresenceState.INVISIBLE ? PresenceState.OFFLINE : own;
    }
}
