package io.muster.match;

import io.muster.codecs.match.PlayerAttributes;
import io.muster.match.language.QueueDefinition;
import io.muster.match.offline.OfflineRun;
import io.muster.match.offline.RecordedTicket;
import io.muster.match.pool.TicketPool;
import io.muster.match.rule.RuleSet;
import io.muster.match.ticket.Member;
import io.muster.node.error.CodedException;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static io.muster.match.MatchFixture.expect;
import static io.muster.match.MatchFixture.run;
import static io.muster.match.MatchFixture.teams;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** A number names the complaint of docs/games/matchmaking.md that a test answers. */
class MatchingTest
{
    private static final String NEAR = "{'name':'r','type':'batchDistance','batchAttribute':'n','maxDistance':10}";
    private static final String SHARED =
        "{'name':'r','type':'collection','measurements':'ALL(l)','operation':'intersection'}";

    private static String step(final String property, final int value)
    {
        return ",'expansions':[{'target':'rules[r]." + property + "','steps':[{'waitTimeSeconds':5,'value':" + value +
            "}]}]";
    }

    private static String solo(final int at, final int n)
    {
        return "{'at':" + at + ",'attributes':{'n':" + n + "}},";
    }

    @Test
    void should10LetPartiesMeetParties()
    {
        expect("t_2=[t3.1, t3.2]", run(teams(2, 2, "{'name':'r','type':'similarParties'}", ""),
            "[{'players':[{},{}]},{'id':'s'},{'players':[{},{}]},{}]").matches);
    }

    @Test
    void should11MatchANewcomerByTheRatingOfTheServer()
    {
        final String rules = teams(1, 1, NEAR, step("maxDistance", 300)).json.toString().replace("\"default\":0",
            "'source':'rating'");
        expect("timeMs=5000",
            run(new QueueDefinition(MatchFixture.json(rules)), "[{'attributes':{'n':1800}},{'rating':1800}]").matches);
    }

    @Test
    void shouldGiveNoGameAClaimedRating()
    {
        final String rules = teams(1, 1, NEAR, "").json.toString().replace("\"default\":0", "'source':'rating'");
        final UnsafeBuffer message =
            new UnsafeBuffer(new PlayerAttributes().number("level", 7).number("n", 9_999).string("s", "x").encode());

        new QueueDefinition(MatchFixture.json(rules)).rules.reader.correctRatings(message, 1_400);

        assertEquals(new PlayerAttributes().number("level", 7).number("n", 1_400).string("s", "x").encode(), message);
    }

    @Test
    void shouldGiveNoGameAClaimedRatingThatARuleAlsoReadsFromThePlayer()
    {
        final String rules = teams(1, 1, NEAR, "").json.toString()
            .replace("\"default\":0", "'source':'rating'},{'name':'claim','type':'number','from':'n'");
        final UnsafeBuffer message = new UnsafeBuffer(new PlayerAttributes().number("n", 9_999).encode());

        new QueueDefinition(MatchFixture.json(rules)).rules.reader.correctRatings(message, 1_400);

        assertEquals(new PlayerAttributes().number("n", 1_400).encode(), message);
    }

    @Test
    void shouldRemoveAClaimedRatingThatIsNoNumber()
    {
        final String rules = teams(1, 1, NEAR, "").json.toString().replace("\"default\":0", "'source':'rating'");
        final UnsafeBuffer message =
            new UnsafeBuffer(new PlayerAttributes().number("level", 7).string("n", "9999").string("s", "x").encode());

        final int length = new QueueDefinition(MatchFixture.json(rules)).rules.reader.correctRatings(message, 1_400);

        assertEquals(
            new PlayerAttributes().number("level", 7).string("s", "x").encode(), new UnsafeBuffer(message, 0, length));
    }

    @Test
    void should12MatchTheExtremesAtTheLastStepAndPredictTheirWait()
    {
        final OfflineRun run = run(teams(1, 1, NEAR, step("maxDistance", 3_000)),
            "[" + solo(0, 0) + solo(0, 3_000) + solo(1, 1_500).repeat(2) + "]");
        assertEquals(5_000, run.statistics.expectedWaitMs(3_000));
        assertEquals(0, run.statistics.expectedWaitMs(1_500));
    }

    @Test
    void should13ShowTheAgeThatCountsAndNoteAStricterStep()
    {
        expect("n differs by 50, allowed at most 10; it relaxes enough when the newest ticket has waited 5 s",
            run(teams(1, 1, NEAR, step("maxDistance", 50)), "[{'cancelAt':2}," + solo(0, 50) + "]").unmatched);
        expect("does not relax", teams(1, 1, NEAR, step("maxDistance", 5)).notes);
    }

    @Test
    void should14BalanceTeamsAndShowTheNumbers()
    {
        final OfflineRun run =
            run(teams(2, 2, NEAR, ""), "[" + (solo(0, 1) + solo(0, 9)).repeat(2) + solo(0, 40) + "]");
        run.matches.get(0).teams().values()
            .forEach((team) -> assertNotEquals(team.contains("t1"), team.contains("t3")));
        expect("r: n differs by 8, allowed at most 10, not t5: in place of t3 it fails r: n differs by 39",
            run.matches);
    }

    @Test
    void should15NeverUseARegionThatAPlayerDidNotName()
    {
        expect("no region in common", run(teams(1, 1, "{'name':'r','type':'latency','maxLatency':50}",
            step("maxLatency", 9_999)), "[{'latencies':{'eu':1}},{'latencies':{'us':1}}]").unmatched);
    }

    @Test
    void should16AvoidARematchUnlessNobodyElseComes()
    {
        final List<RecordedTicket> tickets = IntStream.of(1, 2, 3).mapToObj((id) -> new RecordedTicket("t", id,
            RecordedTicket.NEVER, List.of(new RecordedTicket.RecordedPlayer(id, "p" + id,
                new PlayerAttributes().encode(), 0, id < 3 ? 7 : 0)))).toList();
        final QueueDefinition rules = teams(1, 1, "{'name':'r','type':'noRematch'}", step("enabled", 0));
        expect("t_2=[p3]", new OfflineRun(rules, 0).run(tickets, (done) -> {}).matches);
        expect("timeMs=5050", new OfflineRun(rules, 0).run(tickets.subList(0, 2), (done) -> {}).matches);
    }

    @Test
    void shouldNeverMatchAnAccountWithOneThatItHasBlocked()
    {
        final List<RecordedTicket> tickets = IntStream.of(1, 2, 3).mapToObj((id) -> new RecordedTicket("t", id,
            RecordedTicket.NEVER, List.of(new RecordedTicket.RecordedPlayer(id, "p" + id,
                new PlayerAttributes().encode(), 0, 0, 100 + id, id == 2 ? new long[]{ 101 } : new long[0])))).toList();
        expect("t_2=[p3]", new OfflineRun(teams(1, 1, "", ""), 0).run(tickets, (done) -> {}).matches);
    }

    @Test
    void should17GiveARarePartnerToTheOldestOfMany()
    {
        expect("[old1, old2, old3, old4, old5]", run(MatchFixture.sample("flexmatch/players_vs_monster_5_vs_1"),
            "[{'id':'old','count':5},{'at':1,'count':500},{'at':2,'attributes':{'wantsToBeMonster':1}}]").matches);
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, 10_000, 100_000})
    void should19SearchWithWorkInProportionToTheTickets(final int count)
    {
        final RuleSet rules = teams(1, 1, NEAR, "").rules;
        final TicketPool pool = new TicketPool(rules);
        final Random random = new Random(Long.getLong("seed", 1));
        for (int i = 0; i < count; i++)
        {
            final Member member = new Member();
            rules.reader.read(member, new PlayerAttributes().number("n", random.nextDouble()).encode(), 0, 0);
            pool.add(member, 0);
        }
        pool.pass(0, 4L * count, (match) -> true);
        assertEquals(0, pool.waiting());
    }

    @Test
    void shouldFindTwoThatFitAmongManyThatDoNot()
    {
        final String fits = "{'attributes':{'l':['x']}},";
        assertEquals(List.of(0L), timesOf(run(teams(1, 1, SHARED, ""),
            "[{'id':'a','count':500}," + fits + "{'id':'b','count':500}," + fits + "]")));
    }

    private static List<Long> timesOf(final OfflineRun run)
    {
        return run.matches.stream().map(OfflineRun.MadeMatch::timeMs).toList();
    }

    @Test
    void shouldMatchANewTicketAtOnceWithOneAmongThousandsThatFitNobody()
    {
        assertEquals(List.of(3_000L), timesOf(run(teams(1, 1, SHARED, ""),
            "[{'id':'a','count':3000,'cancelAt':4},{'at':1,'attributes':{'l':['x']}}," +
            "{'id':'b','at':2,'count':500,'cancelAt':4},{'at':3,'attributes':{'l':['x']}}]")));
    }

    @Test
    void shouldMatchInOnePassBehindOlderTicketsThatFitNoPool()
    {
        final OfflineRun run = run(MatchFixture.sample("open-match/team_ctf"),
            "[{'id':'old','count':2000,'cancelAt':3},{'id':'new','at':1,'count':800," +
            "'attributes':{'region.europe-west1':40,'mmr.rating':1200,'mode.ctf':1}}]");
        assertEquals(Collections.nCopies(100, 1_000L), timesOf(run));
        expect("new1,", run.matches.get(0).teams());
    }

    @Test
    void shouldExpectTheTimeOutWhereTicketsTimedOutAndNothingWhereNoneCame()
    {
        final OfflineRun run = run(teams(1, 1, NEAR, ""), "[" + solo(0, 3_000) + solo(1, 1_500).repeat(2) + "]");
        assertEquals(60_000, run.statistics.expectedWaitMs(3_000));
        assertEquals(0, run.statistics.expectedWaitMs(1_700));
        assertEquals(-1, run.statistics.expectedWaitMs(500));
    }

    @ParameterizedTest
    @CsvSource({"high, 0, true", "high, 9, true", "normal, 0, true", "normal, 9, false", "low, 0, false"})
    void shouldFillARunningInstanceByItsPriority(final String priority, final int sinceMs, final boolean isFilled)
    {
        final RuleSet rules = teams(1, 1, "", ",'algorithm':{'backfillPriority':'" + priority + "'}").rules;
        final TicketPool pool = new TicketPool(rules);
        for (final int createdMs : List.of(sinceMs, 1, 2))
        {
            final Member member = new Member();
            member.createdMs = createdMs;
            rules.reader.read(member, new PlayerAttributes().encode(), 0, 0);
            pool.add(member, createdMs == sinceMs ? 1 : 0);
        }
        final List<Boolean> backfills = new ArrayList<>();
        pool.pass(10, TicketPool.PASS_WORK_MAX, (match) -> backfills.add(match.isBackfill()));
        assertEquals(List.of(isFilled), backfills);
    }

    @Test
    void shouldFillEachRoleOfEachTeam()
    {
        final String role =
            "{'name':'X','type':'collection','operation':'contains','measurements':'EACH(s)','referenceValue':'X'}";
        final String rules = role.replace("X", "tank") + "," + role.replace("X", "healer");
        final OfflineRun run = run(teams(3, 3, rules, ""),
            "[{'id':'tank','count':30,'attributes':{'s':'tank'}},{'id':'h','count':3,'attributes':{'s':'healer'}}]");
        assertEquals(1, run.matches.size());
        run.matches.get(0).teams().values().forEach((team) -> expect("h", team));
        expect("too few seats", assertThrows(CodedException.class, () -> teams(1, 1, rules, "")));
    }

    @Test
    void shouldHonourBlockListsAndMultiples()
    {
        expect("t_2=[t3]", run(teams(1, 1, "", ""), "[{},{'blocked':['t1']},{}]").matches);
        assertEquals(1, run(teams(1, 4, "", ",'matchSize':{'multipleOf':3}"), "[{'count':7}]").unmatched.size());
        expect("t_2=[t3]",
            run(teams(1, 1, "{'name':'r','type':'collection','measurements':'ALL(l)','maxCount':0," +
            "'operation':'reference_intersection_count','referenceValue':'flatten(teams[*].players[playerId])'}", ""),
            "[{},{'attributes':{'l':['t1']}},{}]").matches);
    }

    @ParameterizedTest
    @CsvSource({"median, 4.5", "stddev, 3.39116", "sum, 20", "count, 4"})
    void shouldComputeAggregates(final String function, final String value)
    {
        expect("r: " + value + ",",
            run(teams(2, 2, "{'name':'r','type':'comparison','operation':'>','referenceValue':0,'measurements':'" +
            function + "(ALL(n))'}", ""), "[" + solo(0, 10) + solo(0, 1) + solo(0, 3) + solo(0, 6) + "]").matches);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"M0402|rules[0].typo: unknown|'latency','typo':1",
        "M0402|x is not declared|'batchDistance','batchAttribute':'x'",
        "M0402|no arithmetic|'comparison','measurements':'avg(ALL(n)) / 0'",
        "M0402|no rule that stands before|'compound','statement':'not(r)'", "M0403|below 0|'latency','maxLatency':-1",
        "M0403|no sizes|'comparison','measurements':'count(teams[*].players)','operation':'!='",
        "M0403|never true|'noRematch'},{'name':'c','type':'compound','statement':'and(r,not(r))'",
        "M0401|not JSON|latency"})
    void shouldRefuseBadRulesWithTheirPlace(final String code, final String reason, final String rule)
    {
        final CodedException error =
            assertThrows(CodedException.class, () -> teams(1, 1, "{'name':'r','type':" + rule + "}", ""));
        expect(code + " test:1:", error);
        expect(reason, error);
    }

    @Test
    void shouldRefuseOversizedInput()
    {
        expect("nested deeper", assertThrows(CodedException.class, () -> MatchFixture.json("[".repeat(1 << 20))));
        final String deep = NEAR + ",{'name':'c','type':'compound','statement':'" + "not(".repeat(200) + "r" +
            ")".repeat(200) + "'}";
        expect("more than 128 parts", assertThrows(CodedException.class, () -> teams(1, 1, deep, "")));
        final String many = IntStream.range(0, 10_000).mapToObj((i) -> "'a" + i + "':1")
            .collect(Collectors.joining(","));
        expect("at most 32",
            assertThrows(CodedException.class, () -> run(teams(1, 1, "", ""), "{'attributes':{" + many + "}}")));
    }
}
