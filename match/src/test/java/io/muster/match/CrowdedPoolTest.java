package io.muster.match;

import io.muster.codecs.match.PlayerAttributes;
import io.muster.match.pool.TicketPool;
import io.muster.match.rule.RuleSet;
import io.muster.match.ticket.Member;
import org.junit.jupiter.api.Test;

import static io.muster.match.MatchFixture.teams;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Teams of five with one tank each, in a pool with a thousand tickets that cannot match. */
class CrowdedPoolTest
{
    private static final int CROWD = 1_000;
    /** Enough for a fifth of the failed searches of the crowd. */
    private static final long PASS_WORK = 200_000;

    private final RuleSet rules = teams(5, 5,
        "{'name':'Near','type':'batchDistance','batchAttribute':'n','maxDistance':2000}," +
        "{'name':'Fast','type':'latency','maxLatency':50}," +
        "{'name':'Tank','type':'collection','operation':'contains','measurements':'EACH(s)'," +
        "'referenceValue':'tank','minCount':1,'maxCount':1}", "").rules;
    private final TicketPool pool = new TicketPool(rules);
    private int added;
    private int matches;

    @Test
    void shouldMatchNewTicketsInOnePassWhileOldOnesSearchAgain()
    {
        addCrowd();

        renewCrowd();
        for (int i = 0; i < 10; i++)
        {
            add(100_000, i < 2 ? "tank" : "damage", 20);
        }
        pass(PASS_WORK);

        assertEquals(1, matches);
    }

    @Test
    void shouldFindPartnersBehindTicketsThatAreTooFarAway()
    {
        for (int n = 0; n < CROWD; n++)
        {
            add(n, n % 500 == 0 ? "tank" : "damage", n % 100 == 0 ? 20 : 200);
        }

        // Only the oldest ticket searches.
        pass(0);

        assertEquals(1, matches);
    }

    private void addCrowd()
    {
        for (int n = 0; n < CROWD; n++)
        {
            add(n, "damage", 20);
        }
        pass(Long.MAX_VALUE);
    }

    /** Adds tickets all over the crowd, so that each of its tickets has a new neighbour. */
    private void renewCrowd()
    {
        for (int n = 0; n < CROWD; n += 100)
        {
            add(n, "damage", 20);
        }
    }

    private void add(final int n, final String role, final int latencyMs)
    {
        final Member member = new Member();
        member.createdMs = added++;
        rules.reader.read(member, new PlayerAttributes().number("n", n).string("s", role).latency("eu", latencyMs)
            .encode(), 0, 0);
        pool.add(member, 0);
    }

    private void pass(final long workMax)
    {
        pool.pass(added, workMax, (match) -> ++matches > 0);
    }
}
