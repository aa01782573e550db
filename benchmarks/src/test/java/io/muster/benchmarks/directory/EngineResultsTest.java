package io.muster.benchmarks.directory;

import io.muster.benchmarks.directory.engine.EngineKind;
import io.muster.benchmarks.directory.report.EngineMeasurements;
import io.muster.node.error.CodedException;
import io.muster.operations.progress.ProgressLine;
import org.junit.jupiter.api.Test;

import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests that all engines return the same results, without which their speeds could not be compared. */
class EngineResultsTest
{
    private static final int USERS = 1_000;

    private static EngineMeasurements measured(final EngineKind kind, final int users)
    {
        final EngineMeasurements measurements = new EngineMeasurements();
        new EngineBenchmark(kind.make(), users, measurements, new ProgressLine(kind.key())).run();
        return measurements;
    }

    private static EngineMeasurements withResult(final String query, final long checksum)
    {
        final EngineMeasurements measurements = new EngineMeasurements();
        measurements.putResult("lookup", 7);
        measurements.putResult(query, checksum);
        return measurements;
    }

    @Test
    void shouldGetEqualResultsFromEveryEngineInThisProcess()
    {
        assertDoesNotThrow(() -> DirectoryBenchmark.requireEqualResults(Map.of(
            "muster", measured(EngineKind.MUSTER, USERS),
            "hashMaps", measured(EngineKind.HASH_MAPS, USERS))));
    }

    @Test
    void shouldGetDifferentResultsForDifferentUsers()
    {
        final EngineMeasurements some = measured(EngineKind.HASH_MAPS, USERS);
        final EngineMeasurements others = measured(EngineKind.HASH_MAPS, USERS + 1);

        assertTrue(some.differences(others).contains("inserted conjunction"), some.differences(others)::toString);
        assertTrue(some.differences(others).contains("removed lookup"), some.differences(others)::toString);
    }

    @Test
    void shouldReportTheEnginesAndTheQueryOfADifferentResult()
    {
        final CodedException refusal = assertThrows(CodedException.class, () ->
            DirectoryBenchmark.requireEqualResults(Map.of(
                "one", withResult("range", 1), "other", withResult("range", 2))));

        assertEquals(1, refusal.error().exitStatus());
        assertTrue(refusal.getMessage().matches(
            "M0252 (one and other|other and one) gave different results for: range"),
            refusal.getMessage());
    }

    @Test
    void shouldNotCompareAnEngineThatWasNotMeasured()
    {
        assertDoesNotThrow(() -> DirectoryBenchmark.requireEqualResults(Map.of(
            "one", withResult("range", 1), "other", EngineMeasurements.missing("not here"))));
    }

    @Test
    void shouldRejectDifferentResultsForTheSameQueryOfOneEngine()
    {
        final EngineMeasurements measurements = withResult("range", 1);

        assertThrows(IllegalStateException.class, () -> measurements.putResult("range", 2));
    }
}
