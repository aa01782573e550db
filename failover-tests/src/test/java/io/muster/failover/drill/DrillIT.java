package io.muster.failover.drill;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static io.muster.failover.drill.DrillProcess.assertNothingIsLost;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The drills of masters, networks and games, and the soak of a cluster. */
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
    @ValueSource(strings = { "family-network", "family-stale-logs", "hostile-datagrams", "login-storm", "region-cut" })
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

    @Test
    void shouldLoseNothingInTwoRoundsOfASoak() throws IOException
    {
        DrillProcess.assertSoakLosesNothing(folder, "--dungeon --seed 7");
    }
}
