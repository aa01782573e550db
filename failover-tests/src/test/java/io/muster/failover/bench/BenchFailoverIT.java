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
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** {@code muster bench failover}, with the fewest rounds and seconds. */
@Tag("benchmarks")
class BenchFailoverIT
{
    private static final int ENDS_S = 300;

    @TempDir
    private Path folder;

    @Test
    void shouldKillLeadersOfBothClustersAndReportTheGaps() throws IOException
    {
        final MusterProcess bench = MusterProcess.bench(folder, ENDS_S,
            "failover", "--rounds", "1", "--seconds", "3", "--json", "bench.json");

        assertEquals(0, bench.exitStatus(), bench::text);
        final JsonNode json = new ObjectMapper().readTree(folder.resolve("bench.json").toFile());
        for (final String cluster : List.of("muster", "raw"))
        {
            final JsonNode gap = json.path("controlGapMs").path(cluster);
            // The gap cannot be shorter than the heartbeat timeout of a leader.
            assertTrue(gap.path("p50").asLong() > 300 && gap.path("max").asLong() >= gap.path("p50").asLong(),
                json::toPrettyString);
            assertTrue(json.path("secondDisturbanceMs").path(cluster).has("max"), json::toPrettyString);
        }
        assertTrue(json.path("playGapMs").path("max").asLong() > 20, json::toPrettyString);
        assertTrue(json.path("ratio").asDouble() > 0, json::toPrettyString);
        assertTrue(json.path("needlessTerms").path("raw").asLong(-1) >= 0, json::toPrettyString);
        assertTrue(json.path("needlessTerms").path("muster").asLong(-1) >= 0, json::toPrettyString);
        for (final String mode : List.of("with", "without"))
        {
            assertTrue(json.path("witness").path(mode).path("commandsPerSecond").asLong() > 0, json::toPrettyString);
            assertTrue(json.path("witness").path(mode).path("p99Us").asLong() > 0, json::toPrettyString);
        }
        assertTrue(bench.out().contains("control gap p50 <= 1.15 x raw"), bench::text);
    }

    @Test
    void shouldRejectInvalidOptions()
    {
        expectRefusal(2, "M0201 --rounds is from 1 to 1000, not 0", "--rounds", "0");
        expectRefusal(2, "M0201 --set is a master's setting and its value", "--set", "node.mtu=8k");
        expectRefusal(2, "M0201 Unknown options: '--round', '3'", "--round", "3");
        expectRefusal(3, "M0202 cannot write " + folder.resolve("no/such/file.json"),
            "--json", folder.resolve("no/such/file.json").toString());
    }

    private void expectRefusal(final int exitStatus, final String sentence, final String... arguments)
    {
        final MusterProcess bench = MusterProcess.run(folder, ENDS_S,
            Stream.concat(Stream.of("bench", "failover"), Stream.of(arguments)).toArray(String[]::new));

        assertEquals(exitStatus, bench.exitStatus(), bench::text);
        assertTrue(bench.err().startsWith("muster: " + sentence), bench::text);
    }
}
