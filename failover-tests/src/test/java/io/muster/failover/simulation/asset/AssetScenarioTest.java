package io.muster.failover.simulation.asset;

import io.muster.codecs.GameTypes;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.codecs.world.Writers;
import io.muster.failover.simulation.guild.GuildFacet;
import io.muster.failover.simulation.guild.GuildFeature;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.node.SimulatedWorldNode;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.game.BalanceChange;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.Write;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Scripts of a guild's leader that plays and moves assets in the simulated world. */
final class AssetScenarioTest
{
    private static final String SWORD = AssetFeature.SWORD;
    private static final String PASS = AssetFeature.PASS;

    private final StoreFeature store = new StoreFeature();
    private final AssetFeature assets = new AssetFeature(store);
    private final SimulatedWorld world =
        SimulatedWorld.scriptedRelease(1, store, new GuildFeature(store), assets);
    private final SimulatedPlayer ada = login();
    private final long adaId = store.accountOf(ada);

    @BeforeEach
    void found()
    {
        guildOf(ada).found("Night Owls", GuildAdmission.OPEN);
        await(() -> guildOf(ada).guildId() != 0 && ada.isFree());
    }

    @Test
    void shouldTellAGameOfEachChangeAcrossATakeover()
    {
        becomeStrict();
        sit(MarketGame.NAME);
        assertEquals(RefusalCode.NONE, move(ada, GuildAction.DEPOSIT, SWORD, 30));
        awaitTold(70L);

        kill(world.checker().model().instance(ada.instanceId()).nodeId());
        assertEquals(RefusalCode.NONE, move(ada, GuildAction.WITHDRAW, SWORD, 5));
        awaitTold(70L, 75L);
        assertEquals(RefusalCode.NONE, move(ada, GuildAction.DEPOSIT, SWORD, 1));
        awaitTold(70L, 75L, 74L);
    }

    @Test
    void shouldSeatAnAccountWithThousandsOfAssetsAndKeepItAcrossATakeover()
    {
        assertEquals(RefusalCode.NONE, store.rows().commit(Commit.of(adaId, Stream.concat(
            LongStream.range(0, 8_000).mapToObj((i) -> Change.add("c".repeat(44) + i, 1, "")),
            Stream.of("a", "b").map((it) -> Change.put(StoreLimits.RATINGS, it, StoreLimits.ABSENT, new byte[1])))
            .toArray(Change[]::new))).join().code());

        shouldTellAGameOfEachChangeAcrossATakeover();
    }

    @Test
    void shouldTellAGameOfAGrantWhoseWorldNodeDiesBeforeItsReport()
    {
        sit(MarketGame.NAME);
        world.run(5_500);
        store.rows().write(new Write(adaId, Writers.ofOperator(1), 1, 0, 0, false, List.of(Change.add(SWORD, 5, ""))));
        world.run(300);
        assertEquals(Map.of(), assets.told);

        world.nodes().stream().filter(SimulatedWorldNode.class::isInstance).findFirst().orElseThrow().kill();

        awaitTold(105L);
    }

    @Test
    void shouldTellAGameOfMoreChangesThanOnePageOfTheLedgerHas()
    {
        sit(MarketGame.NAME);

        for (int number = 1; number <= 70; number++)
        {
            store.rows().write(
                new Write(adaId, Writers.ofOperator(1), number, 0, 0, false, List.of(Change.add(SWORD, 1, ""))));
        }
        assertEquals(RefusalCode.NONE, move(ada, GuildAction.DEPOSIT, SWORD, 1));

        awaitTold(LongStream.concat(LongStream.rangeClosed(101, 170), LongStream.of(169)).boxed().toArray(Long[]::new));
    }

    @Test
    void shouldLetNothingLeaveAGameThatIsNotToldOnceTheClusterIsStrict()
    {
        sit(StallGame.NAME);
        assertEquals(RefusalCode.NONE, move(ada, GuildAction.DEPOSIT, AssetFeature.ORE, 2));
        becomeStrict();

        assertEquals(RefusalCode.ASSETS_IN_PLAY, move(ada, GuildAction.DEPOSIT, SWORD, 1));
        assertEquals(RefusalCode.NONE, move(ada, GuildAction.WITHDRAW, AssetFeature.ORE, 1));
        ada.leave();
        assertEquals(RefusalCode.NONE, move(ada, GuildAction.DEPOSIT, SWORD, 1));
    }

    @Test
    void shouldRefuseADepositThatAJoinOvertakes()
    {
        becomeStrict();
        final long guild = Owners.ofGuild(guildOf(ada).guildId());
        store.rows().setRejected(guild, true);
        guildOf(ada).transfer(GuildAction.DEPOSIT, SWORD, 1);
        sit(StallGame.NAME);
        store.rows().setRejected(guild, false);

        assertEquals(RefusalCode.ASSETS_IN_PLAY, resultOf(ada));
        assertEquals(100, assets.amountOf(adaId, SWORD));
    }

    @Test
    void shouldMoveOnlyTradableAssetsAndReturnTheOthersAtTheEndOfTheGuild()
    {
        final SimulatedPlayer bob = login();
        guildOf(bob).change(guildOf(ada).guildId(), GuildAction.APPLY, 0, 0);
        await(() -> guildOf(bob).guildId() != 0);
        move(bob, GuildAction.DEPOSIT, PASS, 30);
        move(bob, GuildAction.DEPOSIT, SWORD, 7);
        move(ada, GuildAction.WITHDRAW, PASS, 10);
        becomeStrict();

        assertEquals(RefusalCode.ASSET_NOT_TRADABLE, move(bob, GuildAction.DEPOSIT, PASS, 1));
        assertEquals(RefusalCode.ASSET_NOT_TRADABLE, move(ada, GuildAction.WITHDRAW, PASS, 1));
        guildOf(ada).change(guildOf(ada).guildId(), GuildAction.DISBAND, 0, 0);
        await(() -> assets.amountOf(adaId, SWORD) == 107);

        assertEquals(110, assets.amountOf(adaId, PASS));
        assertEquals(90, assets.amountOf(store.accountOf(bob), PASS));
    }

    @Test
    void shouldKeepTheDecisionOfAnOperatorWhenAGameNodeDeclaresTheAssetAgain()
    {
        becomeStrict();
        await(store.latestWorld().assets().define(SWORD, false)::isDone);
        final SimulatedNode game =
            world.nodes().stream().filter(SimulatedGameNode.class::isInstance).findFirst().orElseThrow();
        game.kill();
        game.restartLater(0);
        await(game::isRegistered);
        world.run(200);

        assertEquals(RefusalCode.ASSET_NOT_TRADABLE, move(ada, GuildAction.DEPOSIT, SWORD, 1));
    }

    private SimulatedPlayer login()
    {
        final SimulatedPlayer player = world.players().add();
        await(player::isFree);
        return player;
    }

    private void becomeStrict()
    {
        assets.becomeStrict();
        await(assets::isStrict);
    }

    private void sit(final String game)
    {
        ada.create(GameTypes.bytesOf(game));
        await(() -> ada.answeredInputs() > 0);
    }

    private RefusalCode move(
        final SimulatedPlayer player, final GuildAction action, final String asset, final long amount)
    {
        player.facet(TraderFacet.class).orElseThrow().result = null;
        guildOf(player).transfer(action, asset, amount);
        return resultOf(player);
    }

    private RefusalCode resultOf(final SimulatedPlayer player)
    {
        final TraderFacet trader = player.facet(TraderFacet.class).orElseThrow();
        await(() -> trader.result != null);
        return trader.result;
    }

    private void awaitTold(final Long... balances)
    {
        await(() -> assets.told.getOrDefault(adaId, Set.of()).size() >= balances.length);
        assertEquals(List.of(balances), assets.told.get(adaId).stream().map(BalanceChange::balance).toList());
    }

    private void kill(final int nodeId)
    {
        world.nodes().stream().filter((node) -> node.nodeId() == nodeId).forEach(SimulatedNode::kill);
    }

    private static GuildFacet guildOf(final SimulatedPlayer player)
    {
        return player.facet(GuildFacet.class).orElseThrow();
    }

    private void await(final BooleanSupplier condition)
    {
        world.await("Scenario", 10_000, condition, "the step does not end");
    }
}
