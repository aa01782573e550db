package io.muster.failover.simulation;

import io.muster.codecs.GameTypes;
import io.muster.codecs.RefusalCode;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.scan.TableScan;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.Stage;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A game that reads a field of its type, so that the test can make its copies differ. */
class DivergingStandbyTest implements SimulatedFeature, GameType
{
    private final SimulatedWorld world = SimulatedWorld.scripted(1, this);
    private final TableScan standbys = new TableScan(world.checker().model().engine(), "standbys");
    private boolean isDeterministic = true;
    private boolean isGreedy;
    private int games;
    private int greedySteps;

    @Test
    void shouldPlayOnAloneAndSeedAgain()
    {
        final SimulatedPlayer player = seatAPlayer();
        final long id = player.instanceId();
        final int nodeId = world.checker().model().instance(id).nodeId();

        isDeterministic = false;
        await(() -> standbys.get(id, "code") == RefusalCode.STANDBY_DIVERGED.value());
        isDeterministic = true;
        await(() -> standbys.get(id, "code") == 0 && standbys.get(id, "node") != 0);

        assertEquals(3, games);
        assertEquals(nodeId, world.checker().model().instance(player.instanceId()).nodeId());
    }

    @Test
    void shouldNotSendItsStandbyAStepThatHasAskedForTooMuchMemory()
    {
        final SimulatedPlayer player = seatAPlayer();
        world.run(500);
        assertEquals(2, games);

        isGreedy = true;
        await(() -> player.instanceId() == 0);
        world.run(2_000);

        assertEquals(1, greedySteps);
    }

    private SimulatedPlayer seatAPlayer()
    {
        final SimulatedPlayer player = world.players().add();
        await(player::isFree);
        player.create(GameTypes.bytesOf(name()));
        await(() -> player.instanceId() != 0);
        return player;
    }

    private void await(final BooleanSupplier condition)
    {
        world.await("Scenario", 5_000, condition, "the step does not end");
    }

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
        // The test acts itself.
    }

    @Override
    public String name()
    {
        return "drifter";
    }

    @Override
    public int seatsMax()
    {
        return 1;
    }

    @Override
    public boolean wantsStandby()
    {
        return true;
    }

    @Override
    public Game newGame()
    {
        final int copy = ++games;
        return new Game()
        {
            private long sum;

            @Override
            public void init(final Stage stage)
            {
                // The game sends nothing, so only its snapshot differs.
            }

            @Override
            public void tick(final long tick)
            {
                sum += isDeterministic ? 1 : copy;
                if (isGreedy)
                {
                    greedySteps++;
                    sum += new long[Integer.MAX_VALUE].length;
                }
            }

            @Override
            public int snapshot(final MutableDirectBuffer buffer, final int offset)
            {
                buffer.putLong(offset, sum);
                return Long.BYTES;
            }

            @Override
            public void restore(final DirectBuffer buffer, final int offset, final int length)
            {
                sum = buffer.getLong(offset);
            }
        };
    }
}
