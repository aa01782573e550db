package io.muster.failover.simulation;

import io.muster.failover.simulation.fault.SimulationPlan;
import io.muster.failover.simulation.fault.SimulationPlan.PlannedStep;
import io.muster.failover.simulation.fault.SimulationShape;
import io.muster.failover.simulation.log.SimulatedCluster;
import io.muster.failover.simulation.log.SimulatedMember;
import io.muster.failover.simulation.model.ModelNode;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.runtime.SimulatedFault;
import io.muster.failover.simulation.runtime.SimulationCounters;
import io.muster.failover.simulation.world.SimulatedWorld;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Simulates a fixed number of seeds and steps. {@link NewSeedsIT} runs other seeds. */
class SimulationTest
{
    private static final int STEPS = 3_000;
    private static final int SEEDS = 16;
    private static final int FLIP_SEEDS = 4;
    private static final int SEARCHED_SEEDS = 200;
    private static final long FAULT_NS = 250 * SimulatedWorld.MS;
    private static final long FIRST_SEED = Long.getLong("seed", 1);

    static Simulation run(final long seed, final int steps)
    {
        return run(SimulationFocus.ALL, seed, steps);
    }

    static Simulation run(final SimulationFocus focus, final long seed, final int steps)
    {
        return run(Simulation.of(focus, seed, steps), seed, steps);
    }

    static Simulation run(final Simulation simulation, final long seed, final int steps)
    {
        final SimulationFailure failure = SimulationFailure.of(simulation, seed, steps);
        assertNull(failure, () -> failure.sentence() + "\n" + failure.command() + "\n" + failure.state());

        return simulation;
    }

    @Test
    void shouldHoldForFixedSeeds()
    {
        LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS).forEach((seed) -> run(seed, STEPS));
    }

    @Test
    void shouldGiveTheSameResultForTheSameSeed()
    {
        for (long seed = 1; seed <= 3; seed++)
        {
            final Simulation first = run(seed, STEPS);
            final Simulation second = run(seed, STEPS);

            assertEquals(first.hash(), second.hash());
            assertEquals(first.nowNs(), second.nowNs());
            assertEquals(first.counters().events(), second.counters().events());
        }
        assertNotEquals(run(1, STEPS).hash(), run(2, STEPS).hash());
    }

    /** The log loses committed entries, as Aeron 1.51 can, but no acknowledged operation is lost. */
    @Test
    void shouldTolerateALogThatLosesCommittedEntries()
    {
        assertHappens(SimulatedFault.COMMIT_LOST, (shape) -> shape.log().isTermBlind(), SimulatedFault.STALE_TERM);
    }

    /** In one seed of eight games declare no attributes, and replicas restore snapshots of schema version 0. */
    @Test
    void shouldRestoreSnapshotsOfAnOlderBuild()
    {
        assertHappens(SimulatedFault.OLD_SNAPSHOT, (shape) -> shape.log().isOlderBuild(),
            SimulatedFault.SNAPSHOT, SimulatedFault.KILL_STANDBY);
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

    /** Runs the worlds of a kind with scripted faults, until one has an effect. */
    private static void assertHappens(
        final SimulatedFault effect, final Predicate<SimulationShape> kind, final SimulatedFault... faults)
    {
        assertTrue(
            LongStream.rangeClosed(1, SEARCHED_SEEDS)
            .filter((seed) -> kind.test(Simulation.of(seed, STEPS).world().shape()))
            .anyMatch((seed) -> runWith(seed, faults).of(effect) > 0),
            "in no seed up to " + SEARCHED_SEEDS + " " + effect.description());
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
