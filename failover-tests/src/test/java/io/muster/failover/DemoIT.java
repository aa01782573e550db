package io.muster.failover;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.bots.load.ResponseKind;
import io.muster.console.Muster;
import io.muster.console.load.page.ReportPage;
import io.muster.console.load.run.LoadRun;
import io.muster.console.load.run.Measurements;
import io.muster.console.load.run.ServerMetric;
import io.muster.node.Await;
import io.muster.operations.local.JvmCommandLine;
import io.muster.operations.local.ProcessKind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The demo in the README. Its gaps depend on the machine, so they must be reported but have no limit. */
@Tag("operators")
class DemoIT
{
    private static final int ENDS_S = 240;
    private static final int NODES = Stream.of(ProcessKind.values()).mapToInt(ProcessKind::count).sum();

    @TempDir
    private Path folder;

    @Test
    void shouldLoseNothingWhenNodesAreKilledAndAMasterIsPromoted() throws Exception
    {
        final MusterProcess demo = MusterProcess.run(folder, ENDS_S,
            "demo", "--players", "60", "--seconds", "15", "--kill-leader-at", "5", "--promote-at", "13",
            "--kill-game-at", "9", "--json", "demo.json", "--report", "demo.html");

        final String out = demo.out();
        assertEquals(0, demo.exitStatus(), demo::text);
        assertTrue(Pattern.compile("<- leader (\\d) killed").matcher(out).find(), out);
        assertTrue(Pattern.compile("leader is \\d now").matcher(out).find(), out);
        assertTrue(Pattern.compile("master \\d is back as follower").matcher(out).find(), out);
        assertTrue(out.contains("<- world-1 killed") && out.contains("The ledger has "), out);
        assertTrue(Pattern.compile("after master-\\d was promoted: [\\d,]+ ms").matcher(out).find(), out);
        assertTrue(out.contains("<- game-1 killed") && out.contains("Games lost: 0."), out);
        assertTrue(out.endsWith("Verdict: ok\n"), out);

        final JsonNode json = new ObjectMapper().readTree(folder.resolve("demo.json").toFile());
        assertEquals("ok", json.path("verdict").asText(), out);
        assertEquals(60, json.path("players").asInt());
        for (final String name : List.of("gamesFinished", "commandsAcknowledged", "inputsSent", "inputP50Us",
            "coinsGranted", "guilds", "partyMatches", "chatDelivered", "scoresEarned", "controlGapMs", "playGapMs",
            "gameKillGapMs"))
        {
            assertTrue(json.path(name).asLong() > 0, json::toPrettyString);
        }
        for (final String name : List.of("gamesDisputed", "commandsAcknowledgedLost", "eventsDuplicated", "inputsLost",
            "inputsDuplicated", "coinsLost", "coinsDuplicated", "chatLost", "chatDuplicated", "chatReordered",
            "scoresLost", "gamesLost"))
        {
            assertEquals(0, json.path(name).asLong(-1), json::toPrettyString);
        }
        expectEveryChartAndMark(ReportPage.read(folder.resolve("demo.html")).get(0));
    }

    private static void expectEveryChartAndMark(final LoadRun run)
    {
        final Measurements total = run.timeline().total();
        final EnumSet<ServerMetric> onlyOfSoak = EnumSet.of(
            ServerMetric.DIRECT_BYTES, ServerMetric.THREADS, ServerMetric.OPEN_FILES, ServerMetric.DISK_BYTES);
        assertEquals(EnumSet.complementOf(onlyOfSoak), total.peaks().keySet());
        assertEquals(NODES, total.peaks().get(ServerMetric.HEAP_BYTES).size());
        // This needs no speed: each of the 60 players logs in, checks its state and logs out. 42 send many inputs.
        assertTrue(Stream.of(ResponseKind.values()).allMatch((kind) -> total.histogramUs(kind).getTotalCount() >= 60));
        final String marks = run.marks().toString();
        assertTrue(Stream.of("is killed", "leads in term", "promote master-").allMatch(marks::contains), marks);
    }

    /** Temporary files are in the test's folder, since a killed process cannot delete them. */
    private MusterProcess startDemo()
    {
        final List<String> command = JvmCommandLine.command(Muster.class,
            JvmCommandLine.quickStart("-Djava.io.tmpdir=" + folder));
        command.addAll(List.of("demo", "--players", "2", "--seconds", "60", "--kill-leader-at", "0"));
        final MusterProcess demo = MusterProcess.start(folder, command);
        Await.until(60, demo::text, () -> demo.out().contains("Ready after"));
        return demo;
    }

    @Test
    void shouldLeaveNoProcessBehindWhenItIsKilled()
    {
        final MusterProcess demo = startDemo();
        final List<ProcessHandle> nodes = demo.process().descendants().toList();
        assertEquals(NODES, nodes.size(), demo::text);

        demo.process().destroyForcibly();

        Await.until(20, nodes::toString, () -> nodes.stream().noneMatch(ProcessHandle::isAlive));
    }
}
