package io.muster.game.host;

import io.muster.codecs.BooleanType;
import io.muster.codecs.DefineLeaderboardEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ScoreOperator;
import io.muster.codecs.ScoreOrder;
import io.muster.codecs.leaderboard.ScheduleSpellings;
import io.muster.codecs.leaderboard.SeasonRewards;
import io.muster.game.GameType;
import io.muster.game.Leaderboard;
import io.muster.node.error.ErrorCode;
import io.muster.node.link.ClusterRules;
import io.muster.node.settings.Settings;
import io.muster.node.text.UnitParser;
import org.agrona.ExpandableArrayBuffer;

import java.util.List;

/** The declarations of all games' leaderboards. They follow the first slot table of each incarnation. */
final class LeaderboardDeclarations
{
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final DefineLeaderboardEncoder encoder = new DefineLeaderboardEncoder();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private List<Leaderboard> boards;
    private int next;
    private boolean hasStore;
    private boolean hasFairPlay;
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

    /** @throws IllegalArgumentException if a schedule, a zone or rewards are not valid. */
    static void check(final GameType type)
    {
        for (final Leaderboard board : type.leaderboards())
        {
            try
            {
                // A jar with such a step has always started.
                ScheduleSpellings.schedule(
                    board.schedule(), (longStep) -> warn(ErrorCode.VALUE_DOUBTFUL, board, longStep));
                ScheduleSpellings.zone(board.zone());
                SeasonRewards.of(board.rewards(), UnitParser::wholeNumber);
            }
            catch (final IllegalArgumentException ex)
            {
                throw new IllegalArgumentException(
                    "the leaderboard " + board.name() + " of " + type.name() + ": " + ex.getMessage(), ex);
            }
        }
    }

    private static void warn(final ErrorCode code, final Leaderboard board, final String sentence)
    {
        Settings.printWarning(code.code() + " the leaderboard " + board.name() + ": " + sentence);
    }

    /** Declares the leaderboards again when all world nodes can read their rewards. */
    void onLevel(final int level)
    {
        hasFairPlay = level >= ClusterRules.FAIR_PLAY;
        if (hasFairPlay && areRewardsWithheld)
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
            final Leaderboard board = boards.get(next);
            encoder.wrapAndApplyHeader(buffer, 0, header).key(0).board(Keyword.of(board.name()))
                .scoreOperator(ScoreOperator.valueOf(board.operator().name()))
                .order(board.isAscending() ? ScoreOrder.ASCENDING : ScoreOrder.DESCENDING)
                .subOrder(board.isSubAscending() ? ScoreOrder.ASCENDING : ScoreOrder.DESCENDING)
                .keepsSchedule(BooleanType.FALSE).keepsZone(BooleanType.FALSE).keepsRewards(BooleanType.FALSE)
                .schedule(ScheduleSpellings.schedule(board.schedule(), (reportedByCheck) -> {}))
                .zone(ScheduleSpellings.zone(board.zone())).rewards(rewardsOf(board).text());
            if (!master.send(buffer, 0, encoder.limit()))
            {
                return false;
            }
        }
        return true;
    }

    private SeasonRewards rewardsOf(final Leaderboard board)
    {
        final SeasonRewards all = SeasonRewards.of(board.rewards(), UnitParser::wholeNumber);
        final SeasonRewards readable = hasFairPlay ? all : all.withPlainAssets();
        if (!readable.equals(all))
        {
            areRewardsWithheld = true;
            warn(ErrorCode.VALUE_IGNORED, board, "below feature level 6 the rewards are only '" + readable.text() +
                "'; finalize the upgrade before the season ends");
        }

        return readable;
    }
}
