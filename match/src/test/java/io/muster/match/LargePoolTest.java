package io.muster.match;

import io.muster.match.language.QueueDefinition;
import io.muster.match.offline.OfflineRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static io.muster.match.MatchFixture.expect;
import static io.muster.match.MatchFixture.run;
import static io.muster.match.MatchFixture.teams;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The order of partners and the number of searches in pools of more than 64 tickets. */
class LargePoolTest
{
    private static final String NEAR = "{'name':'r','type':'batchDistance','batchAttribute':'n','maxDistance':100}";
    private static final String TANK = "{'name':'Tank','type':'collection','operation':'contains'," +
        "'measurements':'EACH(s)','referenceValue':'tank','minCount':1,'maxCount':1}";
    private static final String WIDER =
        ",'expansions':[{'target':'rules[r].maxDistance','steps':[{'waitTimeSeconds':5,'value':200}]}]";

    @ParameterizedTest
    @CsvSource({"distanceSort, ascending, 8", "distanceSort, descending, 999", "absoluteSort, ascending, 1",
        "absoluteSort, descending, 999"})
    void shouldSortAllTicketsOfThePool(final String type, final String direction, final int level)
    {
        final OfflineRun run = run(teams(1, 1, sort(type, direction), ""), "[{'id':'ola','attributes':{'n':7}}," +
            "{'count':300,'attributes':{'n':900}},{'id':'pia','attributes':{'n':" + level + "}}]");
        assertEquals("[[ola], [pia]]", run.matches.get(0).teams().values().toString());
    }

    private static String sort(final String type, final String direction)
    {
        return "{'name':'o','type':'" + type + "','sortDirection':'" + direction + "','sortAttribute':'n'}";
    }

    @Test
    void shouldSortThePlayersOfEachRole()
    {
        final OfflineRun run = run(teams(2, 2, TANK + "," + sort("absoluteSort", "descending"), ""),
            "[{'id':'ola'},{'count':300},{'count':300,'id':'low','attributes':{'s':'tank'}}," +
            "{'id':'best','count':2,'attributes':{'s':'tank','n':5}},{'id':'pia','attributes':{'n':3}}]");
        assertEquals(List.of("best1", "best2", "ola", "pia"),
            run.matches.get(0).teams().values().stream().flatMap(List::stream).sorted().toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"newest", "oldest"})
    void shouldSearchOnceAtEachStageWhileNothingChanges(final String selection)
    {
        final OfflineRun run = run(teams(5, 5, NEAR + "," + TANK,
            WIDER + ",'algorithm':{'expansionAgeSelection':'" + selection + "'}"), "[{'count':200}]");
        assertEquals(200, run.unmatched.size());
        assertSearchesAtMost(2 * 200 + 20, run);
    }

    @Test
    void shouldNotRepeatOldSearchesForANewTicketThatMatchesNobody()
    {
        final OfflineRun run = run(teams(5, 5, NEAR + "," + TANK, WIDER), IntStream.range(0, 200)
            .mapToObj((i) -> "{'at':" + i / 10.0 + "}").collect(Collectors.joining(",", "[", "]")));
        assertEquals(200, run.unmatched.size());
        assertSearchesAtMost(2 * 200 + 20, run);
    }

    @Test
    void shouldGiveLateTanksToTheOldestOfASurplusRole()
    {
        final OfflineRun run = run(teams(2, 2, NEAR + "," + TANK, WIDER), "[{'id':'old','count':2}," +
            "{'at':1,'count':300},{'at':9,'count':2,'attributes':{'s':'tank','n':50}}]");
        assertEquals(9_000, run.matches.get(0).timeMs());
        expect("old1", run.matches);
        expect("old2", run.matches);
    }

    @Test
    void shouldFindRolesAtBothEndsOfTheAllowedSpread()
    {
        for (int low = -100; low <= 0; low += 25)
        {
            final OfflineRun run = run(teams(2, 2, NEAR + "," + TANK, ""), "[{'count':70,'cancelAt':1}," +
                "{'attributes':{'s':'tank','n':" + low + "}},{'attributes':{'s':'tank','n':" + (low + 100) + "}}]");
            expect("t11", run.matches);
        }
    }

    @Test
    void shouldMatchTheScarceRoleOfAStreamWithAFewSearchesForEachTicket()
    {
        final Random random = new Random(1);
        final QueueDefinition rules = teams(5, 5, NEAR + "," + TANK, WIDER);
        final OfflineRun run = run(rules, IntStream.range(0, 1_000).mapToObj((i) -> "{'at':" + i / 50.0 +
            ",'attributes':{'n':" + random.nextInt(1_000) + (i % 10 == 0 ? ",'s':'tank'}}" : "}}"))
            .collect(Collectors.joining(",", "[", "]")));
        assertTrue(run.matches.size() >= 47, run.summary()::toString);
        assertSearchesAtMost(3 * 1_000, run);
    }

    private static void assertSearchesAtMost(final int searchesMax, final OfflineRun run)
    {
        assertTrue(run.summary().get("searches").asLong() <= searchesMax, run.summary()::toString);
    }
}
