package io.muster.failover.simulation.guild;

import io.muster.codecs.ChangeLeaderboardEncoder;
import io.muster.codecs.DefineLeaderboardEncoder;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.Keyword;
import io.muster.codecs.LeaderboardChange;
import io.muster.codecs.ReportScoreEncoder;
import io.muster.codecs.ScoreOperator;
import io.muster.codecs.ScoreOrder;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.node.SimulatedWorldNode;
import io.muster.failover.simulation.sanction.ScriptedSanction;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.master.engine.table.Tables;
import io.muster.world.friend.FriendLists;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** An account that does not exist gets no place in the master, in a list of blocks or in the store. */
class MissingAccountsScenarioTest
{
    private static final long NOBODY = 4_711_000;
    private static final long BOARD = Keyword.of("cup");

    private final StoreFeature store = new StoreFeature();
    private final GuildFeature guilds = new GuildFeature(store);
    private final SimulatedWorld world = SimulatedWorld.scripted(1, store, guilds);
    private final GuildFacet ada = login();

    @BeforeEach
    void foundAGuildAndALeaderboard()
    {
        ada.found("Night Owls", GuildAdmission.OPEN);
        store.command((buffer, header) -> new DefineLeaderboardEncoder().wrapAndApplyHeader(buffer, 0, header).key(1)
            .board(BOARD).scoreOperator(ScoreOperator.BEST).order(ScoreOrder.DESCENDING).subOrder(ScoreOrder.ASCENDING)
            .schedule("").zone("UTC").rewards("1:cups=2 2:cups=1").limit());
        world.await("Convergence", 1_000, () -> ada.guildId != 0 && ada.player.isFree(), "ada has no guild");
    }

    @Test
    void shouldNeitherInviteNorRankAMissingAccount()
    {
        store.bans().remove(NOBODY);

        invite(NOBODY);
        assertEquals(List.of(0, 0), List.of(count("guild-offers"), count("revocations")));
        invite(NOBODY + 1);
        score(NOBODY, 9);
        score(NOBODY + 1, 5);

        assertEquals(List.of(1, 1), List.of(count("guild-offers"), count("scores")));
    }

    @Test
    void shouldRemoveWhatARestoreHasLeftInTheMaster()
    {
        invite(NOBODY);
        LongStream.range(1, 251).forEach((i) -> report(NOBODY + i, i));
        world.await("Convergence", 10_000, () -> count("scores") == 250 && count("feed") == 0, "scores are missing");
        LongStream.of(NOBODY, NOBODY + 1, NOBODY + 250).forEach(store.bans()::remove);

        final SimulatedNode node =
            world.nodes().stream().filter(SimulatedWorldNode.class::isInstance).findFirst().orElseThrow();
        node.kill();
        node.restartLater(0);

        world.await("Convergence", 30_000, () -> count("scores") == 248, "the scores stay");
        assertEquals(List.of(0, 1), List.of(count("guild-offers"), count("members")));
    }

    @Test
    void shouldPayNoRewardToAMissingAccount()
    {
        score(NOBODY, 9);
        score(NOBODY + 1, 5);
        store.bans().remove(NOBODY);

        store.command((buffer, header) -> new ChangeLeaderboardEncoder().wrapAndApplyHeader(buffer, 0, header).key(2)
            .board(BOARD).accountId(0).change(LeaderboardChange.CLOSE).limit());

        world.await("Convergence", 10_000, () -> !store.rows().peek(NOBODY + 1).balances().isEmpty(), "no reward");
        world.run(200);
        assertEquals(Map.of(), store.rows().peek(NOBODY).balances());
    }

    @Test
    void shouldUnlistTheBlockOfADeletedAccountButKeepItForOldMessages()
    {
        final GuildFacet bob = login();
        ScriptedSanction.BLOCK.impose(world, store, bob.player, ada.player);
        assertEquals(1, count("blocks"));
        ScriptedSanction.DELETION.impose(world, store, bob.player, ada.player);
        store.bans().remove(bob.accountId);

        ada.player.disconnect();
        world.await("Convergence", 10_000, () -> count("blocks") == 0, "the block stays");
        world.run(500);

        final CompletableFuture<Set<Long>> stored = new FriendLists(store.rows()).blockedBy(ada.accountId);
        world.await("Convergence", 1_000, stored::isDone, "the store does not reply");
        assertEquals(Set.of(bob.accountId), stored.join());
    }

    private void invite(final long accountId)
    {
        ada.change(ada.guildId, GuildAction.INVITE, accountId, 0);
        world.run(500);
    }

    private void score(final long accountId, final long value)
    {
        report(accountId, value);
        world.run(500);
    }

    private void report(final long accountId, final long value)
    {
        store.command((buffer, header) -> new ReportScoreEncoder().wrapAndApplyHeader(buffer, 0, header)
            .key(0).board(BOARD).accountId(accountId).value(value).subValue(0).instanceId(1).tick(1).limit());
    }

    private int count(final String table)
    {
        final Tables tables = world.checker().model().engine().tables();
        return IntStream.range(0, tables.count()).mapToObj(tables::get)
            .filter((it) -> it.definition().name().equals(table)).findFirst().orElseThrow().slab().count();
    }

    private GuildFacet login()
    {
        final GuildFacet facet = guilds.facets.get(world.players().add().index());
        world.await("Convergence", 10_000, facet.player::isFree, "a player cannot log in");
        return facet;
    }
}
