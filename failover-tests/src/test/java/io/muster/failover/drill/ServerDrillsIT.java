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
import java.nio.file.Path;
import java.util.List;

import static io.muster.failover.drill.DrillProcess.END_S;
import static io.muster.failover.drill.DrillProcess.assertNothingIsLost;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The drills and the soak of a server. */
@Tag("drills")
@Tag("server")
class ServerDrillsIT
{
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = { "family-server-losses", "family-server-stalls" })
    void shouldLoseNothing(final String fault) throws IOException
    {
        assertNothingIsLost(folder, fault);
    }

    @Test
    void shouldLoseNothingInTwoRoundsOfASoak() throws IOException
    {
        DrillProcess.assertSoakLosesNothing(folder, "--servers 1 --seed 2");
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
