package io.muster.failover.operate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.failover.MusterProcess;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The commands of matchmaking, on a cluster of {@code up}. */
@Tag("operators")
class MatchCommandsIT
{
    private static final Path EXAMPLES = Path.of(System.getProperty("muster.root"), "docs", "examples");
    private static final String GAME = "connect-four";

    @RegisterExtension
    private static final OperatedCluster CLUSTER = new OperatedCluster();

    private Operator operator;

    @BeforeEach
    void copyExamples() throws IOException
    {
        operator = CLUSTER.operator();
        for (final String name : List.of("duel.json", "tickets.json"))
        {
            Files.copy(EXAMPLES.resolve(name), operator.folder().resolve(name), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    @Test
    void shouldChangeQueues() throws IOException
    {
        expect("Match at 10 s: player_1 [ada] v player_2 [bob]", "match try duel.json tickets.json");
        operator.expectError(2, "M0201", "queue put duel duel.json");
        final String duel = Files.readString(EXAMPLES.resolve("duel.json"));
        Files.writeString(operator.folder().resolve("three.json"), duel.replace("\"quantity\": 2", "\"quantity\": 3"));
        operator.expectError(2, "M0402 connect-four has at most 2 seats", "queue put duel three.json --game " + GAME);
        expect("Version 1 of duel", "queue put duel duel.json --game connect-four");
        expect("No differences", "queue diff duel duel.json");
        final MusterProcess diff = operator.start("queue diff duel three.json").awaitEnd(Operator.COMMAND_S);
        assertEquals("1 ruleSet.teams[0].quantity: 2 -> 3", diff.exitStatus() + " " + diff.out().strip());
        expect("duel is paused", "queue pause duel");
        expect("paused", "queue list");
        expect("duel is deleted", "queue delete duel");
        operator.expectError(2, "M0404", "queue resume duel");
    }

    @Test
    void shouldMoveRangesUnderLoadAndExplainAMatch() throws IOException
    {
        final MusterProcess bots = operator.start("bots --match --game connect-four --players 20 --seconds 15");
        expect("new range", "match split connect-four --at 1500");
        expect("1500", "match ranges");
        expect("can be stopped", "match replace match-1 --by match-2");
        operator.run("drain match-1 --cancel");
        assertEquals(0, bots.awaitEnd(Operator.COMMAND_S).exitStatus(), bots::text);
        final String explain = operator.run("match status").replaceFirst("(?s).*muster (match explain \\d+).*", "$1");
        final String explanation = operator.run(explain);
        final Matcher rule = Pattern.compile("SimilarRating: rating differs by ([0-9.]+), allowed at most ([0-9.]+)")
            .matcher(explanation);
        assertTrue(rule.find() && Double.parseDouble(rule.group(1)) <= Double.parseDouble(rule.group(2)), explanation);
        expect("the master placed it", explain + " --capture data");
        expectEachTicketInBothReruns();
        assertTrue(Files.readString(operator.folder().resolve("rerun.html")).contains("<svg"));
        assertTrue(Files.size(operator.data().resolve("ratings/match-1.txt")) > 0);
    }

    private void expectEachTicketInBothReruns() throws IOException
    {
        final String out = operator.run("match rerun data --rules duel.json --report rerun.html --json rerun.json");
        final JsonNode runs = new ObjectMapper().readTree(operator.folder().resolve("rerun.json").toFile());
        for (final JsonNode run : List.of(runs.path("captured rules"), runs.path("duel.json")))
        {
            final int tickets = 2 * run.path("matches").asInt() + run.path("timedOut").asInt() +
                run.path("cancelled").asInt();
            assertTrue(run.path("matches").asInt() > 0 && out.startsWith(tickets + " tickets of " + GAME), out);
        }
        assertTrue(out.contains("duel.json"), out);
        // The bots send no skill, so all have its default.
        assertEquals(1, runs.at("/duel.json/quality").asDouble(), 0.001);
    }

    private void expect(final String text, final String command)
    {
        final String out = operator.run(command);
        assertTrue(out.contains(text), command + ": " + out);
    }
}
