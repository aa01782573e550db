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
