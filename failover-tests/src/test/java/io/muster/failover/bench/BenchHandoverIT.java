package io.muster.failover.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.failover.MusterProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** {@code muster bench handover}, with one round. */
@Tag("benchmarks")
class BenchHandoverIT
{
    private static final int ENDS_S = 300;

    @TempDir
    private Path folder;

    @Test
    void shouldMakeTheRequestedMasterTheLeaderAndLoseNoCommand() throws IOException
    {
        final MusterProcess bench = MusterProcess.bench(folder, ENDS_S,
            "handover", "--rounds", "1", "--json", "bench.json");

        assertEquals(0, bench.exitStatus(), bench::text);
        final JsonNode json = new ObjectMapper().readTree(folder.resolve("bench.json").toFile());
        assertEquals(1, json.path("rounds").asInt(), json::toPrettyString);
        assertEquals(1, json.path("onTarget").asInt(), json::toPrettyString);
        assertEquals(0, json.path("lost").asInt(-1), json::toPrettyString);
        assertTrue(json.path("controlGapP50Ms").asLong() > 0 && json.path("rawGapP50Ms").asLong() > 0,
            json::toPrettyString);
        assertTrue(bench.out().contains("control gap p50 <= 1.15 x raw"), bench::text);
    }
}
