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
        final Store store, final Outbox outbox, final Profiles profiles, final Debts debts)
    {
        final LeaderboardReader reader = new LeaderboardReader(outbox.queries(), store, profiles);
        final LeaderboardReader ofOperators = new LeaderboardReader(outbox.queries(), store, profiles, true);
        return new Leaderboards(ofOperators, new LeaderboardCalls(reader, outbox), new LeaderboardChanges(outbox),
            new SeasonKeeper(store, outbox, debts, profiles));
    }
}
