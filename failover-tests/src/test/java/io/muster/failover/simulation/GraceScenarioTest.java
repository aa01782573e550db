package io.muster.failover.simulation;

import io.muster.codecs.ClusterSetting;
import io.muster.failover.simulation.game.GameAction;
import io.muster.failover.simulation.log.SimulatedMember;
import io.muster.failover.simulation.node.SimulatedGames;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.world.SimulatedWorld;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Scripts players that stay away from a game with its own grace time. The general time is three seconds. */
class GraceScenarioTest
{
    private final SimulatedWorld world = SimulatedWorld.scripted(1, (it) -> it.with(ClusterSetting.GRACE_MS, 3_000));
    private final SimulatedPlayer player = world.players().add();

    @Test
    void shouldContinueTheSeatAfterALongAbsenceAndARestartOfTheMasters()
    {
        takeASeat(60);
        final long instanceId = player.instanceId();
        player.play(GameAction.NOTHING);
        world.run(20);
        player.quit();
        player.restart();
        world.run(6_000);
        world.cluster().members().forEach(SimulatedMember::kill);
        world.cluster().members().forEach(world.cluster()::restart);
        world.run(4_000);

        player.endQuit();
        await(() -> player.nodeId() != 0 && player.answeredInputs() == 2);
        player.play(GameAction.NOTHING);
        world.awaitConvergence();

        assertEquals(instanceId, player.instanceId());
        assertEquals(3, player.answeredInputs());
    }

    @ParameterizedTest
    @CsvSource({ "1, true", "4, false" })
    void shouldEndTheSeatAfterItsTime(final int graceSeconds, final boolean isSameUser)
    {
        takeASeat(graceSeconds);
        final long userId = player.userId();
        player.quit();
        player.disconnect();
        world.run(graceSeconds * 1_000L + 500);

        player.endQuit();
        await(player::isFree);

        assertEquals(isSameUser, player.userId() == userId);
    }

    /** The world sends the first input of each seat. */
    private void takeASeat(final int graceSeconds)
    {
        world.gameTypes().get(0).setGraceSeconds(graceSeconds);
        await(player::isFree);
        player.create(SimulatedGames.typeOf(0));
        await(() -> player.answeredInputs() == 1);
    }

    private void await(final BooleanSupplier condition)
    {
        world.await("Scenario", 5_000, condition, "the step does not end");
    }
}
