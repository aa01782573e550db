package io.muster.world.leaderboard;

import io.muster.world.debt.Debts;
import io.muster.world.link.Outbox;
import io.muster.world.profile.Profiles;
import io.muster.world.store.Store;

/** The parts of leaderboards in a world node. */
public record Leaderboards(
    LeaderboardReader reader, LeaderboardCalls calls, LeaderboardChanges changes, SeasonKeeper seasons)
{
    public static Leaderboards of(
        final Store store, final Outbox outbox, final Profiles profiles, final Debts debts,
        final LeaderboardChanges changes, final SeasonKeeper.RankListener ranks)
    {
        final LeaderboardReader reader = new LeaderboardReader(outbox.queries(), store, profiles);
        final LeaderboardReader ofOperators = new LeaderboardReader(outbox.queries(), store, profiles, true);
        return new Leaderboards(ofOperators, new LeaderboardCalls(reader, outbox), changes,
            new SeasonKeeper(store, outbox, debts, profiles, ranks));
    }
}
