package io.muster.client.leaderboard;

import io.muster.client.call.CallRefusedException;
import io.muster.client.call.PendingCalls;
import io.muster.codecs.Keyword;
import io.muster.codecs.LeaderboardView;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.leaderboard.LeaderboardLimits;
import io.muster.codecs.player.Messages.LeaderboardRead;
import io.muster.codecs.player.Messages.ListLeaderboards;
import io.muster.codecs.player.Messages.ReadLeaderboard;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The facet of leaderboards. Applications use it as {@link PlayerLeaderboards}. */
public final class LeaderboardCalls implements PlayerLeaderboards
{
    private static final int CURSOR_BYTES_MAX = 64;

    private final PendingCalls calls;

    public LeaderboardCalls(final PendingCalls calls)
    {
        this.calls = calls;
    }

    @Override
    public CompletableFuture<List<LeaderboardSeason>> list()
    {
        return calls.start(new ListLeaderboards()).thenApply((reply) -> reply.boards().stream().map((it) ->
            new LeaderboardSeason(it.board(), it.season(), it.startsMs(), it.endsMs(), it.total())).toList());
    }

    @Override
    public CompletableFuture<LeaderboardPage> read(
        final String board, final int season, final LeaderboardView view, final String cursor, final int entriesMax)
    {
        final RefusalCode code = refusalOf(board, cursor, entriesMax);
        if (code != RefusalCode.NONE)
        {
            return CompletableFuture.failedFuture(new CallRefusedException(code));
        }
        return calls.start(new ReadLeaderboard().board(board).season(season).entriesMax(entriesMax).view(view)
            .cursor(cursor)).thenApply((reply) -> pageOf(board, reply));
    }

    private static RefusalCode refusalOf(final String board, final String cursor, final int entriesMax)
    {
        if (entriesMax < 1 || entriesMax > LeaderboardLimits.PAGE_ENTRIES_MAX)
        {
            return RefusalCode.LIMIT_OUT_OF_RANGE;
        }
        if (cursor.getBytes(StandardCharsets.UTF_8).length > CURSOR_BYTES_MAX)
        {
            return RefusalCode.SCORE_CURSOR_INVALID;
        }
        return Keyword.isKeyword(board) ? RefusalCode.NONE : RefusalCode.LEADERBOARD_UNKNOWN;
    }

    private static LeaderboardPage pageOf(final String board, final LeaderboardRead reply)
    {
        final List<LeaderboardEntry> entries = reply.entries().stream().map((it) -> new LeaderboardEntry(
            it.rank(), it.accountId(), it.name(), it.value(), it.subValue(), it.timeMs())).toList();
        return new LeaderboardPage(
            new LeaderboardSeason(board, reply.season(), reply.startsMs(), reply.endsMs(), reply.total()),
            entries, reply.next());
    }
}
