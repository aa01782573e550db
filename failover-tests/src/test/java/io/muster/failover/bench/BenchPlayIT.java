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
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** {@code muster bench play} reports every number and loses no input; with so few players their size means little. */
@Tag("benchmarks")
class BenchPlayIT
{
    private static final int ENDS_S = 400;

    @TempDir
    private Path folder;

    @Test
    void shouldCompareAllServersAcrossTheEndOfARound() throws IOException
    {
        final JsonNode json = run("muster,colyseus,floor", System.getenv().getOrDefault("BENCH_NODE", "node"), "7");

        assertPositive(json, "usPerPacket", "masterCores", "floorUsPerPacket", "ratioToFloor", "p50Ms", "p99Ms",
            "bytesPerOutput", "playerCores", "packetsPerSecond", "captureMessages");
        assertEquals(json.get("usPerPacket").asDouble(),
            json.get("sessionUsPerPacket").asDouble() + json.get("gameUsPerPacket").asDouble(), 0.01);
        assertEquals(0, json.get("inputsLost").asInt() + json.get("floorInputsLost").asInt(), json::toPrettyString);

        assumeTrue(json.has("colyseusVersions"), json.get("notes")::toString);
        assertPositive(json, "colyseusUsPerPacket", "ratioToColyseus", "colyseusP99Ms");
        assertEquals(0, json.get("colyseusInputsLost").asInt());
        assertEquals(json.get("floorBytesPerOutput").asDouble(), json.get("colyseusBytesPerOutput").asDouble(), 1);
    }

    @Test
    void shouldSkipColyseusWithoutNodeJs() throws IOException
    {
        final JsonNode json = run("colyseus", folder.resolve("missing").toString(), "1");

        assertTrue(json.get("notes").get(0).asText().startsWith("Colyseus is skipped"), json::toPrettyString);
        assertFalse(json.has("colyseusUsPerPacket"));
    }

    private JsonNode run(final String servers, final String node, final String seconds) throws IOException
    {
        final MusterProcess bench = MusterProcess.run(folder, ENDS_S, "bench", "play", "--players", "32", "--servers",
            servers, "--node", node, "--cache", "cache", "--warm-up", "8", "--seconds", seconds, "--json", "play.json");

        assertEquals(0, bench.exitStatus(), bench::text);
        return new ObjectMapper().readTree(folder.resolve("play.json").toFile());
    }

    private static void assertPositive(final JsonNode json, final String... keys)
    {
        for (final String key : keys)
        {
            assertTrue(json.path(key).asDouble() > 0, key + json.toPrettyString());
        }
    }
}
