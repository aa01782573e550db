package io.muster.failover.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.console.Muster;
import io.muster.failover.MusterProcess;
import io.muster.operations.local.JvmCommandLine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** {@code muster bench connections} reports every number; with so few connections their size means little. */
@Tag("benchmarks")
class BenchConnectionsIT
{
    private static final int ENDS_S = 280;

    @TempDir
    private Path folder;

    @Test
    void shouldMeasureConnectionsAndJoins() throws IOException
    {
        final List<String> command = Muster.inOwnJvm(JvmCommandLine.quickStart("-Djava.net.preferIPv4Stack=true"));
        command.addAll(List.of(
            "bench", "connections", "--connections", "500", "--joins", "50", "--seconds", "2", "--json", "bench.json"));
        final MusterProcess bench = MusterProcess.start(folder, command).awaitEnd(ENDS_S);

        assertEquals(0, bench.exitStatus(), bench::text);
        final JsonNode json = new ObjectMapper().readTree(folder.resolve("bench.json").toFile());
        assertEquals(500, json.path("connections").asInt(), json::toPrettyString);
        // An open connection needs at least a socket and the objects of its channel.
        assertTrue(json.path("bytesPerConnection").asLong() > 500, json::toPrettyString);
        for (final String key : List.of("joinsPerSecond", "p50Us", "p99Us", "heartbeatP99Us", "connectionsIn1GiB"))
        {
            assertTrue(json.path(key).asLong() > 0, key + json.toPrettyString());
        }
        assertTrue(bench.out().contains("bytes per connection: all"), bench::text);
    }

    /** The limit of open files belongs to the process, so a shell sets it. */
    @Test
    void shouldNameTheLimitOfOpenFiles()
    {
        final MusterProcess bench = MusterProcess.start(folder, MusterProcess.inShell("ulimit -n 2000",
            "bench", "connections", "--connections", "1213")).awaitEnd(ENDS_S);

        assertEquals(3, bench.exitStatus(), bench::text);
        assertTrue(bench.err().startsWith("muster: M0256 1,501 connections need 2,001 open files, and a process " +
            "may open 2,000"), bench::text);
    }
}
