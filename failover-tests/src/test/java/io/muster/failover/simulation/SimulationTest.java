package io.muster.failover.simulation;

import io.muster.failover.simulation.runtime.SimulatedFault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Simulates fixed seeds. {@link NewSeedsTest} runs other ones in each build. The seeds that once failed take minutes on
 * a slow machine.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class SimulationTest
{
    private static final int STEPS = 3_000;
    /** First seed to try. A commit is lost in it, unless the simulation has changed since. */
    private static final long STALE_SEED = 2040;

    private static Simulation run(final long seed, final int steps)
    {
        final Simulation world = Simulation.of(seed, steps);
        final SimulationFailure failure = SimulationFailure.of(world, seed, steps);
        assertNull(failure, () -> failure.sentence() + "\n" + failure.command() + "\n" + failure.state());
        return world;
    }

    @Test
    void shouldHoldForEverySeedThatOnceFailed() throws IOException
    {
        try (InputStream seeds = SimulationTest.class.getResourceAsStream("failed-seeds.txt"))
        {
            final List<String> lines = new String(seeds.readAllBytes(), StandardCharsets.UTF_8).lines()
                .filter((line) -> !line.startsWith("#")).toList();
            assertTrue(!lines.isEmpty());
            lines.parallelStream().map((line) -> line.split(" "))
                .forEach((words) -> run(Long.parseLong(words[0]), Integer.parseInt(words[1])));
        }
    }

    @Test
    void shouldGiveTheSameResultForTheSameSeed()
    {
        for (long seed = 1; seed <= 5; seed++)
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
