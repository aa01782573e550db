package io.muster.failover.simulation.friend;

import io.muster.codecs.FriendAction;
import io.muster.codecs.FriendRelation;
import io.muster.codecs.PresenceState;
import io.muster.failover.simulation.sanction.ScriptedSanction;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Scripts of two accounts in the simulated world. */
class FriendScenarioTest
{
    private final StoreFeature store = new StoreFeature();
    private final FriendFeature friends = new FriendFeature(store);
    private final SimulatedWorld world = SimulatedWorld.scripted(1, store, friends);
    private final FriendFacet ada = login();
    private final FriendFacet bob = login();

    @BeforeEach
    void crossRequests()
    {
        ada.change(FriendAction.REQUEST, bob.accountId);
        bob.change(FriendAction.REQUEST, ada.accountId);
        awaitSeen(PresenceState.ONLINE);
        friends.settle();
    }

    @Test
    void shouldShowNothingOfAResumeOrOfAnInvisibleLogin()
    {
        final int beforeResume = ada.presenceMessages;
        bob.player.disconnect();
        world.run(1_000);
        assertEquals(beforeResume, ada.presenceMessages);

        bob.setStatus(PresenceState.INVISIBLE);
        awaitSeen(PresenceState.OFFLINE);
        final int beforeLogin = ada.presenceMessages;
        final long userId = bob.player.userId();
        bob.player.logOut();
        world.await("Convergence", 10_000, () -> bob.player.isFree() && bob.player.userId() != userId, "no login");
        world.run(500);
        assertEquals(beforeLogin, ada.presenceMessages);
        assertEquals(PresenceState.INVISIBLE, bob.presences.get(bob.accountId));
    }

    @Test
    void shouldEndFriendshipAndPresenceWithABlock()
    {
        ada.change(FriendAction.BLOCK, bob.accountId);
        friends.settle();
        bob.change(FriendAction.REQUEST, ada.accountId);
        friends.settle();
        assertEquals(Map.of(bob.accountId, FriendRelation.BLOCKED), ada.relations);
        assertEquals(Map.of(), bob.relations);

        final int before = bob.presenceMessages;
        ada.setStatus(PresenceState.AWAY);
        ada.change(FriendAction.UNBLOCK, bob.accountId);
        world.run(500);
        assertEquals(before, bob.presenceMessages);
        assertEquals(Map.of(), ada.relations);
    }

    @ParameterizedTest
    @CsvSource({ "BAN,OFFLINE", "MUTE,ONLINE", "KICK,OFFLINE" })
    void shouldKeepFriendshipsAndRequestsThroughASanction(final ScriptedSanction sanction, final PresenceState seen)
    {
        final FriendFacet cleo = login();
        bob.change(FriendAction.REQUEST, cleo.accountId);
        friends.settle();
        final List<Map<Long, FriendRelation>> before = List.of(Map.copyOf(ada.relations), Map.copyOf(cleo.relations));

        sanction.impose(world, store, bob.player, ada.player);
        assertEquals(seen, ada.presences.get(bob.accountId));
        sanction.letReturn(world, store, bob.player);
        awaitSeen(PresenceState.ONLINE);
        friends.settle();
        assertEquals(before, List.of(ada.relations, cleo.relations));

        bob.change(FriendAction.REMOVE, ada.accountId);
        friends.settle();
        assertEquals(Set.of(cleo.accountId), bob.relations.keySet());
    }

    @Test
    void shouldEndThePresenceOfADeletedAccount()
    {
        ScriptedSanction.DELETION.impose(world, store, bob.player, ada.player);

        assertEquals(PresenceState.OFFLINE, ada.presences.get(bob.accountId));
    }

    private FriendFacet login()
    {
        final FriendFacet facet = friends.facets.get(world.players().add().index());
        world.await("Convergence", 10_000, facet.player::isFree, "a player cannot log in");
        return facet;
    }

    private void awaitSeen(final PresenceState state)
    {
        world.await("FriendsConverge", 1_000, () -> ada.presences.get(bob.accountId) == state, "bob is not " + state);
    }
}
