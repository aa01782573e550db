package io.muster.match;

import io.muster.match.language.QueueDefinition;
import io.muster.match.offline.OfflineRun;

import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Compares the pool with a plain matcher that tries every assignment of up to eight tickets. They share no code. */
final class Oracle
{
    private static final long SEED = Long.getLong("seed", 0);

    private record PlainPlayer(int n, int s, int list, int latency)
    {
    }

    private record AgedPlayer(int at, int n)
    {
    }

    private record PlainRule(String json, BiPredicate<List<PlainPlayer>, List<PlainPlayer>> holds)
    {
        /** The plain rules count each player of a party with its own values. */
        String unfolded()
        {
            return json + (json.contains("measurements") ? ",'partyAggregation':'none'" : "");
        }
    }

    private Oracle()
    {
    }

    private static List<PlainRule> rules()
    {
        return List.of(all("'distance','measurements':'max(ALL(n))','referenceValue':'min(ALL(n))','maxDistance':4",
            (all) -> numbers(all).getMax() - numbers(all).getMin() <= 4),
            all("'distance','measurements':'ALL(n)','referenceValue':'avg(ALL(n))','maxDistance':2",
                (all) -> all.stream().allMatch((it) -> Math.abs(it.n - numbers(all).getAverage()) <= 2)),
            all("'comparison','measurements':'sum(ALL(n))','operation':'<','referenceValue':6",
                (all) -> numbers(all).getSum() < 6), all("'comparison','measurements':'ALL(n)','operation':'!='",
                    (all) -> all.stream().map(PlainPlayer::n).distinct().count() == all.size()),
            all("'batchDistance','batchAttribute':'s'", (all) -> all.stream().map(PlainPlayer::s).distinct()
            .count() == 1), all("'collection','measurements':'ALL(l)','operation':'intersection','minCount':1",
                (all) -> all.stream().mapToInt(PlainPlayer::list).reduce(-1, (a, b) -> a & b) != 0),
            all("'latency','maxLatency':7,'partyAggregation':'max'",
                (all) -> all.stream().allMatch((it) -> it.latency <= 7)),
            new PlainRule("'collection','measurements':'EACH(s)','operation':'contains'," +
            "'referenceValue':'1','minCount':1,'maxCount':1",
                (a, b) -> Stream.of(a, b).allMatch((team) -> team.stream().filter((it) -> it.s == 1).count() == 1)),
            new PlainRule("'comparison','measurements':'count(teams[*].players)','operation':'='",
                (a, b) -> a.size() == b.size()),
            new PlainRule("'comparison','measurements':'min(teams[t_1].players.attributes[n])','operation':'>'," +
            "'referenceValue':'avg(teams[t_2].players.attributes[n])'",
                (a, b) -> numbers(a).getMin() > numbers(b).getAverage()));
    }

    private static PlainRule all(final String json, final Predicate<List<PlainPlayer>> holds)
    {
        return new PlainRule(json, (a, b) -> holds.test(join(a, b)));
    }

    private static List<PlainPlayer> join(final List<PlainPlayer> a, final List<PlainPlayer> b)
    {
        return Stream.concat(a.stream(), b.stream()).toList();
    }

    private static LongSummaryStatistics numbers(final List<PlainPlayer> players)
    {
        return players.stream().mapToLong(PlainPlayer::n).summaryStatistics();
    }

    /** Compares the first match of random pools. More than a third of the pools must have a match. */
    static void compareMatches(final int pools)
    {
        assertTrue(LongStream.range(SEED, SEED + pools).filter(Oracle::compare).count() > pools / 3);
    }

    private static boolean compare(final long seed)
    {
        final Random random = new Random(seed);
        final PlainRule one = rules().get(random.nextInt(10));
        final PlainRule two = rules().get(random.nextInt(10));
        final int form = random.nextInt(5);
        final String compound = form > 2 ? "" : ",{'name':'c','type':'compound','statement':'" + List.of("or(a,b)",
            "xor(a,b)", "and(a,not(b))").get(form) + "'}";
        final BiPredicate<List<PlainPlayer>, List<PlainPlayer>> holds = form == 0 ? one.holds.or(two.holds) :
            form == 1 ? (a, b) -> one.holds.test(a, b) != two.holds.test(a, b) :
            one.holds.and(form == 2 ? two.holds.negate() : two.holds);
        final List<List<PlainPlayer>> tickets =
            Stream.generate(() -> Stream.generate(() -> new PlainPlayer(random.nextInt(10) - Math.floorMod(seed, 3),
            random.nextInt(2), random.nextInt(8), random.nextInt(10))).limit(1 + random.nextInt(5) / 4).toList())
            .limit(2 + random.nextInt(7)).toList();
        final OfflineRun run =
            MatchFixture.run(MatchFixture.teams(1, 3, "{'name':'a','type':" + one.unfolded() + "},{'name':'b','type':" +
            two.unfolded() + "}" + compound, ""), tickets.stream()
            .map((party) -> "{'players':" + party.stream().map(Oracle::json).toList() + "}").toList().toString());
        for (int anchor = 0; anchor < tickets.size(); anchor++)
        {
            final List<List<PlainPlayer>> rest = tickets.subList(anchor + 1, tickets.size());
            final int fullest = Math.max(fullest(rest, tickets.get(anchor), List.of(), holds),
                fullest(rest, List.of(), tickets.get(anchor), holds));
            if (fullest > 0)
            {
                assertFalse(run.matches.isEmpty(), "seed " + seed);
                final List<List<PlainPlayer>> teams = run.matches.get(0).teams().values().stream()
                    .map((ids) -> ids.stream().map((id) -> tickets.get(id.charAt(1) - '1').get(id.charAt(3) - '1'))
                    .toList()).toList();
                assertEquals(fullest, fullest(List.of(), teams.get(0), teams.get(1), holds), "seed " + seed);
                assertTrue(run.matches.get(0).teams().toString().contains("t" + (anchor + 1) + ".1"), "seed " + seed);
                return true;
            }
        }
        assertEquals(List.of(), run.matches, "seed " + seed);
        return false;
    }

    /** Compares the time of the first match of random pools, under a rule that expands with the age of tickets. */
    static void compareTimes(final String selection, final int pools)
    {
        final QueueDefinition queue = MatchFixture.teams(2, 2,
            "{'name':'r','type':'batchDistance','batchAttribute':'n','maxDistance':3}",
            ",'algorithm':{'expansionAgeSelection':'" + selection + "'},'expansions':[{'target':" +
            "'rules[r].maxDistance','steps':[{'waitTimeSeconds':3,'value':6},{'waitTimeSeconds':7,'value':12}]}]");
        for (long seed = SEED; seed < SEED + pools; seed++)
        {
            final Random random = new Random(seed);
            final List<AgedPlayer> all = Stream.generate(() -> new AgedPlayer(random.nextInt(10), random.nextInt(20)))
                .limit(4 + random.nextInt(5)).toList();
            final OfflineRun run = MatchFixture.run(queue,
                all.stream().map((it) -> "{'at':" + it.at + ",'attributes':{'n':" + it.n + "}}").toList().toString());
            final boolean usesOldest = selection.equals("oldest");
            final OptionalLong first = LongStream.range(0, 20).filter((now) -> IntStream.range(0, 1 << all.size())
                .anyMatch((chosen) -> fit(all, chosen, now, usesOldest))).findFirst();
            assertEquals(first, run.matches.stream().mapToLong((it) -> it.timeMs() / 1_000).findFirst(), "" + seed);
            assertTrue(run.matches.stream().allMatch((match) -> fit(all, match.teams().values().stream()
                .flatMap(List::stream).mapToInt((id) -> 1 << id.charAt(1) - '1').sum(), match.timeMs() / 1_000,
                usesOldest)), "" + seed);
        }
    }

    /** @param chosen a bit for each player of the match. */
    private static boolean fit(final List<AgedPlayer> all, final int chosen, final long now, final boolean usesOldest)
    {
        final List<AgedPlayer> match =
            IntStream.range(0, all.size()).filter((i) -> (chosen >> i & 1) != 0).mapToObj(all::get).toList();
        final LongSummaryStatistics ages = match.stream().mapToLong((it) -> now - it.at).summaryStatistics();
        final LongSummaryStatistics numbers = match.stream().mapToLong(AgedPlayer::n).summaryStatistics();
        final long age = usesOldest ? ages.getMax() : ages.getMin();
        return match.size() == 4 && ages.getMin() >= 0 &&
            numbers.getMax() - numbers.getMin() <= (age >= 7 ? 12 : age >= 3 ? 6 : 3);
    }

    private static int fullest(final List<List<PlainPlayer>> left, final List<PlainPlayer> a, final List<PlainPlayer> b,
        final BiPredicate<List<PlainPlayer>, List<PlainPlayer>> holds)
    {
        if (a.size() > 3 || b.size() > 3)
        {
            return 0;
        }
        if (left.isEmpty())
        {
            return !a.isEmpty() && !b.isEmpty() && holds.test(a, b) ? a.size() + b.size() : 0;
        }
        final List<List<PlainPlayer>> rest = left.subList(1, left.size());
        return Math.max(fullest(rest, a, b, holds),
            Math.max(fullest(rest, join(a, left.get(0)), b, holds), fullest(rest, a, join(b, left.get(0)), holds)));
    }

    private static String json(final PlainPlayer player)
    {
        return "{'latencies':{'r':" + player.latency + "},'attributes':{'n':" + player.n + ",'s':'" + player.s +
            "','l':" + IntStream.range(0, 3).filter((bit) -> (player.list >> bit & 1) != 0)
            .mapToObj((bit) -> "'" + bit + "'").toList() + "}}";
    }
}
