package io.muster.failover.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.failover.MusterProcess;
import io.muster.world.sql.LocalPostgres;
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

/** {@code muster bench store} reports every number; with these sizes their values mean little. */
@EnabledOnOs(OS.LINUX)
@Tag("benchmarks")
class BenchStoreIT
{
    private static final int ENDS_S = 300;

    @TempDir
    private Path folder;

    @Test
    void shouldReportWritesJoinsAndMemory() throws IOException
    {
        final MusterProcess bench = MusterProcess.run(
            folder, ENDS_S, "bench", "store", "--seconds", "1", "--accounts", "2500", "--json", "store.json");

        assertEquals(0, bench.exitStatus(), bench::text);
        final JsonNode json = new ObjectMapper().readTree(folder.resolve("store.json").toFile());
        assertEquals(0, json.path("failures").asInt(-1), bench::text);
        assertWrites(json.path("sqlite"));
        if (LocalPostgres.isInstalled())
        {
            assertWrites(json.path("postgresql"));
        }
        assertEquals(!LocalPostgres.isInstalled(), json.has("note"));

        final JsonNode join = json.path("join");
        assertEquals(List.of(150, 150), List.of(join.path("joins").asInt(), join.path("plainJoins").asInt()));
        assertEquals(join.path("p99Ms").asDouble() - join.path("plainP99Ms").asDouble(),
            join.path("addedP99Ms").asDouble(Double.NaN), 0.011);
        assertPositive(join, "p50Ms", "plainP50Ms");
        assertPositive(json.path("worldNode"), "accounts", "logins", "residentBytes");
    }

    @Test
    void shouldReportCallsAndTimers() throws IOException
    {
        final MusterProcess bench = MusterProcess.run(
            folder, ENDS_S, "bench", "store", "--calls", "--seconds", "1", "--timers", "500", "--json", "calls.json");

        assertEquals(0, bench.exitStatus(), bench::text);
        final JsonNode json = new ObjectMapper().readTree(folder.resolve("calls.json").toFile());
        assertPositive(json.path("calls"), "perSecond", "plainPerSecond", "ratio", "loneMs", "plainLoneMs");
        assertPositive(json.path("postgresql"), "perSecond", "plainPerSecond", "playersRatio", "loneMs");
        assertPositive(json.path("timers"), "heapBytes", "heapBytesWithout", "idleCores");
        assertEquals(500, json.path("timers").path("count").asInt());
        assertEquals(LocalPostgres.isInstalled(), json.at("/postgresql/ratio").asDouble() > 0, bench::text);
    }

    private static void assertWrites(final JsonNode writes)
    {
        assertPositive(writes, "writesPerSecond", "plainWritesPerSecond", "ratio", "p50Ms", "p99Ms", "plainP99Ms");
        final double ratio = writes.path("writesPerSecond").asDouble() / writes.path("plainWritesPerSecond").asDouble();
        assertEquals(ratio, writes.path("ratio").asDouble(), 0.01 + ratio / 20);
    }

    private static void assertPositive(final JsonNode json, final String... keys)
    {
        for (final String key : keys)
        {
            assertTrue(json.path(key).asDouble() > 0, key + json.toPrettyString());
        }
    }
}
