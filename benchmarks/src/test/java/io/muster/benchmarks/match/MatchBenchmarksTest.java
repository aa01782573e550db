package io.muster.benchmarks.match;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.console.command.ProgressLine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class MatchBenchmarksTest
{
    @Test
    void shouldAccountForEveryTicketOfARunThatIsResumedEveryHour(@TempDir final Path folder)
    {
        final Path checkpoint = folder.resolve("checkpoint");
        final ProgressLine silent = new ProgressLine(new PrintWriter(new StringWriter()));
        int hours = 0;
        while (new BillionRun(2_000_000, checkpoint).runHour(silent))
        {
            hours++;
        }
        final JsonNode result = new BillionRun(2_000_000, checkpoint).result();
        assertEquals(96, hours);
        assertEquals(2_000_000, result.get("matched").asLong() + result.get("timedOut").asLong());
        assertEquals(0, result.get("lost").asLong() + result.get("twice").asLong());
        assertTrue(result.get("splits").asLong() > 0, result::toString);
        assertTrue(result.get("merges").asLong() > 0, result::toString);
    }

    @Test
    void shouldCountATicketWithTwoOutcomesAndOneWithNone()
    {
        final BillionState state = new BillionState();
        state.beginHour();
        final long repeated = state.nextId();
        state.nextId();
        state.onMatched(repeated, 0);
        state.onMatched(repeated, 0);
        state.endHour(List.of());
        assertEquals(List.of(1L, 1L), List.of(state.twice, state.lost));
    }

    @Test
    void shouldDrawLatenciesFromThePublishedPingTables()
    {
        final PingTables tables = new PingTables(Path.of("../match/src/test/resources/samples/open-match"));
        final Random random = new Random(1);
        assertEquals(90_200, Stream.generate(() -> tables.draw(random)).limit(100_000)
            .filter((it) -> it.get("europe-west1") <= 150).count(), 400);
    }
}
