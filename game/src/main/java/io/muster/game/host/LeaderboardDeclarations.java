package io.muster.game.host;

import io.muster.codecs.DefineLeaderboardEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ScoreOperator;
import io.muster.codecs.ScoreOrder;
import io.muster.codecs.leaderboard.SeasonRewards;
import io.muster.codecs.leaderboard.SeasonSchedule;
import io.muster.game.GameType;
import io.muster.game.Leaderboard;
import org.agrona.ExpandableArrayBuffer;

import java.util.List;

/** The declarations of all games' leaderboards. They follow the first slot table of each incarnation. */
final class LeaderboardDeclarations
{
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final DefineLeaderboardEncoder encoder = new DefineLeaderboardEncoder();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final List<Leaderboard> boards;

    private int next;
    private boolean hasStore;

    LeaderboardDeclarations(final List<GameType> types)
    {
        boards = types.stream().flatMap((type) -> type.leaderboards().stream()).distinct().toList();
    }

    /** @throws IllegalArgumentException if a schedule, a zone or rewards are not valid. */
    static void check(final GameType type)
    {
        for (final Leaderboard board : type.leaderboards())
        {
            try
            {
                SeasonSchedule.of(board.schedule().isEmpty() ? "daily" : board.schedule(), board.zone());
                SeasonRewards.of(board.rewards());
            }
            catch (final IllegalArgumentException ex)
            {
                throw new IllegalArgumentException(
                    "the leaderboard " + board.name() + " of " + type.name() + ": " + ex.getMessage(), ex);
            }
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
            final Leaderboard board = boards.get(next);
            encoder.wrapAndApplyHeader(buffer, 0, header).key(0).board(Keyword.of(board.name()))
                .scoreOperator(ScoreOperator.valueOf(board.operator().name()))
                .order(board.isAscending() ? ScoreOrder.ASCENDING : ScoreOrder.DESCENDING)
                .subOrder(board.isSubAscending() ? ScoreOrder.ASCENDING : ScoreOrder.DESCENDING)
                .schedule(board.schedule()).zone(board.zone()).rewards(board.rewards());
            if (!master.send(buffer, 0, encoder.limit()))
            {
                return false;
            }
        }
        return true;
    }
}
