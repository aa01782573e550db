package io.muster.client.leaderboard;

import io.muster.client.call.CallRefusedException;
import io.muster.client.call.PendingCalls;
import io.muster.codecs.Keyword;
import io.muster.codecs.LeaderboardReadDecoder;
import io.muster.codecs.LeaderboardView;
import io.muster.codecs.LeaderboardsListedDecoder;
import io.muster.codecs.ListLeaderboardsEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.ReadLeaderboardEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.leaderboard.LeaderboardLimits;
import org.agrona.DirectBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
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
        return calls.call(LeaderboardsListedDecoder.TEMPLATE_ID, (buffer, header) ->
            new ListLeaderboardsEncoder().wrapAndApplyHeader(buffer, 0, header).limit())
            .thenApply(LeaderboardCalls::seasonsOf);
    }

    private static List<LeaderboardSeason> seasonsOf(final DirectBuffer frame)
    {
        final List<LeaderboardSeason> seasons = new ArrayList<>();
        new LeaderboardsListedDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder()).boards()
            .forEach((it) -> seasons.add(
                new LeaderboardSeason(Keyword.text(it.board()), it.season(), it.startsMs(), it.endsMs(), it.total())));
        return List.copyOf(seasons);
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
        return calls.call(LeaderboardReadDecoder.TEMPLATE_ID, (buffer, header) ->
            new ReadLeaderboardEncoder().wrapAndApplyHeader(buffer, 0, header).board(Keyword.of(board)).season(season)
                .entriesMax((short)entriesMax).view(view).cursor(cursor).limit())
            .thenApply((frame) -> pageOf(board, frame));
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

    private static LeaderboardPage pageOf(final String board, final DirectBuffer frame)
    {
        final LeaderboardReadDecoder reply =
            new LeaderboardReadDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder());
        final List<LeaderboardEntry> entries = new ArrayList<>();
        reply.entries().forEach((it) -> entries.add(
            new LeaderboardEntry(it.rank(), it.accountId(), it.name(), it.value(), it.subValue(), it.timeMs())));
        return new LeaderboardPage(
            new LeaderboardSeason(board, reply.season(), reply.startsMs(), reply.endsMs(), reply.total()),
            List.copyOf(entries), reply.next());
    }
}
