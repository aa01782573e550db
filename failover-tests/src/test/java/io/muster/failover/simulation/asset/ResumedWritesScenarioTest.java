package io.muster.failover.simulation.asset;

import io.muster.codecs.GameTypes;
import io.muster.failover.simulation.guild.GuildFeature;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.Player;
import io.muster.game.WriteOutcome;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The store remembers only the last outcome of a seat, and a durable game has many writes in flight. */
class ResumedWritesScenarioTest
{
    private static final String NAME = "mine";
    private static final int WRITES_PER_TICK = 6;
    private static final int WRITING_TICKS = 15;

    private final List<WriteOutcome> wrongOutcomes = new ArrayList<>();
    private final StoreFeature store = new StoreFeature();
    private final AssetFeature assets = new AssetFeature(store);
    private final SimulatedWorld world =
        SimulatedWorld.scripted(1, store, new GuildFeature(store), assets, new MineFeature());
    private MineGame latest;

    @Test
    void shouldGiveTheOutcomesInTheirOrderWhenTheDiskLacksThem()
    {
        final SimulatedPlayer ada = world.players().add();
        await(ada::isFree);
        ada.create(GameTypes.bytesOf(NAME));
        await(() -> ada.answeredInputs() > 0);
        final int nodeId = world.checker().model().instance(ada.instanceId()).nodeId();
        final SimulatedGameNode node =
            (SimulatedGameNode)world.nodes().stream().filter((it) -> it.nodeId() == nodeId).findFirst().orElseThrow();

        for (int kills = 0; kills < 3; kills++)
        {
            final long stored = assets.amountOf(store.accountOf(ada), NAME);
            await(() -> assets.amountOf(store.accountOf(ada), NAME) > stored);
            node.setSavesFailing(true);
            world.run(100);
            node.kill();
            node.setSavesFailing(false);
            node.start(0);
            await(() -> node.counter("instances_resumed_total") == 1);
        }

        await(() -> latest.outcomes == latest.writes && latest.stage.tick() > WRITING_TICKS);
        assertEquals(List.of(), wrongOutcomes);
        assertEquals(latest.writes / 2, assets.amountOf(store.accountOf(ada), NAME));
    }

    private void await(final BooleanSupplier condition)
    {
        world.await("Scenario", 20_000, condition, "the step does not end");
    }

    /** Each odd write is a grant, and each even write a spend that the store refuses. */
    private final class MineGame extends TradingGame
    {
        long writes;
        long outcomes;

        MineGame()
        {
            super(assets);
            latest = this;
        }

        @Override
        void trade(final int seat, final Player player)
        {
            for (int i = 0; i < WRITES_PER_TICK && stage.tick() <= WRITING_TICKS; i += 2)
            {
                stage.grant(player, NAME, 1, "");
                writes = stage.spend(player, NAME, 1_000_000, "");
            }
        }

        @Override
        public void written(final int seat, final WriteOutcome outcome)
        {
            final WriteOutcome.Cause cause =
                ++outcomes % 2 == 1 ? WriteOutcome.Cause.NONE : WriteOutcome.Cause.BALANCE_TOO_LOW;
            if (outcome.number() != outcomes || outcome.cause() != cause)
            {
                wrongOutcomes.add(outcome);
            }
        }

        @Override
        public int snapshot(final MutableDirectBuffer buffer, final int offset)
        {
            buffer.putLong(offset, writes);
            buffer.putLong(offset + Long.BYTES, outcomes);
            return 2 * Long.BYTES + inner.snapshot(buffer, offset + 2 * Long.BYTES);
        }

        @Override
        public void restore(final DirectBuffer buffer, final int offset, final int length)
        {
            writes = buffer.getLong(offset);
            outcomes = buffer.getLong(offset + Long.BYTES);
            inner.restore(buffer, offset + 2 * Long.BYTES, length - 2 * Long.BYTES);
        }
    }

    private final class MineFeature implements SimulatedFeature, GameType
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
        public boolean usesStore()
        {
            return true;
        }

        @Override
        public boolean isDurable()
        {
            return true;
        }

        @Override
        public Game newGame()
        {
            return new MineGame();
        }
    }
}
