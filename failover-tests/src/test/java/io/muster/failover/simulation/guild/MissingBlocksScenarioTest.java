package io.muster.failover.simulation.guild;

import io.muster.codecs.ChangeFriendEncoder;
import io.muster.codecs.FriendAction;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.failover.simulation.fault.SimulationShape;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Invitations to an account whose blocks the master lacks. The table of blocks has two records. */
class MissingBlocksScenarioTest
{
    private final StoreFeature store = new StoreFeature();
    private final GuildFeature guilds = new GuildFeature(store);
    private final SimulatedWorld world = SimulatedWorld.scripted(1, SimulationShape::withSmallTables, store, guilds);
    private final GuildFacet ada = login();
    private final GuildFacet pest = login();
    private final GuildFacet friend = login();
    private long calls;

    @BeforeEach
    void found()
    {
        pest.found("Pests", GuildAdmission.OPEN);
        friend.found("Friends", GuildAdmission.OPEN);
        world.await("Convergence", 1_000, () -> pest.guildId != 0 && friend.guildId != 0, "no guilds");
    }

    @Test
    void shouldHoldABlockThatFindsNoRoomUntilItEnds()
    {
        change(friend, FriendAction.BLOCK, 9_001);
        change(friend, FriendAction.BLOCK, 9_002);
        change(ada, FriendAction.BLOCK, pest.accountId);

        assertFalse(reachesAda(pest));
        assertTrue(reachesAda(friend));

        change(ada, FriendAction.UNBLOCK, pest.accountId);

        assertTrue(reachesAda(pest));
    }

    @ParameterizedTest
    @ValueSource(booleans = { true, false })
    void shouldRefuseInvitationsAfterALoginWithoutTheStoreUntilTheStoreIsBack(final boolean hasBlock)
    {
        if (hasBlock)
        {
            change(ada, FriendAction.BLOCK, pest.accountId);
        }
        store.rows().setAway(true);
        final long userId = ada.player.userId();
        ada.player.logOut();
        world.await("Convergence", 10_000, () -> ada.player.isFree() && ada.player.userId() != userId, "no login");
        world.run(200);

        assertFalse(reachesAda(pest));

        store.rows().setAway(false);
        world.run(2_000);

        assertEquals(!hasBlock, reachesAda(pest));
        assertTrue(reachesAda(friend));
    }

    private boolean reachesAda(final GuildFacet sender)
    {
        final int before = ada.offerNotices;
        sender.change(sender.guildId, GuildAction.INVITE, ada.accountId, 0);
        world.run(200);
        return ada.offerNotices > before;
    }

    private void change(final GuildFacet actor, final FriendAction action, final long otherId)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        actor.player.send(buffer, new ChangeFriendEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .callId(++calls).writer(1).number(calls).accountId(otherId).action(action).limit());
        world.run(300);
    }

    private GuildFacet login()
    {
        final GuildFacet facet = guilds.facets.get(world.players().add().index());
        world.await("Convergence", 10_000, facet.player::isFree, "a player cannot log in");
        return facet;
    }
}
