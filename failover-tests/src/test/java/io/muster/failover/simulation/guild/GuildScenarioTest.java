package io.muster.failover.simulation.guild;

import io.muster.codecs.GameTypes;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.GuildMemberState;
import io.muster.failover.simulation.asset.AssetFeature;
import io.muster.failover.simulation.sanction.ScriptedSanction;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Scripts of a guild of two in the simulated world. */
class GuildScenarioTest
{
    private final StoreFeature store = new StoreFeature();
    private final GuildFeature guilds = new GuildFeature(store);
    private final SimulatedWorld world = SimulatedWorld.scripted(1, store, guilds, new AssetFeature(store));
    private final GuildFacet ada = login();
    private final GuildFacet bob = login();

    @BeforeEach
    void found()
    {
        ada.found("Night Owls", GuildAdmission.OPEN);
        world.await("Convergence", 1_000, () -> ada.guildId != 0, "ada has no guild");
        bob.change(ada.guildId, GuildAction.APPLY, 0, 0);
        world.await("Convergence", 1_000, () -> bob.guildId != 0 && bob.player.isFree(), "bob has no guild");
        awaitSeen(GuildMemberState.ONLINE, 1_000);
    }

    @Test
    void shouldShowALostConnectionToTheOtherMembersWithin200Ms()
    {
        bob.player.disconnect();
        awaitSeen(GuildMemberState.DISCONNECTED, 200);
    }

    @Test
    void shouldFinishADepositAfterAnOutageAndPayItToTheLastLeader()
    {
        guilds.fund(bob.accountId);
        store.rows().setAway(true);
        bob.transfer(GuildAction.DEPOSIT, 30);
        world.run(200);
        ada.change(ada.guildId, GuildAction.DISBAND, 0, 0);
        world.await("Convergence", 1_000, () -> ada.guildId == 0 && bob.guildId == 0, "the guild has not ended");
        store.rows().setAway(false);
        guilds.settle();
        assertEquals(List.of(30L, 70L), List.of(guilds.gemsOf(ada.accountId), guilds.gemsOf(bob.accountId)));
    }

    @ParameterizedTest
    @CsvSource({ "BAN,OFFLINE", "MUTE,ONLINE", "BLOCK,ONLINE", "KICK,OFFLINE" })
    void shouldShowThePresenceOfAMemberUnderASanction(final ScriptedSanction sanction, final GuildMemberState seen)
    {
        sanction.impose(world, store, bob.player, ada.player);
        assertEquals(seen, ada.states.get(bob.accountId));

        sanction.letReturn(world, store, bob.player);
        bob.player.create(GameTypes.bytesOf("vault"));
        awaitSeen(GuildMemberState.IN_GAME, 2_000);
    }

    private GuildFacet login()
    {
        final GuildFacet facet = guilds.facets.get(world.players().add().index());
        world.await("Convergence", 10_000, facet.player::isFree, "a player cannot log in");
        return facet;
    }

    private void awaitSeen(final GuildMemberState state, final long ms)
    {
        world.await("Convergence", ms, () -> ada.states.get(bob.accountId) == state, "bob is not " + state);
    }
}
