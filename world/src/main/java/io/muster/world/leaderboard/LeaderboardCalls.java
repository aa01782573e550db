package io.muster.world.leaderboard;

import io.muster.codecs.Keyword;
import io.muster.codecs.LeaderboardReadEncoder;
import io.muster.codecs.LeaderboardView;
import io.muster.codecs.LeaderboardsListedEncoder;
import io.muster.codecs.ReadLeaderboardDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.world.link.Caller;
import io.muster.world.link.Outbox;
import io.muster.world.link.ReadRefusal;

import java.util.concurrent.CompletableFuture;

/** Handles the calls with which players read leaderboards. A visitor may read the list and the top. */
public final class LeaderboardCalls
{
    private final LeaderboardReader reader;
    private final Outbox outbox;

    public LeaderboardCalls(final LeaderboardReader reader, final Outbox outbox)
    {
        this.reader = reader;
        this.outbox = outbox;
    }

    public void onList(final Caller caller)
    {
        reply(caller, reader.list().thenApply((boards) -> (buffer, header) ->
        {
            final LeaderboardsListedEncoder reply =
                new LeaderboardsListedEncoder().wrapAndApplyHeader(buffer, 0, header).callId(caller.callId());
            final LeaderboardsListedEncoder.BoardsEncoder rows = reply.boardsCount(boards.size());
            boards.forEach((it) -> rows.next().board(Keyword.of(it.name())).startsMs(it.startsMs())
                .endsMs(it.endsMs()).season(it.season()).total(it.total()));
            return reply.limit();
        }));
    }

    public void on(final Caller caller, final ReadLeaderboardDecoder call)
    {
        final LeaderboardView view = call.view();
        if (view == LeaderboardView.SBE_UNKNOWN || view == LeaderboardView.NULL_VAL || !Keyword.isKeyword(call.board()))
        {
            outbox.refuse(caller, RefusalCode.FRAME_MALFORMED);
        }
        else if (view != LeaderboardView.TOP && caller.accountId() == 0)
        {
            outbox.refuse(caller, RefusalCode.ACCOUNT_REQUIRED);
        }
        else
        {
            reply(caller, reader.read(Keyword.text(call.board()), call.season(), call.cursor(), view,
                caller.accountId(), call.entriesMax()).thenApply((page) -> encodingOf(caller, page)));
        }
    }

    private static Outbox.Encoding encodingOf(final Caller caller, final ScorePage page)
    {
        return (buffer, header) ->
        {
            final LeaderboardReadEncoder reply = new LeaderboardReadEncoder().wrapAndApplyHeader(buffer, 0, header)
                .callId(caller.callId()).startsMs(page.startsMs()).endsMs(page.endsMs()).season(page.season())
                .total(page.total());
            final LeaderboardReadEncoder.EntriesEncoder rows = reply.entriesCount(page.entries().size());
            page.entries().forEach((it) -> rows.next().accountId(it.accountId()).value(it.value())
                .timeMs(it.timeMs()).subValue(it.subValue()).rank(it.rank()).name(it.name()));
            return reply.next(page.next()).limit();
        };
    }

    private void reply(final Caller caller, final CompletableFuture<Outbox.Encoding> result)
    {
        result.whenComplete((reply, error) ->
        {
            if (error == null)
            {
                outbox.reply(caller, reply);
            }
            else
            {
                outbox.refuse(caller, ReadRefusal.codeOf(error, RefusalCode.STORE_AWAY));
            }
        });
    }
}
