package io.muster.benchmarks.match;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.operations.progress.ProgressLine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("simulation")
class MatchBenchmarksTest
{
    /** Only the broad run has so many tickets an hour that its ranges split. */
    private static final boolean IS_BROAD = Boolean.getBoolean("broad");
    private static final int TICKETS = IS_BROAD ? 2_000_000 : 200_000;

    @Test
    void shouldAccountForEveryTicketOfARunThatIsResumedEveryHour(@TempDir final Path folder)
    {
        final Path checkpoint = folder.resolve("checkpoint");
        final ProgressLine silent = new ProgressLine(new PrintWriter(new StringWriter()));
        int hours = 0;
        while (new BillionRun(TICKETS, checkpoint).runHour(silent))
        {
            hours++;
        }
        final JsonNode result = new BillionRun(TICKETS, checkpoint).result();
        assertEquals(96, hours);
        assertEquals(TICKETS, result.get("matched").asLong() + result.get("timedOut").asLong());
        assertEquals(0, result.get("lost").asLong() + result.get("twice").asLong());
        assertEquals(IS_BROAD, result.get("splits").asLong() > 0, result::toString);
        assertEquals(IS_BROAD, result.get("merges").asLong() > 0, result::toString);
    }

    @Test
    void shouldPlaceMatchesThatFitOneCommandAndMatchesThatDoNot()
    {
        assertTrue(new QueueBenchmark(new TicketWorkload("1v1", 2_000, null)).round() > 0);
        assertTrue(new QueueBenchmark(new TicketWorkload("5v5", 2_000, null)).round() > 0);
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

    @Test
    void shouldGiveNoLatencyForACityThatATableLacksUnlessItIsThatOfTheRegion(@TempDir final Path folder)
        throws IOException
    {
        Files.writeString(folder.resolve("city.percent"), "0.25 Oslo\n0.5 Rome\n0.75 Lima\n1 Perth\n");
        Files.writeString(folder.resolve("north.ping"), "Rome\t2000km\n");
        Files.writeString(folder.resolve("south.ping"), "Oslo\t2000km\nLima\t11000km\n");
        final PingTables tables = new PingTables(folder);
        final Random random = new Random(1);
        assertEquals(List.of("{north=35.0, south=5.0}", "{north=5.0, south=35.0}", "{south=170.0}"),
            Stream.generate(() -> tables.draw(random).toString()).limit(100).distinct().sorted().toList());
        assertTrue(tables.notes.get(0).startsWith("north.ping lacks Lima, Perth;"), tables.notes::toString);
        assertEquals(List.of(), new PingTables(Path.of("../match/src/test/resources/samples/open-match")).notes);
    }
}
