package io.muster.failover.simulation;

import io.muster.failover.simulation.game.GameAction;
import io.muster.failover.simulation.game.SentBeforeClosedArrives;
import io.muster.failover.simulation.log.SimulatedMember;
import io.muster.failover.simulation.node.SimulatedGames;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.world.SimulatedWorld;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Scripts the end of a seat and the restart of a client, with the real master, session nodes and game nodes. */
class SeatScenarioTest
{
    private static final int INPUTS = 3;

    private final SimulatedWorld world = SimulatedWorld.scripted(1);
    private final SimulatedPlayer player = world.players().add();

    /** The world sends the first input of each seat. */
    @BeforeEach
    void takeASeat()
    {
        await(player::isFree);
        player.create(SimulatedGames.typeOf(0));
        await(() -> player.answeredInputs() == 1);
    }

    @Test
    void shouldAnswerTheLastInputsBeforeALeave()
    {
        playAll();
        player.leave();
        await(player::isFree);

        assertEquals(1 + INPUTS, player.answeredInputs());
    }

    @Test
    void shouldContinueTheSeatOfARestartedClient()
    {
        final long instanceId = player.instanceId();
        playAll();
        world.run(20);
        player.restart();
        await(() -> player.answeredInputs() == 1 + INPUTS);
        playAll();
        world.awaitConvergence();

        assertEquals(instanceId, player.instanceId());
        assertEquals(1 + 2 * INPUTS, player.answeredInputs());
    }

    @Test
    void shouldKeepTheLastOutputWhileItsPlayerCannotReturnWithoutAMaster()
    {
        world.cluster().members().forEach(SimulatedMember::kill);
        world.gameTypes().get(0).resumeFaults();
        player.play(GameAction.END);
        world.run(4);
        player.disconnect();
        world.run(2 * SentBeforeClosedArrives.OUTPUTS_WAIT_MS);

        world.cluster().members().forEach(world.cluster()::restart);
        await(player::isFree);

        assertEquals(2, player.answeredInputs());
    }

    /** The second type has no standby, which would take the game over. */
    @Test
    void shouldKeepTheLastOutputWhileTheGameNodeStops()
    {
        player.leave();
        await(player::isFree);
        player.create(SimulatedGames.typeOf(1));
        await(() -> player.instanceId() != 0 && player.answeredInputs() == 1);
        final int gameNodeId = world.checker().model().instance(player.instanceId()).nodeId();
        world.gameTypes().get(1).resumeFaults();
        player.play(GameAction.END);
        world.run(4);
        player.quit();
        player.disconnect();
        world.run(200);

        world.nodes().stream().filter((node) -> node.nodeId() == gameNodeId).forEach(SimulatedNode::stop);
        world.run(1_000);
        player.endQuit();
        await(player::isFree);

        assertEquals(2, player.answeredInputs());
    }

    private void playAll()
    {
        for (int i = 0; i < INPUTS; i++)
        {
            player.play(GameAction.NOTHING);
        }
    }

    private void await(final BooleanSupplier condition)
    {
        world.await("Scenario", 5_000, condition, "the step does not end");
    }
}
