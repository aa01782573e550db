package io.muster.failover.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.console.Muster;
import io.muster.failover.MusterProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** {@code muster bench directory} reports every number of every engine; with so few users their size means nothing. */
@Tag("benchmarks")
@Tag("clusterless")
class BenchDirectoryIT
{
    private static final int ENDS_S = 240;
    private static final List<String> ENGINES = List.of("muster", "hashMaps", "redis");
    private static final List<String> KEYS = List.of("insertPerSecond", "updatePerSecond", "removePerSecond",
        "lookupNs", "groupVisitNsPerMember", "rangeOf50Ns", "conjunctionNs");
    private static final List<String> OWN_KEYS = List.of("bytesPerUser", "snapshotMBPerSecond", "restoreMBPerSecond",
        "worstCommandMs", "worstOfNothingMs", "snapshotPauseMs");

    @TempDir
    private Path folder;

    /** Redis is measured only if it is installed. */
    @Test
    void shouldMeasureEveryEngineAndFindEqualResults() throws IOException
    {
        final MusterProcess bench = MusterProcess.bench(folder, ENDS_S,
            "directory", "--users", "2000", "--json", "bench.json", "--plot", "bench.svg");

        assertEquals(0, bench.exitStatus(), bench::text);
        final JsonNode json = json();
        for (final String engine : ENGINES)
        {
            if ("redis".equals(engine) && !isRedisHere())
            {
                assertTrue(json.path(engine).path("missing").asText().contains("redis-server"), json::toPrettyString);
                continue;
            }
            for (final String key : KEYS)
            {
                assertTrue(json.path(engine).path(key).asDouble() > 0, engine + " " + key + json.toPrettyString());
            }
            assertTrue(json.path(engine).has("bytesAllocatedPerOperation"), json::toPrettyString);
            // The value is not checked: with 2,000 users, garbage collection frees as much memory as they take.
            assertTrue(json.path(engine).has("bytesPerUser"), json::toPrettyString);
            assertEquals(json.path("muster").path("answers"), json.path(engine).path("answers"), json::toPrettyString);
        }
        for (final String key : OWN_KEYS)
        {
            assertTrue(json.path("muster").path(key).asDouble() > 0, key + json.toPrettyString());
        }
        assertEquals(0, json.path("muster").path("bytesAllocatedPerOperation").asDouble(-1), json::toPrettyString);
        for (final String target : List.of("name lookup faster than hashMaps", "group visit faster than hashMaps"))
        {
            assertTrue(json.path("bars").has(target), json::toPrettyString);
        }
        assertTrue(Files.readString(folder.resolve("bench.svg")).contains("conjunction, first 20"));
    }

    @Test
    void shouldReportThatRedisIsMissing() throws IOException
    {
        final List<String> command = new ArrayList<>(List.of("/usr/bin/env", "PATH=/nowhere"));
        command.addAll(Muster.inOwnJvm(List.of("-XX:TieredStopAtLevel=1")));
        command.addAll(List.of(
            "bench", "directory", "--users", "1000", "--engines", "hashMaps,redis", "--json", "bench.json"));

        final MusterProcess bench = MusterProcess.start(folder, command).awaitEnd(ENDS_S);

        assertEquals(0, bench.exitStatus(), bench::text);
        assertTrue(bench.out().contains("redis     NOT MEASURED: there is no redis-server on the PATH"), bench::text);
        assertEquals(List.of("missing"), names(json().path("redis")));
        assertTrue(json().path("hashMaps").path("lookupNs").asDouble() > 0);
    }

    @Test
    void shouldRejectInvalidOptions()
    {
        expectRefusal(2, "M0201 --users is from 1000 to 10000000, not 5", "--users", "5");
        expectRefusal(2, "M0201 --engines: there is no engine redys", "--engines", "muster,redys");
        expectRefusal(3, "M0202 cannot write " + folder.resolve("no/such/file.json"),
            "--json", folder.resolve("no/such/file.json").toString());
    }

    private void expectRefusal(final int exitStatus, final String sentence, final String... arguments)
    {
        final MusterProcess bench = MusterProcess.run(folder, ENDS_S,
            Stream.concat(Stream.of("bench", "directory"), Stream.of(arguments)).toArray(String[]::new));

        assertEquals(exitStatus, bench.exitStatus(), bench::text);
        assertTrue(bench.err().startsWith("muster: " + sentence), bench::text);
    }

    private JsonNode json() throws IOException
    {
        return new ObjectMapper().readTree(folder.resolve("bench.json").toFile());
    }

    private static List<String> names(final JsonNode node)
    {
        final List<String> names = new ArrayList<>();
        node.fieldNames().forEachRemaining(names::add);
        return names;
    }

    private static boolean isRedisHere()
    {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch((path) -> Files.isExecutable(Path.of(path, "redis-server")));
    }
}
