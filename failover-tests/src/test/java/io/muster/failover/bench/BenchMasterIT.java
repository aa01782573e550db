package io.muster.failover.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.benchmarks.redis.RedisServer;
import io.muster.failover.MusterProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** {@code muster bench master} reports every number; a run this short says nothing about their size. */
@Tag("benchmarks")
class BenchMasterIT
{
    private static final int ENDS_S = 280;

    @TempDir
    private Path folder;

    @Test
    void shouldMeasureTheMasterRawAeronClusterAndRedis() throws IOException
    {
        final MusterProcess bench = MusterProcess.bench(folder, ENDS_S,
            "master", "--seconds", "4", "--warm-up", "1", "--rate", "1000", "--json", "bench.json");

        assertEquals(0, bench.exitStatus(), bench::text);
        final JsonNode json = new ObjectMapper().readTree(folder.resolve("bench.json").toFile());
        for (final String key : List.of("masterCommandsPerSecond", "rawEchoPerSecond", "ratio",
            "equalMessagesPerSecond", "ratioToEqualMessages", "p50Us", "p99Us", "rawP50Us", "rawP99Us"))
        {
            assertTrue(json.path(key).asDouble() > 0, key + json.toPrettyString());
        }
        assertEquals(json.path("masterMessagesPerSecond").asDouble() / json.path("equalMessagesPerSecond").asDouble(),
            json.path("ratioToEqualMessages").asDouble(), 0.01, json::toPrettyString);
        for (final String key : List.of("redisPipelinedPerSecond", "ratioToRedisPipelined",
            "redisProcessorUsPerCommand", "replicaProcessorRatioToRedis"))
        {
            assertEquals(RedisServer.isInstalled(), json.path(key).asDouble() > 0, json::toPrettyString);
        }
        // Two means of ten seconds do not fit into one second.
        assertFalse(json.path("steady").asBoolean(true), json::toPrettyString);
        assertEquals(0, json.path("refused").asLong(-1), json::toPrettyString);
        assertTrue(bench.out().contains("NOT STEADY"), bench::text);
    }
}
