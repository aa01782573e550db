package io.muster.failover.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.failover.MusterProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** {@code muster bench replay} with the shortest log, whose speeds mean little. */
@Tag("benchmarks")
@Tag("clusterless")
class BenchReplayIT
{
    private static final int ENDS_S = 200;

    @TempDir
    private Path folder;

    @Test
    void shouldMeasureEachStepAndReturnToEqualStates() throws IOException
    {
        final MusterProcess bench = MusterProcess.bench(folder, ENDS_S,
            "replay", "--commands", "100000", "--warm-up", "1", "--json", "bench.json");

        assertEquals(0, bench.exitStatus(), bench::text);
        final JsonNode json = new ObjectMapper().readTree(folder.resolve("bench.json").toFile());
        assertTrue(json.path("commands").asLong() >= 100_000, json::toPrettyString);
        for (final String key : List.of("logBytes", "dumpedPerSecond", "verifiedPerSecond", "replayedPerSecond"))
        {
            assertTrue(json.path(key).asLong() > 0, key + json.toPrettyString());
        }
        assertTrue(json.has("steady"), json::toPrettyString);
    }
}
