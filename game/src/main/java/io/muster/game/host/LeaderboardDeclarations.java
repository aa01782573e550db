package io.muster.game.host;

import io.muster.codecs.Capability;
import io.muster.codecs.leaderboard.SeasonRewards;
import io.muster.game.GameType;
import io.muster.game.Leaderboard;
import io.muster.game.version.Declarations;
import io.muster.node.error.ErrorCode;

import java.util.List;

/** The declarations of all games' leaderboards. They follow the first slot table of each incarnation. */
final class LeaderboardDeclarations
{
    private List<Leaderboard> boards;
    private int next;
    private boolean hasStore;
    private boolean allowsAnyAsset;
    private boolean areRewardsWithheld;

    LeaderboardDeclarations(final List<Leaderboard> boards)
    {
        this.boards = boards;
    }

    /** Begins the declarations again, with or without those of the samples. */
    void select(final SampleSwitch samples)
    {
        boards = samples.declarations(GameType::leaderboards, Leaderboard::name);
        next = 0;
    }

    /** Declares the leaderboards again when all world nodes can read their rewards. */
    void onLevel(final int level)
    {
        allowsAnyAsset = level >= Capability.ASSETS.level();
        if (allowsAnyAsset && areRewardsWithheld)
        {
            areRewardsWithheld = false;
            next = 0;
        }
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
            if (!master.send(Declarations.leaderboard(boards.get(next), rewardsOf(boards.get(next)))))
            {
                return false;
            }
        }
        return true;
    }

    private SeasonRewards rewardsOf(final Leaderboard board)
    {
        final SeasonRewards all = Declarations.rewardsOf(board);
        final SeasonRewards readable = allowsAnyAsset ? all : all.withPlainAssets();
        if (!readable.equals(all))
        {
            areRewardsWithheld = true;
            Declarations.warn(ErrorCode.VALUE_IGNORED, board, "below feature level 6 the rewards are only '" +
                readable.text() + "'; finalize the upgrade before the season ends");
        }

        return readable;
    }
}
