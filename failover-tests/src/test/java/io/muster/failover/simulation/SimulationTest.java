package io.muster.failover.simulation;

import io.muster.failover.simulation.fault.SimulationPlan;
import io.muster.failover.simulation.fault.SimulationPlan.PlannedStep;
import io.muster.failover.simulation.log.SimulatedCluster;
import io.muster.failover.simulation.log.SimulatedMember;
import io.muster.failover.simulation.model.ModelNode;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.runtime.SimulatedFault;
import io.muster.failover.simulation.runtime.SimulationCounters;
import io.muster.failover.simulation.world.SimulatedWorld;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Simulates a fixed number of seeds and steps. {@link NewSeedsIT} runs other seeds. */
@Tag("simulation")
class SimulationTest
{
    private static final int STEPS = 3_000;
    private static final int SEEDS = Boolean.getBoolean("broad") ? 4 : 1;
    private static final int REPEATED_SEEDS = Boolean.getBoolean("broad") ? 5 : 1;
    private static final int FLIP_SEEDS = Boolean.getBoolean("broad") ? 3 : 1;
    private static final int SEARCHED_SEEDS = 100;
    private static final long FAULT_NS = 250 * SimulatedWorld.MS;
    private static final long FIRST_SEED = Long.getLong("seed", REPEATED_SEEDS + 1);

    static Simulation run(final long seed, final int steps)
    {
        return run(SimulationFocus.ALL, seed, steps);
    }

    static Simulation run(final SimulationFocus focus, final long seed, final int steps)
    {
        return run(Simulation.of(focus, seed, steps), seed, steps);
    }

    /** Returns the steps of a seed with a focus: all in the long tests, and a third in the test command. */
    static int stepsOf(final SimulationFocus focus)
    {
        return focus.steps() / (Boolean.getBoolean("broad") ? 1 : 3);
    }

    static Simulation run(final Simulation simulation, final long seed, final int steps)
    {
        final SimulationFailure failure = SimulationFailure.of(simulation, seed, steps);
        assertNull(failure, () -> failure.sentence() + "\n" + failure.command() + "\n" + failure.state());

        return simulation;
    }

    @Test
    void shouldLoseNothingWhileSaturatedNodesHoldTheirTicks()
    {
        for (long seed = 1; seed <= SEEDS; seed++)
        {
            final Simulation simulation = Simulation.of(seed, STEPS);
            final SimulatedWorld world = simulation.world();
            world.nodes().stream().filter(SimulatedGameNode.class::isInstance)
                .forEach((node) -> ((SimulatedGameNode)node).saturateWhile(() -> world.nowMs() % 400 < 300));

            assertTrue(run(simulation, seed, STEPS).counters().inputs() > 0, "no game has received an input");
        }
    }

    @Test
    void shouldHoldForFixedSeeds()
    {
        final SimulationCounters counters = new SimulationCounters();
        LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS).forEach((seed) -> counters.add(run(seed, STEPS).counters()));

        assertTrue(counters.inputs() > 0, "no game has received an input");
    }

    @Test
    void shouldGiveTheSameResultForTheSameSeed()
    {
        final Set<Long> hashes = new HashSet<>();
        for (long seed = 1; seed <= REPEATED_SEEDS; seed++)
        {
            final Simulation first = run(seed, STEPS);
            final Simulation second = run(seed, STEPS);

            assertEquals(first.hash(), second.hash());
            assertEquals(first.nowNs(), second.nowNs());
            assertEquals(first.counters().events(), second.counters().events());
            assertTrue(hashes.add(first.hash()));
        }
    }

    /** The log loses committed entries, as Aeron 1.51 can, but no acknowledged operation is lost. */
    @Test
    void shouldTolerateALogThatLosesCommittedEntries()
    {
        final SimulatedWorld world = SimulatedWorld.scripted(1);
        final SimulatedCluster cluster = world.cluster();
        final SimulatedMember stale = cluster.leader();
        isolate(cluster, stale);
        IntStream.range(0, 1_000).forEach((i) -> stale.requestSnapshot());
        stale.kill();
        world.await("test", 10_000, () -> cluster.leader() != null, "there is no second leader");
        world.run(100);

        // The leader hears the length of the stale log, and commits a login that no other member has.
        final SimulatedMember misled = cluster.leader();
        isolate(cluster, misled);
        cluster.network().reconnect(stale.address(), misled.address());
        cluster.restart(stale);
        final SimulatedPlayer player = world.players().add();
        world.await("test", 500, () -> misled.replica().engine().users() > world.checker().model().users().size(),
            "the leader does not commit alone");
        assertEquals(0, player.userId());

        cluster.network().reconnectAll();
        isolate(cluster, misled);
        world.await("test", 10_000, () -> cluster.leader() != null && cluster.leader() != misled, "no third leader");
        cluster.network().reconnectAll();
        world.awaitConvergence();

        assertTrue(world.counters().of(SimulatedFault.COMMIT_LOST) > 0);
        assertNotEquals(0, player.userId());
    }

    private static void isolate(final SimulatedCluster cluster, final SimulatedMember member)
    {
        for (final SimulatedMember other : cluster.members())
        {
            cluster.network().disconnect(member.address(), other.address());
            cluster.network().disconnect(other.address(), member.address());
        }
    }

    /** In one seed of eight games declare no attributes, and replicas restore snapshots of schema version 0. */
    @Test
    void shouldRestoreSnapshotsOfAnOlderBuild()
    {
        final boolean isRestored = LongStream.rangeClosed(1, SEARCHED_SEEDS)
            .filter((seed) -> Simulation.of(seed, STEPS).world().shape().log().isOlderBuild())
            .mapToObj((seed) -> runWith(seed, SimulatedFault.SNAPSHOT, SimulatedFault.KILL_STANDBY))
            .anyMatch((counters) -> counters.of(SimulatedFault.OLD_SNAPSHOT) > 0);

        assertTrue(isRestored, "no seed restores an older build's snapshot any more");
    }

    /**
     * A replica with a flipped bit takes snapshots and restores them, and flips are tried beside a log that loses its
     * tail. The invariants must blame no replica that has the right state.
     */
    @Test
    void shouldBlameOnlyTheReplicaWithAFlippedBit()
    {
        long flips = 0;
        for (long seed = 1; seed <= FLIP_SEEDS; seed++)
        {
            flips += runWith(seed, SimulatedFault.FLIP, SimulatedFault.SNAPSHOT, SimulatedFault.FLIP,
                SimulatedFault.KILL_STANDBY, SimulatedFault.FLIP, SimulatedFault.STALE_TERM).of(SimulatedFault.FLIP);
        }

        assertTrue(flips >= FLIP_SEEDS, flips + " flipped bits");
    }

    /** Runs the players' steps of a seed, with the given faults in turn instead of its own. */
    private static SimulationCounters runWith(final long seed, final SimulatedFault... faults)
    {
        final SimulationPlan own = Simulation.of(seed, STEPS).plan();
        final List<PlannedStep> steps = new ArrayList<>();
        long dueNs = own.steps().get(0).timeNs();
        int injected = 0;
        for (final PlannedStep step : own.steps())
        {
            if (step.timeNs() >= dueNs)
            {
                dueNs += FAULT_NS;
                steps.add(new PlannedStep(
                    steps.size(), step.timeNs(), faults[injected++ % faults.length], step.roll(), step.roll()));
            }
            if (step.fault() == null)
            {
                steps.add(new PlannedStep(steps.size(), step.timeNs(), null, step.who(), step.roll()));
            }
        }

        return run(Simulation.of(SimulationFocus.ALL, seed, own.with(steps)), seed, STEPS).counters();
    }

    /** The node is deaf until the master has dropped its NodeDown, and sends heartbeats to a former leader. */
    @Test
    void shouldReconnectANodeThatMissedTheNewsOfALeader()
    {
        final SimulatedWorld world = SimulatedWorld.scripted(1);
        final SimulatedCluster cluster = world.cluster();
        final SimulatedNode node = world.nodes().get(0);
        final SimulatedMember formerLeader = cluster.leader();
        final ModelNode atMaster = world.checker().model().node(node.nodeId());

        cluster.members().forEach((member) -> cluster.network().disconnect(member.address(), node.address()));
        formerLeader.kill();
        world.await("test", 10_000, () -> !atMaster.isUp() && atMaster.bytes() == 0, "the lease does not expire");
        cluster.restart(formerLeader);
        cluster.network().reconnectAll();

        world.await("test", 30_000, atMaster::isUp, "the node does not register again");
        world.awaitConvergence();
    }
}
