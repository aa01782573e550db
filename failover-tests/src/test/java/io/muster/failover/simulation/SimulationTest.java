package io.muster.failover.simulation;

import io.muster.failover.simulation.runtime.SimulatedFault;
import org.junit.jupiter.api.Test;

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
    private static final long FIRST_SEED = Long.getLong("seed", 1);
    /** First seed to try. A commit is lost in it, unless the simulation has changed since. */
    private static final long STALE_SEED = 2040;

    static Simulation run(final long seed, final int steps)
    {
        final Simulation world = Simulation.of(seed, steps);
        final SimulationFailure failure = SimulationFailure.of(world, seed, steps);
        assertNull(failure, () -> failure.sentence() + "\n" + failure.command() + "\n" + failure.state());
        return world;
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

    /** In some seeds the log loses committed entries, as Aeron 1.51 can, but no acknowledged operation is lost. */
    @Test
    void shouldTolerateALogThatLosesCommittedEntries()
    {
        long lost = 0;
        for (long seed = STALE_SEED; seed < STALE_SEED + 40 && lost == 0; seed++)
        {
            lost = run(seed, STEPS).counters().of(SimulatedFault.COMMIT_LOST);
        }
        assertTrue(lost > 0, "no seed lost a commit: the fault has no effect any more");
    }

    /** In one seed of eight games declare no attributes, and replicas restore snapshots of schema version 0. */
    @Test
    void shouldRestoreSnapshotsOfAnOlderBuild()
    {
        long restored = 0;
        for (long seed = 1; seed <= 60 && restored == 0; seed++)
        {
            restored = run(seed, STEPS).counters().of(SimulatedFault.OLD_SNAPSHOT);
        }
        assertTrue(restored > 0, "no seed from 1 to 60 restores an older build's snapshot any more");
    }
}
