package io.muster.match;

import io.muster.codecs.TicketAttributesEncoder;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.match.language.QueueDefinition;
import io.muster.match.offline.OfflineRun;
import io.muster.node.error.CodedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.stream.IntStream;

import static io.muster.match.MatchFixture.expect;
import static io.muster.match.MatchFixture.json;
import static io.muster.match.MatchFixture.run;
import static io.muster.match.MatchFixture.sample;
import static io.muster.match.MatchFixture.teams;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** The parts of the FlexMatch language that no sample uses. */
class RuleLanguageTest
{
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "1|'distance','measurements':'ALL(n)','referenceValue':5,'maxDistance':1",
        "0|'distance','measurements':'ALL(n)','referenceValue':5,'maxDistance':1,'partyAggregation':'none'",
        "1|'comparison','measurements':'ALL(n)','referenceValue':4,'operation':'>'",
        "0|'comparison','measurements':'ALL(n)','referenceValue':4,'operation':'>','partyAggregation':'min'",
        "1|'comparison','measurements':'ALL(n)','operation':'!='",
        "1|'collection','measurements':'ALL(l)','operation':'intersection'",
        "0|'collection','measurements':'ALL(l)','operation':'intersection','partyAggregation':'intersection'",
        "1|'collection','measurements':'ALL(l)','operation':'contains','referenceValue':'b','maxCount':1"})
    void shouldAggregatePartiesAsFlexMatchDocuments(final int matches, final String rule)
    {
        assertEquals(matches, run(teams(1, 2, "{'name':'r','type':" + rule + "}", ""),
            "[{'players':[{'attributes':{'n':0,'l':['a']}},{'attributes':{'n':10,'l':['b']}}]}," +
            "{'attributes':{'n':5,'l':['a']}}]").matches.size());
    }

    @ParameterizedTest
    @CsvSource({"b, 1", "a, 0"})
    void shouldCompareWithTheStringsThatAllListsShare(final String wanted, final int matches)
    {
        final String rule = "{'name':'r','type':'collection','operation':'reference_intersection_count'," +
            "'measurements':'ALL(s)','referenceValue':'set_intersection(ALL(l))','minCount':1}";
        assertEquals(matches, run(teams(1, 1, rule, ""), "[{'attributes':{'s':'b','l':['a','b']}}," +
            "{'attributes':{'s':'" + wanted + "','l':['b','c']}}]").matches.size());
    }

    @ParameterizedTest
    @CsvSource({"min, 40, 1", "min, 41, 0", "avg, 60, 1", "avg, 61, 0"})
    void shouldMeasureLatenciesFromTheirReference(final String reference, final int latencyMs, final int matches)
    {
        final String rule = "{'name':'r','type':'latency','maxDistance':20,'distanceReference':'" + reference + "'}";
        assertEquals(matches, run(teams(1, 1, rule, ""),
            "[{'latencies':{'eu':20}},{'latencies':{'eu':" + latencyMs + "}}]").matches.size());
    }

    @ParameterizedTest
    @CsvSource({"10, 9", "90, 0"})
    void shouldNameTheRegionOfALatencyRuleInACompound(final int latencyMs, final int n)
    {
        final String rules = "{'name':'a','type':'latency','maxLatency':50}," +
            "{'name':'b','type':'batchDistance','batchAttribute':'n','maxDistance':1}," +
            "{'name':'c','type':'compound','statement':'or(a,b)'}";
        expect(" in eu;", run(teams(1, 1, rules, ""), "[{'latencies':{'us':200,'eu':10}},{'attributes':{'n':" + n +
            "},'latencies':{'us':200,'eu':" + latencyMs + "}}]").matches);
    }

    @Test
    void shouldFillSeveralKindsOfTeamInALargeMatch()
    {
        final OfflineRun run = run(new QueueDefinition(json("{'ruleLanguageVersion':'1.0'," +
            "'playerAttributes':[{'name':'n','type':'number','default':1}]," +
            "'algorithm':{'strategy':'balanced','balancedAttribute':'n'}," +
            "'teams':[{'name':'monster','minPlayers':5,'maxPlayers':5}," +
            "{'name':'hunter','minPlayers':12,'maxPlayers':15,'quantity':10}]}")), "[{'count':135}]");
        final List<Integer> sizes = run.matches.get(0).teams().values().stream().map(List::size).toList();
        assertEquals(List.of(5, 13, 13, 13, 13, 13, 13, 13, 13, 13, 13), sizes);
    }

    @ParameterizedTest
    @CsvSource({"playfab/SkillBasedFreeForAllQueue, 0.4", "playfab/Standard4v4TeamsQueue, 0.4",
        "flexmatch/GomokuRuleSet, 400", "flexmatch/StrictScoreRuleSet, 400"})
    void shouldScaleSmallKeysByTheirLimit(final String name, final double keyScale)
    {
        assertEquals(keyScale, sample(name).rules.algorithm.keyScale());
    }

    @Test
    void shouldNameTheSeatsThatAGameLacks()
    {
        assertNull(teams(1, 2, "", "").problemOfSeats(2, 4));
        expect("at most 2 seats, but a match of this queue can need 16",
            sample("flexmatch/aliens_vs_cowboys").problemOfSeats(2, 2));
        expect("can have only 4", sample("flexmatch/players_vs_monster_5_vs_1").problemOfSeats(6, 6));
    }

    @Test
    void shouldNameTheListThatMakesAttributesTooLong()
    {
        final List<String> ids = IntStream.range(1_000_000, 1_000_100).mapToObj((id) -> "'" + id + "'").toList();
        expect("at most 896 bytes, not 1719; the block list takes 1707 for 100 values",
            assertThrows(CodedException.class, () -> run(teams(1, 1, "", ""), "{'blocked':" + ids + "}")));
    }

    @Test
    void shouldAcceptAttributesUpToTheLastByte()
    {
        final int free = PlayerAttributes.BYTES_MAX - new PlayerAttributes().string("s", "").encode().capacity() +
            TicketAttributesEncoder.joinDataHeaderLength(); // Attributes may take the place of absent join data.
        assertEquals(PlayerAttributes.BYTES_MAX,
            new PlayerAttributes().string("s", "x".repeat(free)).encode().capacity());
        assertThrows(IllegalArgumentException.class,
            () -> new PlayerAttributes().string("s", "x".repeat(free + 1)).encode());
    }
}
