package io.muster.match;

import io.muster.codecs.ValueKind;
import io.muster.codecs.match.AttributeValues;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.match.json.JsonDocument;
import io.muster.match.json.Notes;
import io.muster.match.language.QueueDefinition;
import io.muster.match.offline.OfflineRun;
import io.muster.match.offline.RecordedTicket;
import io.muster.match.offline.TicketFile;
import io.muster.match.rule.RuleSet;
import io.muster.node.error.CodedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static io.muster.match.MatchFixture.expect;
import static io.muster.match.MatchFixture.json;
import static io.muster.match.MatchFixture.run;
import static io.muster.match.MatchFixture.teams;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Rule sets and tickets in the forms in which the APIs of other services return them, and at their limits. */
class PayloadsTest
{
    private static final String RULES = "{'ruleLanguageVersion':'1.0','teams':[{'name':'t','minPlayers':2," +
        "'maxPlayers':7}]}";
    private static final String QUEUE = "{'Name':'pond','MinMatchSize':2,'MaxMatchSize':7}";
    private static final String FLEX_MATCH = "{'TicketId':'t','ConfigurationName':'pond','Status':'QUEUED'," +
        "'Players':[{'PlayerId':'ola','PlayerAttributes':{'n':{'N':21}},'Team':'','LatencyInMs':{'eu':9}}]}";
    private static final String PLAY_FAB = "{'Entity':{'Id':'ola','Type':'title_player_account'},'Attributes':" +
        "{'DataObject':{'n':21,'Pings':[{'region':'eu','latency':9}]}}}";
    private static final long HEAP_BYTES = 128 << 20;
    private static final RuleSet PLAIN = teams(1, 1, "", "").rules;

    private final Notes notes = new Notes();

    @TempDir
    private Path directory;

    private static String quoted(final String text)
    {
        return "'" + text.replace("'", "\\'") + "'";
    }

    private List<RecordedTicket> read(final String text) throws IOException
    {
        final Path file = Files.writeString(directory.resolve("tickets.json"), "\uFEFF" + text.replace('\'', '"'));
        return TicketFile.read(file, PLAIN, HEAP_BYTES, notes, (done) -> {});
    }

    private static String attributesOf(final RecordedTicket ticket)
    {
        return AttributeValues.decode(ticket.players().get(0).attributes()).stream()
            .map((it) -> it.name() + it.values()).sorted().collect(Collectors.joining(" "));
    }

    private static String timesOf(final List<RecordedTicket> tickets)
    {
        return tickets.stream().map((it) -> it.name() + "@" + it.createdMs() +
            (it.cancelledMs() == RecordedTicket.NEVER ? "" : "-" + it.cancelledMs())).collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'RuleSets':[{'RuleSetName':'a','RuleSetBody':BODY,'CreationTime':1.7e9}]}",
        "{'RuleSet':{'RuleSetName':'a','RuleSetArn':'arn','RuleSetBody':BODY},'ResponseMetadata':{}}",
        "{'Name':'a','RuleSetBody':BODY,'Tags':[]}", "{'rule_sets':[{'rule_set_body':BODY}]}", "BODY", "[BODY]",
        "{'ruleSet':{'ruleSetName':'a','ruleSetBody':BODY}}", "{'game':'g','ruleSet':BODY}",
        "{'Resources':{'Q':{'Properties':{}},'R':{'Type':'t','Properties':{'Name':'a','RuleSetBody':BODY}}}}",
        "{'code':200,'status':'OK','data':{'MatchmakingQueue':QUEUE}}", "{'data':{'MatchmakingQueues':[QUEUE]}}",
        "{'matchmakingQueue':{'name':'a','minMatchSize':2,'maxMatchSize':7,'differenceRules':[]},'customTags':null}"})
    void shouldFindTheRuleSetInAReply(final String form)
    {
        final QueueDefinition queue =
            new QueueDefinition(json(form.replace("BODY", quoted(RULES)).replace("QUEUE", QUEUE)));
        assertEquals(7, new QueueDefinition(new JsonDocument("stored", queue.bytes())).rules.playersMax());
        assertEquals("1.0", queue.json.at("/ruleSet/ruleLanguageVersion").asText());
        assertEquals(List.of(), queue.notes);
    }

    @Test
    void shouldSelectOneOfSeveralRuleSetsByItsName()
    {
        final String reply = "{'MatchmakingQueues':[" + QUEUE + "," + QUEUE.replace("pond", "sea").replace('7', '9') +
            "]}";
        assertEquals(9, new QueueDefinition(json(reply), "sea").rules.playersMax());
        expect("M0911 the file has 2 rule sets; add #NAME to its path to select one of: pond, sea",
            assertThrows(CodedException.class, () -> new QueueDefinition(json(reply))));
        expect("has 2 objects without names",
            assertThrows(CodedException.class, () -> new QueueDefinition(json("[{'id':'a'},{'id':'b'}]"))));
    }

    @Test
    void shouldGiveThePlaceOfAnErrorInAnEmbeddedRuleSet()
    {
        expect("test:1:16: RuleSetBody:1:37: team: unknown property; did you mean teams?", assertThrows(
            CodedException.class, () -> new QueueDefinition(json("{'RuleSetBody':" +
            quoted(RULES.replace("teams", "team")) + "}"))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"FLEX", "{'TicketList':[FLEX],'ResponseMetadata':{}}", "{'MatchmakingTicket':FLEX}",
        "'tickets':[FLEX]", "[{'ticketList':[FLEX]}]",
        "{'Records':[{'EventSource':'aws:sns','Sns':{'Message':EVENT}}]}",
        "{'ticket_id':1,'players':[{'player_id':'ola','latency_in_ms':{'eu':9},'player_attributes':{'n':{'n':21}}}]}",
        "{'PlayerId':'ola','LatencyInMs':{'eu':9},'PlayerAttributes':{'n':{'N':21,'S':null,'SL':[],'SDM':{}}}}",
        "{'id':'ola','latencies':{'eu':9},'attributes':{'n':{'attributeType':'DOUBLE','valueAttribute':21}}}",
        "{'Creator':MEMBER,'MembersToMatchWith':[],'GiveUpAfterSeconds':9,'QueueName':'pond'}",
        "{'code':200,'data':{'TicketId':'t','Creator':{'Id':'ola'},'Members':[MEMBER],'Status':'WaitingForMatch'}}"})
    void shouldFindATicketInAReply(final String form) throws IOException
    {
        final List<RecordedTicket> tickets = read(form.replace("FLEX", FLEX_MATCH).replace("MEMBER", PLAY_FAB).replace(
            "EVENT", quoted("{'source':'aws.gamelift','detail':{'type':'t','tickets':[" + FLEX_MATCH + "]}}")));
        assertEquals(1, tickets.size());
        assertEquals("ola", tickets.get(0).players().get(0).playerId());
        assertEquals("[eu=9.0] n[=21.0]", attributesOf(tickets.get(0)));
        assertEquals(List.of(), notes.lines());
    }

    @Test
    void shouldReadEventsByLineWithTheirTimesAndEachTicketOnce() throws IOException
    {
        final String event = "{'detail':{'tickets':[{'ticketId':'ID','startTime':'2025-01-31T18:00:0ID.5Z'," +
            "'players':[{'playerId':'pID','team':'red'}]}]}}\n";
        assertEquals("2@0 7@5000",
            timesOf(read(event.replace("ID", "7") + event.replace("ID", "2") + event.replace("ID", "7"))));
        expect("tickets.json:1:", notes.lines());
        expect("team: not used; the rules assign the teams", notes.lines());
    }

    @Test
    void shouldReadTheDatesAndConstantsOfPowerShell() throws IOException
    {
        assertEquals("t@0-4000", timesOf(read("{'TicketId':'t','Status':{'Value':'CANCELLED'},'Players':[{}]," +
            "'StartTime':'/Date(1738346400000)/','EndTime':'/Date(1738346404000)/'}")));
    }

    @Test
    void shouldReadEachMemberOfAPlayFabMatchAsATicket() throws IOException
    {
        assertEquals("ola@0 pia@0", timesOf(read("{'code':200,'data':{'MatchId':'m','RegionPreferences':[]," +
            "'ServerDetails':{},'Members':[" + PLAY_FAB + "," + PLAY_FAB.replace("ola", "pia") + "]}}")));
    }

    @Test
    void shouldKeepAnAttributeThatIsNamedLikeAFieldOfOpenMatch() throws IOException
    {
        assertEquals("creation_time[=5.0] n[=1.0]",
            attributesOf(read("{'attributes':{'creation_time':5,'n':1}}").get(0)));
    }

    @Test
    void shouldCancelTheEarlierTicketOfAPlayerThatQueuesAgain() throws IOException
    {
        final List<RecordedTicket> tickets = read("[{'TicketId':'a','Players':[{'PlayerId':'ola'}]}," +
            "{'TicketId':'b','at':6,'Players':[{'PlayerId':'ola'}]},{'id':'pia','at':7}]");
        final OfflineRun run = new OfflineRun(teams(1, 1, "", ""), 0).run(tickets, (done) -> {});

        assertEquals("a@0-6000 b@6000 pia@7000", timesOf(tickets));
        expect("timeMs=7000, teams={t_1=[ola], t_2=[pia]}", run.matches);
        expect("ticket=a, outcome=cancelled", run.unmatched);
    }

    @Test
    void shouldReadANestedPlayFabAttributeByItsPath()
    {
        final QueueDefinition queue = new QueueDefinition(json("{'MinMatchSize':2,'MaxMatchSize':2,'DifferenceRules':" +
            "[{'Name':'d','Difference':1,'Attribute':{'Path':'$.skill.mu'}}]}"));
        final String ticket = "{'Creator':{'Attributes':{'EscapedDataObject':" + quoted("{'skill':{'mu':X}}") + "}}}";
        expect("players=[t1.1, t3.1]", run(queue, List.of(ticket.replace("X", "1"), ticket.replace("X", "9"),
            ticket.replace("X", "2")).toString()).matches);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "{'Players':[{'PlayerAtributes':{}}]}|did you mean PlayerAttributes?",
        "{'Players':[{'PlayerId':'a'},{'PlayerId':'a'}]}|the player a occurs twice",
        "{'PlayerAttributes':{'n':{'N':1,'S':'a'}}}|needs one of N, S", "{'StartTime':'monday'}|must be a date",
        "{'at':1,'At':2}|has both at and At", "[7]|a ticket is a JSON object", "[{},|M0401"})
    void shouldRefuseABadTicketWithItsPlace(final String text, final String reason)
    {
        final CodedException error = assertThrows(CodedException.class, () -> read(text));
        expect("tickets.json:1:", error);
        expect(reason, error);
    }

    @ParameterizedTest
    @CsvSource({"19, 0", "20, 1"})
    void shouldHonourABlockListOfTwentyUuids(final int other, final int matches)
    {
        final List<String> uuids = IntStream.range(0, 21).mapToObj((i) -> "'" + new UUID(-i, i) + "'").toList();
        final String rule = "{'name':'r','type':'collection','measurements':'ALL(l)','maxCount':0," +
            "'operation':'reference_intersection_count','referenceValue':'flatten(teams[*].players[playerId])'}";
        for (final String list : List.of("'blocked':LIST", "'attributes':{'l':LIST}"))
        {
            assertEquals(matches, run(teams(1, 1, rule, ""), "[{" + list.replace("LIST", "" + uuids.subList(0, 20)) +
                "},{'id':" + uuids.get(other) + "}]").matches.size());
        }
    }

    @Test
    void shouldRestoreEachSpellingOfAPackedListInItsOrder()
    {
        final List<String> texts = new ArrayList<>(List.of("ola", "ABCDEF00-0000-0000-0000-00000000000a"));
        for (int i = 0; i < 40; i++)
        {
            final String uuid = new UUID(-i, 0xABCDL << i).toString();
            final String cased = i / 10 % 2 == 0 ? uuid : uuid.toUpperCase(Locale.ROOT);
            texts.add(i < 20 ? cased : cased.replace("-", ""));
        }
        final AttributeValues list = AttributeValues.decode(new PlayerAttributes().strings("l", texts).encode()).get(0);
        assertEquals(ValueKind.STRING_LIST, list.kind());
        assertEquals(texts, list.values().stream().map(Map.Entry::getKey).toList());
    }

    @Test
    void shouldStreamMoreValuesThanADocumentHolds() throws IOException
    {
        final String tickets = "{'tickets':[" + ("{'blocked':[" + "'a',".repeat(500) + "],'at':'1'},").repeat(210) +
            "]}";
        assertEquals(210, read(tickets).size());
        expect("a number is given as a string (and in 209 more places)", notes.lines());
        expect("at most 100000 values", assertThrows(CodedException.class, () -> json(tickets)));
    }

    @Test
    void shouldRefuseMorePlayersThanTheHeapHolds() throws IOException
    {
        final Path file = Files.writeString(directory.resolve("many.json"), "{\"count\":1000000}");
        final CodedException error =
            assertThrows(CodedException.class, () -> TicketFile.read(file, PLAIN, 17 << 20, notes, (done) -> {}));
        expect("M0910", error);
        expect("a heap of 17 MiB holds at most", error);
    }

    @Test
    void shouldCountTheDefaultsOfEachPlayerTowardsTheHeap() throws IOException
    {
        final RuleSet rules = new QueueDefinition(json(RULES.replace("'teams'", "'playerAttributes':[{'name':'l'," +
            "'type':'string_list','default':[" + "'a',".repeat(1_000) + "]}],'teams'"))).rules;
        final Path file = Files.writeString(directory.resolve("some.json"), "{\"count\":200}");
        assertEquals(200, TicketFile.read(file, PLAIN, 17 << 20, notes, (done) -> {}).size());
        expect("M0910",
            assertThrows(CodedException.class, () -> TicketFile.read(file, rules, 17 << 20, notes, (done) -> {})));
    }

    @Test
    void shouldRefuseALongRuleSetBeforeItIsCompiled()
    {
        expect("at most 32000 bytes",
            assertThrows(CodedException.class, () -> new QueueDefinition(json("{'x':'" + "a".repeat(40_000) + "'}"))));
    }
}
