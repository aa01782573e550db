package io.muster.match;

import io.muster.codecs.match.PlayerAttributes;
import io.muster.match.language.QueueDefinition;
import io.muster.match.offline.OfflineRun;
import io.muster.match.ticket.AttributeUsage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.muster.match.MatchFixture.expect;
import static io.muster.match.MatchFixture.json;
import static io.muster.match.MatchFixture.run;
import static io.muster.match.MatchFixture.teams;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Each rule gives the result that FlexMatch documents, or a note. None is ignored silently. */
class RuleMeaningTest
{
    private static final String LOW_AND_EVEN = "{'name':'low','type':'latency','maxLatency':70}," +
        "{'name':'even','type':'latency','maxDistance':15,'distanceReference':'min'}";
    private static final String APART = "{'latencies':{'oslo':12,'lima':240}},{'latencies':{'oslo':65,'lima':244}}";

    private static QueueDefinition rule(final int size, final String rule)
    {
        return teams(size, size, "{'name':'r','type':" + rule + "}", "");
    }

    /** Returns a solo ticket for each word. Its letters are the list l, and the word is the string s. */
    private static String players(final String words)
    {
        return Stream.of(words.split(" ")).map((word) -> "{'cancelAt':1,'attributes':{'s':'" + word + "','l':['" +
            String.join("','", word.split("")) + "']}}").collect(Collectors.joining(",", "[", "]"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {"and(low,even); 0", "or(low,even); 1", "and(low,not(even)); 0"})
    void shouldRequireOneRegionForTheLatencyRulesOfAStatement(final String statement, final int matches)
    {
        final String rules = LOW_AND_EVEN + ",{'name':'c','type':'compound','statement':'" + statement + "'}";
        assertEquals(matches, run(teams(1, 1, rules, ""), "[" + APART + "]").matches.size());
    }

    @Test
    void shouldNotMatchIfLatencyRulesHoldOnlyInDifferentRegions()
    {
        final OfflineRun run = run(teams(1, 1, LOW_AND_EVEN, ""), "[" + APART + "]");
        assertEquals(List.of(), run.matches);
        expect("low and even in one region: the latency rules hold only in different regions", run.unmatched);
    }

    @Test
    void shouldSelectTheRegionThatSatisfiesAllLatencyRules()
    {
        expect(" in rome;", run(teams(1, 1, LOW_AND_EVEN, ""),
            "[{'latencies':{'oslo':5,'rome':60}},{'latencies':{'oslo':40,'rome':65}}]").matches);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "'teams[t_1].players[playerId]','teams[t_2].players[playerId]'|t2|0",
        "'teams[t_1].players[playerId]','teams[t_2].players[playerId]'|t3|1", "'x','teams[*].players[playerId]'|x|0",
        "'x','teams[*].players[playerId]'|t2|0", "'x','teams[t_1].players.attributes[l]','EACH(l)'|y|0"})
    void shouldEvaluateEachExpressionOfAListedReference(final String list, final String avoided, final int matches)
    {
        assertEquals(matches, run(rule(1, "'collection','operation':'reference_intersection_count','maxCount':0," +
            "'measurements':'ALL(l)','referenceValue':[" + list + "]"),
            "[{'attributes':{'l':['" + avoided + "']}},{}]").matches.size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"count(EACH(l))|>=|2|ab ab ab a|0",
        "count(EACH(l))|>=|2|ab ab ab cd|1", "count(ALL(l))|>=|2|a b c d|0", "count(flatten(ALL(l)))|=|5|ab b c d|1",
        "count(teams[t_1].players.attributes[l])|>=|2|a b c d|0", "sum(count(EACH(l)))|=|3|ab ab c d|1",
        "count(flatten(teams[t_1].players.attributes[l]))|=|4|ab cd e f|1", "min(count(ALL(l)))|=|3|abc abc abc ab|0",
        "count(set_intersection(EACH(s)))|=|0|a a b b|1", "count(set_intersection(EACH(s)))|=|0|a a a b|0",
        "count(set_intersection(EACH(s)))|=|2|a a b b|1", "count(set_intersection(ALL(s)))|=|1|a a a b|0",
        "count(set_intersection(set_intersection(EACH(l))))|=|1|ab ac ab ac|1", "count(ALL(s))|=|[4]|a b c d|1",
        "count(EACH(l))|!=|[1,'max(count(teams[*].players))']|abc abc abc ab|0"})
    void shouldApplyAFunctionToEachInnermostList(final String measurement, final String operation,
        final String reference, final String words, final int matches)
    {
        assertEquals(matches, run(rule(2, "'comparison','measurements':'" + measurement + "','operation':'" +
            operation + "','referenceValue':" + reference), players(words)).matches.size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"'intersection','maxCount':0|EACH(s)|a a b b|1",
        "'intersection','maxCount':0|EACH(s)|a a a b|0", "'intersection'|set_intersection(ALL(l))|a b c d|0",
        "'intersection','minCount':2|set_intersection(ALL(l))|ab ab abc abd|1",
        "'reference_intersection_count','referenceValue':['a','b']|set_intersection(ALL(l))|a b c d|0",
        "'reference_intersection_count','referenceValue':['a']|set_intersection(ALL(l))|ac ac ac ac|1",
        "'intersection'|flatten(teams[t_1].players.attributes[l])|ab bc d e|1"})
    void shouldCountTheStringsOfTeamsAndOfIntersections(final String operation, final String measurement,
        final String words, final int matches)
    {
        assertEquals(matches, run(rule(2, "'collection','operation':" + operation + ",'measurements':'" + measurement +
            "'"), players(words)).matches.size());
    }

    @Test
    void shouldAverageATeamThatAnExpansionEnlarges()
    {
        final QueueDefinition queue = teams(1, 1, "{'name':'r','type':'comparison','measurements':'avg(EACH(n))'," +
            "'operation':'=','referenceValue':5}", ",'expansions':[{'target':'teams[t].maxPlayers','steps':" +
            "[{'waitTimeSeconds':1,'value':2}]}]");
        assertEquals(1, run(queue, "[{'count':2},{'id':'b','count':2,'attributes':{'n':10}}]").matches.size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "1|'comparison','measurements':'EACH(s)','operation':'='|r can never fail: it is tested within each team",
        "1|'comparison','measurements':'EACH(n)','operation':'!='|r can never fail",
        "2|'comparison','measurements':'EACH(s)','operation':'='|compared within each team",
        "2|'comparison','measurements':'avg(ALL(n))','operation':'='|r can never fail: it has only one value",
        "2|'comparison','measurements':['ALL(n)','count(ALL(l))'],'operation':'='|different attributes",
        "2|'comparison','measurements':'count(ALL(l))','operation':'>=','referenceValue':0|never negative",
        "2|'comparison','measurements':'ALL(s)','operation':'=','referenceValue':['a','b']|against all of them",
        "2|'comparison','measurements':'ALL(s)','operation':'!=','referenceValue':'Teams[t].players'|plain text",
        "2|'comparison','measurements':'ALL(s)','operation':'!=','referenceValue':['a','ALL(x)']|" +
            "no valid expression: the attribute x is not declared",
        "2|'comparison','measurements':'ALL(s)','operation':'=','partyAggregation':'max'|partyAggregation: not used",
        "1|'comparison','measurements':'stddev(EACH(n))','operation':'<','referenceValue':3|always 0",
        "1|'distance','measurements':'teams[t_1].players.attributes[n]','maxDistance':1," +
            "'referenceValue':'avg(teams[t_1].players.attributes[n])'|are the same value",
        "2|'distance','measurements':'EACH(n)','referenceValue':'avg(EACH(n))','maxDistance':1|has several values",
        "2|'distance','measurements':'ALL(n)','referenceValue':1,'minDistance':0|every distance is allowed",
        "2|'collection','measurements':'ALL(l)','operation':'intersection','minCount':0|every possible count",
        "2|'collection','measurements':'EACH(l)','operation':'contains','referenceValue':'a','maxCount':2|never fail",
        "1|'collection','measurements':'EACH(l)','operation':'intersection'|intersected only with itself",
        "2|'collection','measurements':['EACH(l)','ALL(l)'],'operation':'intersection'|intersected within each team",
        "2|'collection','measurements':'ALL(l)','operation':'contains','referenceValue':['a','b']|has any of them",
        "1|'comparison','measurements':'count(set_intersection(EACH(l)))','operation':'>','referenceValue':0|" +
            "each team's only player",
        "2|'latency','maxLatency':9,'distanceReference':'avg'|not used without maxDistance",
        "2|'batchDistance','batchAttribute':'s','partyAggregation':'min'|partyAggregation: not used",
        "1|'similarParties'|r can never fail",
        "2|'noRematch'},{'name':'c','type':'compound','statement':'or(r,not(r))'|c can never fail"})
    void shouldNoteARuleThatDoesNotTestWhatItSeemsTo(final int size, final String rule, final String note)
    {
        expect(note, rule(size, rule).notes);
    }

    @Test
    void shouldNoteThatTwoOfThreeTeamsMayShareAClan()
    {
        expect("only if all 3 teams have it", new QueueDefinition(json("{'ruleLanguageVersion':'1.0','teams':[{" +
            "'name':'t','quantity':3,'minPlayers':2,'maxPlayers':2}],'playerAttributes':[{'name':'s','type':" +
            "'string'}],'rules':[{'name':'r','type':'comparison','operation':'=','referenceValue':0,'measurements':" +
            "'count(set_intersection(teams[*].players.attributes[s]))'}]}")).notes);
    }

    @Test
    void shouldApplyNoRematchToPlayersThatQueueAgain()
    {
        final OfflineRun run = run(rule(1, "'noRematch'"),
            "[{'id':'a'},{'id':'b'},{'id':'a','at':9},{'id':'b','at':9},{'id':'c','at':12}]");
        assertEquals(List.of(0L, 12_000L), run.matches.stream().map(OfflineRun.MadeMatch::timeMs).toList());
    }

    @Test
    void shouldNameABlockListThatCannotBlockAUser()
    {
        final AttributeUsage usage = new AttributeUsage(List.of());
        assertEquals(0, usage.count(new PlayerAttributes().block("7").encode()));
        assertEquals(List.of(), usage.notesForUsers());
        assertEquals(1, usage.count(new PlayerAttributes().block("7").block("Bo").encode()));
        expect("1 of 2 players blocked a text that is no user id", usage.notesForUsers());
        assertEquals(List.of(), usage.notes());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"'s'|5|strings are equal or not",
        "'n','maxDistance':1|0|replaces the value 1"})
    void shouldNoteAStepThatIsLostOrHidesAValue(final String attribute, final int seconds, final String note)
    {
        expect(note, teams(1, 1, "{'name':'r','type':'batchDistance','batchAttribute':" + attribute + "}",
            ",'expansions':[{'target':'rules[r].maxDistance','steps':[{'waitTimeSeconds':" + seconds +
            ",'value':9}]}]").notes);
    }

    @ParameterizedTest
    @CsvSource({"aliens_vs_cowboys", "players_vs_monster_5_vs_1", "multi_map_game", "RadiantDire-Classic-1",
        "same_mode_map_different_character", "GomokuRuleSet", "StrictScoreRuleSet"})
    void shouldHaveNoNoteAboutTheRulesOfASoundRuleSet(final String name)
    {
        assertEquals(List.of(),
            MatchFixture.sample("flexmatch/" + name).notes.stream().filter((it) -> it.contains("rules[")).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "{'pools':[{'name':'p'}],'properties':{'pools':[{'name':'q'}]}}|pools: not used beside properties",
        "'LinearExpansion':{'SecondsBetweenExpansions':1,'Limit':5}|neither Delta nor overrides",
        "'LinearExpansion':{'SecondsBetweenExpansions':1,'Delta':1,'Limit':5}," +
            "'CustomExpansion':{'SecondsBetweenExpansions':1}|one expansion"})
    void shouldNoteThePartsOfOtherLanguagesThatAreNotUsed(final String part, final String note)
    {
        expect(note, new QueueDefinition(json(part.startsWith("{") ? part : "{'MinMatchSize':2,'MaxMatchSize':2," +
            "'RegionSelectionRule':{'Name':'r','MaxLatency':1," + part + "}}")).notes);
    }

    @Test
    void shouldNameAMisspeltAttributeAndTheDefaultThatReplacesIt()
    {
        final QueueDefinition queue = rule(1, "'batchDistance','batchAttribute':'n','maxDistance':3");
        final AttributeUsage usage = new AttributeUsage(queue.rules.attributesRead);

        assertEquals(3, usage.count(new PlayerAttributes().number("N", 1).string("s", "a").latency("eu", 9).encode()));
        assertEquals(0, usage.count(new PlayerAttributes().number("n", 1).block("7").encode()));

        assertEquals(List.of("no rule reads the attribute N, which 1 of 2 players sent; did you mean n?",
            "no rule reads the attribute s, which 1 of 2 players sent",
            "no rule reads the latency by region, which 1 of 2 players sent",
            "1 of 2 players lacked the attribute n, so they got its default"), usage.notes());
        expect("n differs by 0, allowed at most 3 (all players have the default value)",
            run(queue, "[{'attributes':{'N':1}},{'attributes':{'N':70}}]").matches);
    }

    @Test
    void shouldNameTheMisspeltFormOfARequiredAttribute()
    {
        expect("the attribute character is missing; the ticket has charakter", run(MatchFixture.sample(
            "flexmatch/same_mode_map_different_character"), "{'attributes':{'charakter':1}}").unmatched);
    }
}
