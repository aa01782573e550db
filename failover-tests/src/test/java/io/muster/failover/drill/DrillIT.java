package io.muster.failover.drill;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.console.Muster;
import io.muster.failover.MusterProcess;
import io.muster.node.Await;
import io.muster.operations.local.JvmCommandLine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static io.muster.failover.drill.DrillProcess.END_S;
import static io.muster.failover.drill.DrillProcess.assertNothingIsLost;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The drills of masters, networks, games and servers, and the soaks. */
@Tag("drills")
class DrillIT
{
    @TempDir
    private Path folder;

    @Test
    void shouldLoseNothingWithTheLeaderAndWriteAReport() throws IOException
    {
        assertNothingIsLost(folder, "family-leaders", "--report", "drill.html");

        final String page = Files.readString(folder.resolve("drill.html"));
        assertTrue(page.contains("Passed: 12 players") && page.contains("family-leaders, injection 1</p>"));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "family-network", "family-stale-logs", "family-server-losses", "family-server-stalls", "hostile-datagrams",
        "login-storm", "region-cut" })
    void shouldLoseNothing(final String fault) throws IOException
    {
        assertNothingIsLost(folder, fault);
    }

    @Test
    void shouldLoseNothingWithoutAQuorumOfFiveMasters() throws IOException
    {
        assertNothingIsLost(folder, "family-quorum", "--masters", "5");
    }

    /** Proves that the drills can fail. The players wait a hundred seconds for lost replies. */
    @Test
    void shouldLoseEntriesCommittedByOneMasterWithoutWitnesses() throws IOException
    {
        final JsonNode row = DrillProcess.run(folder, "--fault stale-term --set master.witness=false");

        assertTrue(row.path("injected").asInt() == 1 && row.path("lost").asInt() > 0, row::toPrettyString);
    }

    @Test
    void shouldKeepTheGamesOfFrontNodes() throws IOException
    {
        final JsonNode row = assertNothingIsLost(folder, "family-fronts", "--front");

        assertTrue(row.path("playGapMaxMs").asInt() > 100, "the gap includes the reconnect: " + row);
    }

    @ParameterizedTest
    @ValueSource(strings = { "--servers 1 --seed 2", "--dungeon --seed 7" })
    void shouldLoseNothingInTwoRoundsOfASoak(final String options) throws IOException
    {
        final JsonNode row = DrillProcess.run(folder, "--soak --injections 2 " + options);

        assertEquals("ok", row.path("verdict").asText(), row::toPrettyString);
        assertTrue(row.path("injected").asInt() >= 2 && row.path("resources").size() > 0, row::toPrettyString);
    }

    @Test
    void shouldNameTheSettingThatAServerRejects() throws IOException
    {
        final JsonNode row = DrillProcess.run(folder, "--soak --servers 1 --set foo=1");

        assertTrue(row.toString().contains("M0103"), row::toPrettyString);
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void shouldLeaveNoServerAfterASignal(final boolean isKilled)
    {
        final List<String> command = Muster.inOwnJvm(JvmCommandLine.QUICK_START);
        command.addAll(List.of("drill", "--fault", "serve-kill"));
        final MusterProcess drill = MusterProcess.start(folder, command);
        final ProcessHandle parent = drill.process().toHandle();
        Await.until(END_S, drill::text, () -> drill.text().contains("starting") && parent.children().count() > 0);
        final ProcessHandle server = parent.children().findFirst().orElseThrow();

        assertTrue(isKilled ? parent.destroyForcibly() : parent.destroy());

        Await.until(END_S, () -> "the end of the server", () -> server.info().command().isEmpty());
    }
}
