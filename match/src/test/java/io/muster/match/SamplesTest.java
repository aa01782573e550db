package io.muster.match;

import io.muster.match.expression.Values;
import io.muster.match.language.QueueDefinition;
import io.muster.match.offline.OfflineRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The published rule sets must give the results that their documentation implies. */
class SamplesTest
{
    private static final String REFUSAL = ".* is missing|a ticket has at most .*";
    /** Each ticket waits to the end, so the reason is a rule that never relaxes enough, or a lack of players. */
    private static final String OBSTACLE = "too few players: \\d+ of \\d+|\\d+ players wait, but .*|" +
        "((one rule prevents|several rules prevent) .*(\n  \\S+: .*; no expansion goes that far)+\n?)+";

    static Stream<String> cases() throws IOException
    {
        return Files.readAllLines(MatchFixture.SAMPLES.resolveSibling("cases.txt")).stream().skip(1);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void shouldMatchAsDocumented(final String line)
    {
        final String[] parts = line.split(" \\| ");
        final OfflineRun run = MatchFixture.run(MatchFixture.sample(parts[0]), parts[2]);
        final String matches = run.matches.stream().map((match) -> Values.format(match.timeMs() / 1e3) + " " +
            match.teams().values().stream().map((team) -> "" + team.size()).collect(Collectors.joining("v")))
            .collect(Collectors.joining(" "));
        final List<String> left = run.unmatched.stream().filter((it) -> it.outcome().equals("timed out"))
            .map(OfflineRun.UnmatchedTicket::ticket).toList();
        final int refused = run.unmatched.size() - left.size();
        final String without = left.isEmpty() ? "" :
            " without " + (left.size() > 2 ? left.size() : String.join(" ", left));
        assertEquals(parts[1],
            (matches.isEmpty() ? "never" : matches + without) + (refused == 0 ? "" : " refused " + refused), line);
        run.unmatched.stream().limit(3).forEach((it) -> assertTrue(String.join("\n", it.explanation())
            .matches(it.outcome().equals("refused") ? REFUSAL : OBSTACLE), () -> line + ": " + it));
    }

    @ParameterizedTest
    @CsvSource({"free-for-all, expansions[0].steps: duplicate key",
        "multi_map_game.with-comments, comments are not JSON", "compound, 41 to 200"})
    void shouldNoteWhatIsDoubtful(final String name, final String note)
    {
        assertTrue(MatchFixture.sample("flexmatch/" + name).notes.toString().contains(note));
    }

    @Test
    void shouldFilterAnOpenMatchTicketByExactValues() throws IOException
    {
        final String ticket = Files.readString(MatchFixture.SAMPLES.resolve("open-match/example_ticket.json"));
        final String profile = "{'pools':[{'name':'p','stringEqualsFilters':[{'stringArg':'class','value':'dps'}]," +
            "'tagPresentFilters':[{'tag':'1716274574658687844'}]}]}";
        for (final String value : List.of("dps", "DPS"))
        {
            assertEquals(value.equals("dps") ? 1 : 0, MatchFixture.run(new QueueDefinition(
                MatchFixture.json(profile.replace("dps", value))), "[" + ticket + "," + ticket + "]").matches.size());
        }
    }

    @Test
    void shouldDrawThePlayersOfTheSimulator() throws IOException
    {
        assertEquals(1, MatchFixture.run(MatchFixture.sample("flexmatch/RadiantDire-Classic-1"),
            Files.readString(MatchFixture.SAMPLES.resolve("simulator/config.json"))).matches.size());
    }
}
