package io.muster.match;

import io.muster.match.json.JsonDocument;
import io.muster.match.language.QueueDefinition;
import io.muster.match.offline.OfflineRun;
import io.muster.node.error.CodedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;
import java.util.List;

import static io.muster.match.MatchFixture.expect;
import static io.muster.match.MatchFixture.json;
import static io.muster.match.MatchFixture.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The forms of PlayFab and Open Match that no sample uses. */
class ImportTest
{
    private static final String SKILL = "'Attribute':{'Path':'Skill','Source':'User'}";

    /** Returns a queue in the form of the API, with two teams of up to three players. */
    private static QueueDefinition playFab(final String rules)
    {
        return new QueueDefinition(json("{'MatchmakingQueue':{'MinMatchSize':2,'MaxMatchSize':6,'Teams':[" +
            "{'Name':'a','MinTeamSize':1,'MaxTeamSize':3},{'Name':'b','MinTeamSize':1,'MaxTeamSize':3}]," + rules +
            "}}"));
    }

    private static String secondsOf(final OfflineRun run)
    {
        return run.matches.isEmpty() ? "never" : "" + run.matches.get(0).timeMs() / 1_000;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"'AttributeNotSpecifiedBehavior':'MatchAny'|0.8|0",
        "'AttributeNotSpecifiedBehavior':'MatchAny'|0.9|never", "'DefaultAttributeValue':0.8|0.8|0",
        "'DefaultAttributeValue':0.8|0.5|never", "'DefaultAttributeValue':0.9|0.9|never"})
    void shouldLetEachRuleTreatAMissingAttributeInItsOwnWay(final String missing, final double skill, final String time)
    {
        final QueueDefinition queue = playFab("'DifferenceRules':[{'Name':'d','Difference':0.1," + SKILL + "," +
            missing + "}],'TeamDifferenceRules':[{'Name':'t','Difference':0.3,'DefaultAttributeValue':0.5," + SKILL +
            "}]");
        final String known = "{'attributes':{'Skill':" + skill + "}}";
        final QueueDefinition stored = new QueueDefinition(json(queue.json.toString()));
        assertEquals(time, secondsOf(run(stored, "[{}," + known + "]")));
        assertEquals("0", secondsOf(run(stored, "[" + known + "," + known + "]")));
    }

    @Test
    void shouldTakeAnEmptyObjectForAnAbsentPart()
    {
        final String rule = "'DifferenceRules':[{'Name':'d','Difference':1," + SKILL;
        final String profile = "{'pools':[{'name':'all'";

        assertEquals(playFab(rule + "}]").json, playFab("'RegionSelectionRule':{},'TeamSizeBalanceRule':{}," + rule +
            ",'LinearExpansion':{},'CustomExpansion':{'DifferenceOverrides':null},'DefaultAttributeValue':{}}]").json);
        for (final String same : List.of(profile + ",'filters':{}}],'properties':{},'rosters':{}}",
            profile + "}],'properties':'{}'}", "{'pools':{'all':{}}}"))
        {
            assertEquals(new QueueDefinition(json(profile + "}]}")).json, new QueueDefinition(json(same)).json);
        }
    }

    @Test
    void shouldKeepTheEmptyDefaultOfAMap()
    {
        final QueueDefinition queue = new QueueDefinition(json("{'ruleLanguageVersion':'1.0','expansions':{}," +
            "'playerAttributes':[{'name':'maps','type':'string_number_map','default':{}}],'rules':{}," +
            "'teams':[{'name':'a','minPlayers':2,'maxPlayers':2}]}"));

        assertTrue(queue.json.at("/ruleSet/playerAttributes/0/default").isObject());
    }

    @Test
    void shouldSelectARegionAndNoteItsPath()
    {
        final QueueDefinition queue = playFab("'RegionSelectionRule':{'Name':'r','Path':'Pings','MaxLatency':50," +
            "'CustomExpansion':{'SecondsBetweenExpansions':5,'MaxLatencyOverrides':[{'Value':50},{'Value':90}]}}");
        final OfflineRun run = run(queue, "[{'latencies':{'eu':80,'us':10}},{'latencies':{'eu':20,'us':99}}]");
        assertEquals("5", secondsOf(run));
        expect(" in eu;", run.matches);
        expect("RegionSelectionRule.Path: not used", queue.notes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "8|'TeamSizeBalanceRule':{'Name':'r','Difference':0,'LinearExpansion':{'Delta':1,'Limit':2," +
            "'SecondsBetweenExpansions':4}}",
        "7|'TeamTicketSizeSimilarityRule':{'Name':'r','SecondsUntilOptional':7}"})
    void shouldKeepAPartyFromASoloPlayerUntilATeamRuleRelaxes(final String time, final String rule)
    {
        assertEquals(time, secondsOf(run(playFab(rule), "[{'players':[{'count':3}]},{}]")));
        assertEquals("0", secondsOf(run(playFab(rule), "[{'count':2,'players':[{'count':3}]}]")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"'Limit':1000,|1000|is applied every 4 s",
        "|never|ends after 254 s"})
    void shouldNoteALinearExpansionWithTooManySteps(final String limit, final String time, final String note)
    {
        final QueueDefinition queue = playFab("'DifferenceRules':[{'Name':'d','Difference':0," + SKILL +
            ",'LinearExpansion':{" + (limit == null ? "" : limit) + "'Delta':1,'SecondsBetweenExpansions':1}}]");
        assertEquals(time, secondsOf(run(queue, "[{'attributes':{'Skill':0}},{'attributes':{'Skill':1000}}]")));
        expect(note, queue.notes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "{'pools':[{'name':'p','doubleRangeFilters':[{'doubleArg':'mmr','min':1,'max':3}]}]}|1 2 3",
        "{'pools':[{'name':'p','double_range_filters':[{'double_arg':'mmr','min':1,'max':3,'exclude':'MIN'}]}]}|2 3",
        "{'config':{},'profile':{'pools':[{'name':'p','double_range_filters':[{'double_arg':'mmr','max':1}]," +
            "'string_equals_filters':[{'string_arg':'mode','value':'m'}],'tag_present_filters':[{'tag':'t'}]}]}}|0 1",
        "{'pools':{'p':{'doubleRangeFilters':[{'doubleArg':'mmr','maximum':3,'bounds':'EXCLUDE_BOTH'}]}}}|1 2",
        "{'pools':[{'name':'p','doubleRangeFilters':[{'doubleArg':'mmr','min':3,'max':'Infinity'}]}]}|3 4",
        "{'pools':[{'name':'p','doubleRangeFilters':[{'doubleArg':'other','min':-1e308,'max':1e308}]}]}|\"\""})
    void shouldFilterByRangesInEverySpelling(final String profile, final String accepted)
    {
        final QueueDefinition queue = new QueueDefinition(json(profile));
        for (final String form : List.of(
            "{'ticket':{'search_fields':{'double_args':{'mmr':N},'string_args':{'mode':'m'},'tags':['t']}}}",
            "{'searchFields':{'doubleArgs':{'mmr':N},'stringArgs':{'mode':'m'},'tags':['t']},'extensions':{}}",
            "{'attributes':{'doubleArgs':{'mmr':N},'stringArgs':{'mode':'m'},'tags':['t']}}"))
        {
            assertEquals(accepted, String.join(" ", List.of("0", "1", "2", "3", "4").stream().filter((mmr) ->
                !run(queue, ("[" + form + "," + form + "]").replace("N", mmr)).matches.isEmpty()).toList()), form);
        }
    }

    @ParameterizedTest
    @CsvSource({"{, }", "'', ''"})
    void shouldReadAQueueAsWindowsSavesItOrWithoutOuterBraces(final String open, final String end)
    {
        final String text = "\uFEFF" + open + "'MatchmakingQueue':\r\n{'MinMatchSize':2,'MaxMatchSize':7}\r\n" + end;
        final QueueDefinition queue =
            new QueueDefinition(new JsonDocument("test", text.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
        assertEquals(7, queue.rules.playersMax());
        assertEquals(open.isEmpty() ? 1 : 0, queue.notes.size());
    }

    @Test
    void shouldRefuseNotANumberWithoutAdviceAboutTheParser()
    {
        assertEquals("M0401 test:1:2: not JSON: a value must follow, not NaN",
            assertThrows(CodedException.class, () -> json("[NaN]")).getMessage());
    }

    @Test
    void shouldRefuseAnUnknownFieldOfAnOpenMatchTicket()
    {
        expect("ticket.fields: unknown property", assertThrows(CodedException.class,
            () -> run(MatchFixture.sample("open-match/team_ctf"), "{'ticket':{'fields':{}}}")));
    }
}
