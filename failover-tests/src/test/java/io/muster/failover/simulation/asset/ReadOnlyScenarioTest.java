package io.muster.failover.simulation.asset;

import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.StoreLimits;
import io.muster.failover.simulation.guild.GuildFeature;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.node.SimulatedWorldNode;
import io.muster.failover.simulation.operation.OperatorMessages;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.game.DocumentChange;
import io.muster.game.DocumentCollection;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.Player;
import io.muster.game.Saved;
import io.muster.game.WriteOutcome;
import io.muster.game.runner.ServiceSet;
import io.muster.game.service.Call;
import io.muster.game.service.Callable;
import io.muster.game.service.Service;
import io.muster.world.service.Reply;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A town reads the bag of its player, which a service changes meanwhile. Every wait is far below the slow poll. */
class ReadOnlyScenarioTest
{
    private static final String NAME = "town";
    private static final String BAG = "bag";

    /** The sword for which the town pays in each tick, if the bag is unchanged. */
    private static final int MAGIC = 77;

    private final List<String> faults = new ArrayList<>();
    private final List<WriteOutcome.Cause> outcomes = new ArrayList<>();
    private final StoreFeature store = new StoreFeature();
    private final AssetFeature assets = new AssetFeature(store);
    private SimulatedWorld world;
    private SimulatedPlayer ada;
    private long adaId;
    private boolean isDurable;
    private long key;

    /** The copy of the town that has ticked last. */
    private Town town;

    @Saved
    record Bag(int sword)
    {
    }

    @Service
    static final class Shop
    {
        @Callable
        void buy(final Call call, final int sword)
        {
            call.save(new Bag(sword));
        }
    }

    @AfterEach
    void checkTheCalls()
    {
        assertEquals(List.of(), faults);
    }

    @Test
    void shouldShowEachPurchaseAtOnceAndAcrossAMove()
    {
        start();
        sit();
        buy(1);
        world.await("Scenario", 300, () -> town.sword == 1, "the purchase is late");

        final int firstNode = node().nodeId();
        storeUnreported(2);
        world.cluster().leader().onIngress(new OperatorMessages(new int[]{ firstNode }).drainWithMoves(firstNode));
        await(() -> node().nodeId() != firstNode && town.sword == 2);
        buy(3);
        await(() -> town.sword == 3);

        assertEquals(3, town.calls);
    }

    @Test
    void shouldFindAChangeAndADeletionAfterATakeover()
    {
        start();
        store.rows().commit(Commit.of(adaId, put("spare", "{}"), put("kept", "{}")));
        sit();
        buy(1);
        await(() -> town.sword == 1);
        // The standby gets that tick. Without it, the new copy would learn of both swords by one call.
        world.run(100);
        storeUnreported(2);
        store.rows().commit(Commit.of(adaId, Change.delete(Keyword.of(BAG), "spare", StoreLimits.ANY_VERSION)));

        node().kill();

        await(() -> town.sword == 2);
        world.run(500);
        assertEquals(3, town.calls);
        assertEquals(2, town.stage.account(0).documents(BAG).size());
    }

    @Test
    void shouldFindAChangeWhoseWorldNodeDiesBeforeItsReport()
    {
        start();
        sit();
        storeUnreported(1);
        world.run(300);
        assertEquals(0, town.calls);

        world.nodes().stream().filter(SimulatedWorldNode.class::isInstance).findFirst().orElseThrow().kill();

        await(() -> town.sword == 1);
    }

    @Test
    void shouldKeepTheChangesOfASavedGameAndFindThoseDuringItsRestart()
    {
        isDurable = true;
        start();
        sit();
        final SimulatedGameNode node = node();
        for (int sword = 1; sword <= 3; sword += 2)
        {
            final int bought = sword;
            buy(bought);
            await(() -> town.sword == bought);
            node.stop();
            await(() -> !node.isRegistered());
            node.kill();
            storeUnreported(bought + 1);
            node.start(0);
            await(() -> town.sword == bought + 1);
        }

        assertEquals(4, town.calls);
    }

    @Test
    void shouldEndWithTheLastOfManyPurchasesDuringTheJoinWhilePacketsAreLost()
    {
        start();
        world.nodes().stream().filter(SimulatedWorldNode.class::isInstance)
            .forEach((it) -> ((SimulatedWorldNode)it).packetFaults(150));

        ada.create(GameTypes.bytesOf(NAME));
        IntStream.rangeClosed(1, 30).forEach(this::buy);

        await(() -> town != null && town.sword == 30);
        assertTrue(town.calls > 0);
    }

    @Test
    void shouldReadMoreChangedBytesThanOnePacketHas()
    {
        start();
        sit();
        store.rows().commit(Commit.of(adaId, IntStream.range(0, 12)
            .mapToObj((i) -> put("page" + i, "{" + " ".repeat(60_000) + "}")).toArray(Change[]::new)));

        buy(1);

        await(() -> town.calls == 13);
    }

    @Test
    void shouldPayNothingForASwordThatIsSoldBeforeTheGameKnows()
    {
        start();
        sit();
        buy(MAGIC);
        await(() -> outcomes.contains(WriteOutcome.Cause.NONE));

        storeUnreported(1);
        final long paid = assets.amountOf(adaId, NAME);
        await(() -> outcomes.contains(WriteOutcome.Cause.VERSION_CONFLICT));
        node().kill();

        await(() -> town.sword == 1);
        world.run(500);
        assertEquals(paid, assets.amountOf(adaId, NAME));
    }

    private void start()
    {
        world = SimulatedWorld.scripted(1, store, new GuildFeature(store), assets, new TownFeature());
        final ServiceSet shop = ServiceSet.load(
            getClass().getClassLoader(), List.of(Shop.class.getName(), Shop.class.getName() + " buy sword"));
        for (final SimulatedNode node : world.nodes())
        {
            if (node instanceof SimulatedGameNode game)
            {
                game.serve(shop);
                game.kill();
                game.start(0);
            }
        }
        await(() -> world.nodes().stream().allMatch(SimulatedNode::isRegistered));
        world.run(500);
        ada = world.players().add();
        await(ada::isFree);
        adaId = store.accountOf(ada);
    }

    private void sit()
    {
        ada.create(GameTypes.bytesOf(NAME));
        await(() -> ada.answeredInputs() > 0 && town != null);
    }

    private void buy(final int sword)
    {
        final CompletableFuture<Reply> reply =
            store.latestWorld().services().call(adaId, "shop.buy", "{\"sword\":" + sword + "}", ++key);
        await(reply::isDone);
        assertEquals(RefusalCode.NONE, reply.join().code());
    }

    /** Changes the bag as a world node does that fails before its report. */
    private void storeUnreported(final int sword)
    {
        assertEquals(RefusalCode.NONE,
            store.rows().commit(Commit.of(adaId, put(Saved.MAIN, "{\"sword\":" + sword + "}"))).join().code());
    }

    private static Change put(final String name, final String text)
    {
        return Change.put(Keyword.of(BAG), name, StoreLimits.ANY_VERSION, text.getBytes(StandardCharsets.UTF_8));
    }

    private SimulatedGameNode node()
    {
        final int nodeId = world.checker().model().instance(ada.instanceId()).nodeId();
        return (SimulatedGameNode)world.nodes().stream().filter((it) -> it.nodeId() == nodeId).findFirst()
            .orElseThrow();
    }

    private void await(final BooleanSupplier condition)
    {
        world.await("Scenario", 20_000, condition, "the step does not end");
    }

    /** The swords of a script only rise, so a lower or an equal sword is an old or a repeated change. */
    private final class Town extends TradingGame
    {
        int sword;
        int calls;

        Town()
        {
            super(assets);
        }

        @Override
        public void join(final int seat, final Player player)
        {
            super.join(seat, player);
            sword = player.account().load(Bag.class).sword();
        }

        @Override
        public void documentChanged(final int seat, final DocumentChange change)
        {
            calls++;
            if (change.name().equals(Saved.MAIN))
            {
                final int before = sword;
                sword = change.load(Bag.class).sword();
                check(sword > before || before == MAGIC, "the sword " + sword + " follows " + before);
            }
        }

        @Override
        void trade(final int seat, final Player player)
        {
            town = this;
            check(stage.account(seat).load(Bag.class).sword() == sword, "the stage lacks the sword " + sword);
            if (sword == MAGIC)
            {
                stage.write(player, stage.account(seat).unchanged(Bag.class), io.muster.game.Change.grant(NAME, 1, ""));
            }
        }

        @Override
        public void written(final int seat, final WriteOutcome outcome)
        {
            outcomes.add(outcome.cause());
        }

        private void check(final boolean holds, final String otherwise)
        {
            if (!holds)
            {
                faults.add(otherwise);
            }
        }

        @Override
        public int snapshot(final MutableDirectBuffer buffer, final int offset)
        {
            buffer.putInt(offset, sword);
            buffer.putInt(offset + Integer.BYTES, calls);
            return Long.BYTES + inner.snapshot(buffer, offset + Long.BYTES);
        }

        @Override
        public void restore(final DirectBuffer buffer, final int offset, final int length)
        {
            sword = buffer.getInt(offset);
            calls = buffer.getInt(offset + Integer.BYTES);
            inner.restore(buffer, offset + Long.BYTES, length - Long.BYTES);
        }
    }

    private final class TownFeature implements SimulatedFeature, GameType
    {
        @Override
        public List<String> invariantNames()
        {
            return List.of();
        }

        @Override
        public List<GameType> gameTypes()
        {
            return List.of(this);
        }

        @Override
        public void join(final SimulatedWorld newWorld)
        {
        }

        @Override
        public String name()
        {
            return NAME;
        }

        @Override
        public int ticksPerSecond()
        {
            return 10;
        }

        @Override
        public int seatsMax()
        {
            return TradingGame.SEATS;
        }

        @Override
        public List<DocumentCollection> collections()
        {
            return List.of(DocumentCollection.of(Bag.class));
        }

        @Override
        public List<String> readOnlyCollections()
        {
            return List.of(BAG);
        }

        @Override
        public boolean wantsStandby()
        {
            return !isDurable;
        }

        @Override
        public boolean isDurable()
        {
            return isDurable;
        }

        @Override
        public Game newGame()
        {
            return new Town();
        }
    }
}
