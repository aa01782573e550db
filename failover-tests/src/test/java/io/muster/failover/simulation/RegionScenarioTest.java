package io.muster.failover.simulation;

import io.muster.codecs.ClusterSetting;
import io.muster.failover.simulation.game.GameAction;
import io.muster.failover.simulation.log.SimulatedMember;
import io.muster.failover.simulation.node.SimulatedGames;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.node.SimulatedSessionNode;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.runtime.SimulatedNetwork;
import io.muster.failover.simulation.runtime.SimulatedProcess;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Scripts cuts of the far region, which has the second session node and the second game node. */
class RegionScenarioTest
{
    private static final int HOME = 1;
    private static final int FAR = 2;

    private final SimulatedWorld world = SimulatedWorld.scripted(1,
        (it) -> it.with(ClusterSetting.LEASE_MS, 3_000).with(ClusterSetting.GRACE_MS, 3_000)
            .with(ClusterSetting.RECLAIM_MS, 30_000), new TwoRegions());
    private final SimulatedPlayer player = world.players().add();
    private long instanceId;

    @BeforeEach
    void takeAFarSeat()
    {
        await(player::isFree);
        player.disconnect();
        player.connect(session(FAR));
        await(player::isFree);
        player.create(SimulatedGames.typeOf(0));
        await(() -> player.answeredInputs() == 1);
        instanceId = player.instanceId();
    }

    @ParameterizedTest
    @ValueSource(ints = { 1, 8, 25 })
    void shouldPlayThroughACutAndKeepTheSeat(final int seconds)
    {
        cut();
        for (int i = 0; i < seconds; i++)
        {
            player.play(GameAction.NOTHING);
            world.run(1_000);
            assertEquals(2 + i, player.answeredInputs());
        }
        heal();

        assertEquals(instanceId, player.instanceId());
        assertEquals(FAR, player.nodeId());
    }

    @Test
    void shouldKeepThePlayerAtHomeThatHasGoneThereDuringTheCut()
    {
        cut();
        player.disconnect();
        player.connect(session(FAR));
        world.run(4_000);
        player.disconnect();
        player.connect(session(HOME));
        world.run(1_000);
        heal();

        player.play(GameAction.NOTHING);
        await(() -> player.answeredInputs() == 2);
        assertEquals(instanceId, player.instanceId());
        assertEquals(HOME, player.nodeId());
    }

    @Test
    void shouldSendThePlayerHomeAfterALongerCut()
    {
        cut();
        world.run(32_000);
        assertEquals(FAR, player.nodeId());

        await(() -> player.isFree() && player.nodeId() == HOME);
        heal();
        assertEquals(0, player.instanceId());
    }

    @Test
    void shouldSurviveARestartOfTheMastersDuringTheCut()
    {
        cut();
        world.run(6_000);
        world.cluster().members().forEach(SimulatedMember::kill);
        world.cluster().members().forEach(world.cluster()::restart);
        world.run(6_000);
        heal();

        assertEquals(instanceId, player.instanceId());
    }

    private void cut()
    {
        final SimulatedNetwork network = world.cluster().network();
        world.nodes().stream().filter(RegionScenarioTest::isFar).forEach((far) -> Stream.<SimulatedProcess>concat(
            world.cluster().members().stream(), world.nodes().stream().filter((it) -> !isFar(it))).forEach((other) ->
            {
                network.disconnect(far.address(), other.address());
                network.disconnect(other.address(), far.address());
            }));
    }

    private void heal()
    {
        world.cluster().network().reconnectAll();
        world.run(5_000);
        world.awaitConvergence();
    }

    private static boolean isFar(final SimulatedNode node)
    {
        return node.nodeId() % 10 == FAR;
    }

    private SimulatedSessionNode session(final int nodeId)
    {
        return (SimulatedSessionNode)world.nodes().get(nodeId - 1);
    }

    private void await(final BooleanSupplier condition)
    {
        world.await("Scenario", 10_000, condition, "the step does not end");
    }

    private static final class TwoRegions implements SimulatedFeature
    {
        @Override
        public List<String> invariantNames()
        {
            return List.of();
        }

        @Override
        public void join(final SimulatedWorld joined)
        {
            joined.nodes().forEach((node) -> node.setRegion(isFar(node) ? "far" : "home"));
        }
    }
}
