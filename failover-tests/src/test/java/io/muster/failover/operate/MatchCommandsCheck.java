package io.muster.failover.operate;

import io.muster.failover.MusterProcess;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The commands of matchmaking, on the running cluster of {@link OperatorsTest}. */
record MatchCommandsCheck(Operator operator)
{
    private static final Path EXAMPLES = Path.of(System.getProperty("muster.root"), "docs", "examples");

    void shouldChangeQueues() throws IOException
    {
        for (final String name : List.of("duel.json", "tickets.json"))
        {
            Files.copy(EXAMPLES.resolve(name), operator.folder().resolve(name));
        }
        expect("Match at 10 s: player_1 [ada] v player_2 [bob]", "match try duel.json tickets.json");
        operator.expectError(2, "M0201", "queue put duel duel.json");
        expect("Version 1 of duel", "queue put duel duel.json --game connect-four");
        expect("No differences", "queue diff duel duel.json");
        expect("duel is paused", "queue pause duel");
        expect("paused", "queue list");
        expect("duel is deleted", "queue delete duel");
        operator.expectError(2, "M0404", "queue resume duel");
    }

    void shouldMoveRangesUnderLoadAndExplainAMatch() throws IOException
    {
        final MusterProcess bots = operator.start("bots --match --game connect-four --players 20 --seconds 15");
        expect("new range", "match split connect-four --at 1500");
        expect("1500", "match ranges");
        expect("can be stopped", "match replace match-1 --by match-2");
        operator.run("drain match-1 --cancel");
        assertEquals(0, bots.awaitEnd(Operator.COMMAND_S).exitStatus(), bots::text);
        final String explain = operator.run("match status").replaceFirst("(?s).*muster (match explain \\d+).*", "$1");
        expect("SimilarRating: rating differs by", explain);
        expect("the master placed it", explain + " --capture data");
        expect("duel.json", "match rerun data --rules duel.json --report rerun.html");
        assertTrue(Files.readString(operator.folder().resolve("rerun.html")).contains("<svg"));
        assertTrue(Files.size(operator.data().resolve("ratings/match-1.txt")) > 0);
    }

    private void expect(final String text, final String command)
    {
        final String out = operator.run(command);
        assertTrue(out.contains(text), command + ": " + out);
    }
}
