package io.muster.failover.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.failover.MusterProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** {@code muster bench idle} reports every number; after one second their size means little. */
@EnabledOnOs(OS.LINUX)
@Tag("benchmarks")
class BenchIdleIT
{
    private static final int ENDS_S = 120;

    @TempDir
    private Path folder;

    @Test
    void shouldReportTheCoresOfEachProcessAndTheLatency() throws IOException
    {
        final MusterProcess bench =
            MusterProcess.run(folder, ENDS_S, "bench", "idle", "--seconds", "1", "--json", "idle.json");

        assertEquals(0, bench.exitStatus(), bench::text);
        final JsonNode json = new ObjectMapper().readTree(folder.resolve("idle.json").toFile());
        for (final String key : List.of("idleCores", "idleCoresMax", "p50Us", "seconds", "processors"))
        {
            assertTrue(json.path(key).asDouble() > 0, key + json.toPrettyString());
        }
        double cores = 0;
        for (final String node : List.of("master-0", "master-1", "master-2", "session-1", "session-2", "game-1",
            "game-2", "match-1", "match-2", "world-1", "world-2"))
        {
            assertTrue(json.path("coresOfThread").has(node), node + json.toPrettyString());
            cores += json.path("coresOfProcess").path(node).asDouble(Double.NaN);
        }
        assertEquals(json.path("idleCores").asDouble(), cores, 0.001, json::toPrettyString);
    }

    @Test
    void shouldReportTheStartTheMemoryAndTheCoresOfAServer() throws IOException
    {
        final MusterProcess bench =
            MusterProcess.run(folder, ENDS_S, "bench", "idle", "--serve", "--seconds", "2", "--json", "idle.json");

        assertEquals(0, bench.exitStatus(), bench::text);
        final JsonNode json = new ObjectMapper().readTree(folder.resolve("idle.json").toFile());
        for (final String key : List.of("readySeconds", "residentMiB", "cores", "p50Us"))
        {
            assertTrue(json.path(key).asDouble() > 0, key + json.toPrettyString());
        }
        assertEquals(json.path("cores"), json.at("/coresOfProcess/server"));
    }
}
