package io.muster.game.host;

import io.muster.game.GameType;
import io.muster.game.Leaderboard;
import io.muster.game.version.Declarations;

import java.util.List;

/** The declarations of all games' leaderboards. They follow the first slot table of each incarnation. */
final class LeaderboardDeclarations
{
    private List<Leaderboard> boards;
    private int next;
    private boolean hasStore;

    LeaderboardDeclarations(final List<Leaderboard> boards)
    {
        this.boards = boards;
    }

    /** Begins the declarations again, with or without those of the samples. */
    void select(final SampleSwitch samples)
    {
        boards = samples.declarations(GameType::leaderboards);
        next = 0;
    }

    /** Handles a slot table, which shows that the cluster has accounts. */
    void onSlotsChanged()
    {
        hasStore = true;
    }

    void linkDown()
    {
        hasStore = false;
        next = 0;
    }

    /** Sends unsent declarations. Returns false when the link's window is full; the caller retries later. */
    boolean sendPending(final MasterPort master)
    {
        for (; hasStore && next < boards.size(); next++)
        {
            if (!master.send(Declarations.leaderboard(boards.get(next), Declarations.rewardsOf(boards.get(next)))))
            {
                return false;
            }
        }
        return true;
    }
}
