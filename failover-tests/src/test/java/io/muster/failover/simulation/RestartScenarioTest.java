package io.muster.failover.simulation;

import io.muster.failover.simulation.game.GameAction;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.failover.simulation.node.SimulatedGames;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.world.SimulatedWorld;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Scripts the restarts of game nodes. The ledgers of the player and the game check each input and each output. The
 * first game type asks for a standby, and the second runs on one node only.
 */
class RestartScenarioTest
{
    private final SimulatedWorld world = SimulatedWorld.scripted(1);
    private final SimulatedPlayer player = world.players().add();
    private final List<SimulatedGameNode> gameNodes = world.nodes().stream()
        .filter(SimulatedGameNode.class::isInstance).map(SimulatedGameNode.class::cast).toList();
    private long instanceId;
    private int inputs = 1;

    @Test
    void shouldResumeAGameAfterEachPlannedStop()
    {
        final SimulatedGameNode node = start(1);

        for (int i = 0; i < 2; i++)
        {
            play();
            stop(node);
            play();
            assertResumes(node);
        }
    }

    @Test
    void shouldResumeAGameWhoseNodeHasStoppedWithoutAMaster()
    {
        final SimulatedGameNode node = start(1);
        world.cluster().members().forEach(
            (member) -> world.cluster().network().disconnect(node.address(), member.address()));
        node.stop();
        world.run(3_500);
        node.kill();

        node.start(0);
        world.run(500);
        assertTrue(node.workerSleepNs() > 0, "a game that waits for the master takes no core");
        world.cluster().network().reconnectAll();

        assertResumes(node);
    }

    @Test
    void shouldResumeAGameWhenAllGameNodesStopTogether()
    {
        start(0);
        await(() -> gameNodes.stream().allMatch((node) -> node.instancesAlone() == 0));
        play();

        gameNodes.forEach(SimulatedNode::stop);
        await(() -> gameNodes.stream().anyMatch((node) -> node.counter("instances_resumed_total") == 1));

        assertPlaysOn();
    }

    @Test
    void shouldNotResumeASavedGameThatHasContinuedSince()
    {
        final SimulatedGameNode node = start(1);
        stop(node);
        assertResumes(node);

        node.kill();
        node.start(0);

        await(player::isFree);
    }

    @Test
    void shouldLoseNoAnsweredInputOfADurableGameInAnyKill()
    {
        gameNodes.forEach(SimulatedGameNode::makeDurable);
        final SimulatedGameNode node = start(1);

        for (int ms = 0; ms < 200; ms += 25)
        {
            play();
            world.run(ms);
            node.kill();
            node.start(0);
            world.run(ms / 5);
            node.kill();
            node.start(0);
            await(() -> player.answeredInputs() == inputs);
        }

        assertResumes(node);
    }

    @Test
    void shouldResumeADurableGameWhenItsStandbyHasDiedToo()
    {
        gameNodes.forEach(SimulatedGameNode::makeDurable);
        final SimulatedGameNode node = start(0);
        play();
        await(() -> node.instancesAlone() == 0 && player.answeredInputs() == inputs);

        gameNodes.forEach(SimulatedNode::kill);
        world.run(2 * world.checker().model().settings().reclaimMs());
        node.start(0);

        assertResumes(node);
    }

    @Test
    void shouldAnswerNoInputOfADurableGameWhileItsDiskFails()
    {
        gameNodes.forEach(SimulatedGameNode::makeDurable);
        final SimulatedGameNode node = start(1);
        node.setSavesFailing(true);
        play();
        world.run(3_000);
        assertEquals(1, player.answeredInputs());

        node.setSavesFailing(false);

        assertPlaysOn();
    }

    @Test
    void shouldRemoveADurableGameWhenItsLastPlayerLeaves()
    {
        gameNodes.forEach(SimulatedGameNode::makeDurable);
        final SimulatedGameNode node = start(1);
        assertNotEquals(0, node.counter("saved_games"));

        player.leave();

        await(() -> node.counter("saved_games") == 0 && node.instances() == 0);
    }

    @Test
    void shouldFreeADurableGameWhoseStandbyTakesOverAfterItsEnd()
    {
        gameNodes.forEach(SimulatedGameNode::makeDurable);
        final SimulatedGameNode node = start(0);
        await(() -> node.instancesAlone() == 0);
        world.run(100);
        world.gameTypes().get(0).resumeFaults();
        world.cluster().members().forEach(
            (member) -> world.cluster().network().disconnect(node.address(), member.address()));

        player.play(GameAction.END);
        await(() -> gameNodes.stream().anyMatch((other) -> other.counter("takeovers_total") == 1));
        world.cluster().network().reconnectAll();

        await(() -> player.isFree() && node.instances() == 0);
    }

    @Test
    void shouldEndAGameThatTheDiskDoesNotTakeAtAStop()
    {
        final SimulatedGameNode node = start(1);
        node.setSavesFailing(true);

        node.stop();

        await(player::isFree);
    }

    /** The world sends the first input of each seat. */
    private SimulatedGameNode start(final int game)
    {
        await(player::isFree);
        player.create(SimulatedGames.typeOf(game));
        await(() -> player.answeredInputs() == 1);
        instanceId = player.instanceId();
        final int nodeId = world.checker().model().instance(instanceId).nodeId();
        return gameNodes.stream().filter((node) -> node.nodeId() == nodeId).findFirst().orElseThrow();
    }

    /** The node starts again by itself. */
    private void stop(final SimulatedGameNode node)
    {
        node.stop();
        await(() -> !node.isUp());
    }

    private void assertResumes(final SimulatedGameNode node)
    {
        await(() -> node.isUp() && node.counter("instances_resumed_total") == 1);
        assertPlaysOn();
    }

    private void assertPlaysOn()
    {
        play();
        await(() -> player.answeredInputs() == inputs);
        assertEquals(instanceId, player.instanceId());
    }

    private void play()
    {
        player.play(GameAction.NOTHING);
        inputs++;
    }

    private void await(final BooleanSupplier condition)
    {
        world.await("Scenario", 10_000, condition, "the step does not end");
    }
}
