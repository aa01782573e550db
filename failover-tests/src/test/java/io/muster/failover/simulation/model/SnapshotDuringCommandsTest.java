package io.muster.failover.simulation.model;

import io.muster.master.engine.Engine;
import io.muster.master.engine.snapshot.SnapshotWriter;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A snapshot that is written while commands change the state restores the state at its beginning. */
@Tag("simulation")
class SnapshotDuringCommandsTest
{
    private static final int SNAPSHOTS = Boolean.getBoolean("broad") ? 60 : 15;
    private static final int RUNS = Boolean.getBoolean("broad") ? 3 : 1;
    private static final int WARM_UP_STEPS = 200;

    private int writtenByCommands;

    @Test
    void shouldRestoreTheSameRecordsAsASnapshotWrittenAtOnce()
    {
        for (long seed = 1; seed <= RUNS; seed++)
        {
            final Random random = new Random(seed);
            final RandomEngineRun run = new RandomEngineRun(seed, new TreeSet<>());
            steps(run, WARM_UP_STEPS);
            for (int i = 0; i < SNAPSHOTS; i++)
            {
                final List<DirectBuffer> expected = RandomEngineRun.snapshotOf(run.engine());
                final Engine restored =
                    RandomEngineRun.restore(RandomEngineRun.SETTINGS, writeDuring(run, random));
                assertEquals(expected, RandomEngineRun.snapshotOf(restored), "seed " + seed + ", snapshot " + i);
            }
        }
        assertTrue(writtenByCommands > RUNS * SNAPSHOTS, writtenByCommands + " records written by commands");
    }

    @Test
    void shouldRefuseASecondSnapshotMeanwhile()
    {
        final Engine engine = new Engine(RandomEngineRun.SETTINGS);
        final SnapshotWriter writer = engine.beginSnapshot((buffer, offset, length) -> {});
        assertThrows(IllegalStateException.class, () -> engine.beginSnapshot((buffer, offset, length) -> {}));
        while (writer.writeNext())
        {
            // Writes the rest.
        }
        engine.beginSnapshot((buffer, offset, length) -> {});
    }

    /** Runs a random number of steps between two records. */
    private List<DirectBuffer> writeDuring(final RandomEngineRun run, final Random random)
    {
        final List<DirectBuffer> records = new ArrayList<>();
        final SnapshotWriter writer = run.engine().beginSnapshot((buffer, offset, length) ->
        {
            final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
            copy.putBytes(0, buffer, offset, length);
            records.add(copy);
        });
        final int stepsMax = 1 + random.nextInt(30);
        do
        {
            final int before = records.size();
            steps(run, random.nextInt(stepsMax));
            writtenByCommands += records.size() - before;
        }
        while (writer.writeNext());
        return records;
    }

    private static void steps(final RandomEngineRun run, final int count)
    {
        for (int i = 0; i < count; i++)
        {
            run.step();
        }
    }
}
