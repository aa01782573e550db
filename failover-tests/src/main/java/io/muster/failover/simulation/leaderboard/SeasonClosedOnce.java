package io.muster.failover.simulation.leaderboard;

import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.world.leaderboard.ScorePage;
import io.muster.world.store.Store;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Each season begins where the previous season has ended, and the best of each closed season have one trophy. */
final class SeasonClosedOnce
{
    static final String NAME = "SeasonClosedOnce";
    static final String TROPHY = "trophy";
    static final int REWARDED_RANKS = 2;

    private SeasonClosedOnce()
    {
    }

    /** @param seasons all, from the first. The store has all but the last. */
    static void check(final List<ScorePage> seasons, final Store store)
    {
        final Map<Long, Long> trophies = new TreeMap<>();
        for (int i = 0; i < seasons.size() - 1; i++)
        {
            final ScorePage closed = seasons.get(i);
            InvariantViolation.check(
                closed.endsMs() == seasons.get(i + 1).startsMs() && closed.total() == closed.entries().size(), NAME,
                "the season " + closed.season() + " lacks entries, or does not end where the next season begins");
            closed.entries().forEach((entry) ->
                trophies.merge(entry.accountId(), entry.rank() <= REWARDED_RANKS ? 1L : 0L, Long::sum));
        }
        trophies.forEach((accountId, expected) ->
        {
            final long granted = store.read(accountId, 0, Set.of()).join().balances().getOrDefault(TROPHY, 0L);
            InvariantViolation.check(granted == expected, NAME,
                "the account " + accountId + " has " + granted + " trophies instead of " + expected);
        });
    }
}
