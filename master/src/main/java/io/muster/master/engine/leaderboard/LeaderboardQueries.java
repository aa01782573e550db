package io.muster.master.engine.leaderboard;

import io.muster.codecs.BooleanType;
import io.muster.codecs.FindLeaderboardsDecoder;
import io.muster.codecs.FindScoresDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LeaderboardsFoundEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ScoreOperator;
import io.muster.codecs.ScoreOrder;
import io.muster.codecs.ScoresFoundEncoder;
import io.muster.codecs.leaderboard.LeaderboardLimits;
import io.muster.master.engine.directory.GuildMembers;
import io.muster.master.engine.index.tree.SortedCursor;
import io.muster.master.engine.slab.Slab;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** Runs {@code FindLeaderboards} and {@code FindScores}. Changes nothing, and allocates nothing. */
public final class LeaderboardQueries
{
    /** Definitions of a result. So many fit, whatever their texts are. */
    private static final int BOARDS_FOUND_MAX = 4;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final LeaderboardsFoundEncoder boardsFound = new LeaderboardsFoundEncoder();
    private final ScoresFoundEncoder scoresFound = new ScoresFoundEncoder();
    private final SortedCursor cursor = new SortedCursor();
    private final BoardDirectory boards;
    private final SeasonDirectory seasons;
    private final ScoreDirectory scores;
    private final GuildMembers guildMembers;
    /** The entries of the page in their order. One more than the page takes shows that there is a next page. */
    private final int[] page = new int[LeaderboardLimits.FOUND_ENTRIES_MAX + 1];

    private int pageSize;
    private int pageSizeMax;
    /** The lowest key that the page may have. */
    private long fromHigh;
    private long fromLow;
    private int length;
    private long recordsRead;

    LeaderboardQueries(
        final BoardDirectory boards,
        final SeasonDirectory seasons,
        final ScoreDirectory scores,
        final GuildMembers guildMembers)
    {
        this.boards = boards;
        this.seasons = seasons;
        this.scores = scores;
        this.guildMembers = guildMembers;
    }

    /** Returns the length of the last result in bytes. */
    public int length()
    {
        return length;
    }

    /** Returns the number of records that all queries have read. */
    public long recordsRead()
    {
        return recordsRead;
    }

    /** Writes LeaderboardsFound, and returns NONE; or returns the reason for a refusal. */
    public RefusalCode run(final FindLeaderboardsDecoder query, final long position, final MutableDirectBuffer result)
    {
        final boolean isOfAll = query.board() == Keyword.NONE;
        int board = isOfAll ? boardAfter(query.afterId()) : boards.byName(query.board());
        if (!isOfAll && (board == Slab.NONE || boards.isHidden(board)))
        {
            return RefusalCode.LEADERBOARD_UNKNOWN;
        }
        final LeaderboardsFoundEncoder.BoardsEncoder rows = boardsFound.wrapAndApplyHeader(result, 0, header)
            .queryId(query.queryId()).position(position).boardsCount(BOARDS_FOUND_MAX);
        for (int i = 0; i < BOARDS_FOUND_MAX && board != Slab.NONE; i++)
        {
            writeBoard(rows.next(), board);
            board = isOfAll ? boardAfter(boards.slab.get(board, BoardDirectory.ID)) : Slab.NONE;
        }
        rows.resetCountToIndex();
        length = boardsFound.hasMore(board == Slab.NONE ? BooleanType.FALSE : BooleanType.TRUE).limit();
        return RefusalCode.NONE;
    }

    private int boardAfter(final long afterId)
    {
        final Slab slab = boards.slab;
        int next = Slab.NONE;
        for (int board = slab.next(0); board != Slab.NONE; board = slab.next(board + 1))
        {
            final long id = slab.get(board, BoardDirectory.ID);
            next = id > afterId && (next == Slab.NONE || id < slab.get(next, BoardDirectory.ID)) &&
                !boards.isHidden(board) ? board : next;
        }
        recordsRead += slab.count();
        return next;
    }

    private void writeBoard(final LeaderboardsFoundEncoder.BoardsEncoder row, final int board)
    {
        final Slab slab = boards.slab;
        final int season = seasons.runningOf(board);
        row.recordId(slab.get(board, BoardDirectory.ID))
            .board(slab.get(board, BoardDirectory.NAME))
            .archiveId(slab.get(board, BoardDirectory.ARCHIVE_ID))
            .startsMs(seasons.slab.get(season, SeasonDirectory.STARTS_MS))
            .endsMs(seasons.slab.get(season, SeasonDirectory.ENDS_MS))
            .season((int)seasons.slab.get(season, SeasonDirectory.NUMBER))
            .total(scores.ranks(season).count())
            .parked(seasons.parkedOf(season))
            .scoreOperator(ScoreOperator.get((short)slab.get(board, BoardDirectory.OPERATOR)))
            .order(ScoreOrder.get((short)slab.get(board, BoardDirectory.ORDER)))
            .subOrder(ScoreOrder.get((short)slab.get(board, BoardDirectory.SUB_ORDER)));
        final DirectBuffer schedule = boards.text(board, BoardDirectory.SCHEDULE);
        row.putSchedule(schedule, 0, schedule.capacity());
        final DirectBuffer zone = boards.text(board, BoardDirectory.ZONE);
        row.putZone(zone, 0, zone.capacity());
        final DirectBuffer rewards = boards.text(board, BoardDirectory.REWARDS);
        row.putRewards(rewards, 0, rewards.capacity());
    }

    /** Writes ScoresFound, and returns NONE; or returns the reason for a refusal. */
    public RefusalCode run(final FindScoresDecoder query, final long position, final MutableDirectBuffer result)
    {
        final int board = boards.byName(query.board());
        if (board == Slab.NONE || query.season() == 0 && boards.isHidden(board))
        {
            return RefusalCode.LEADERBOARD_UNKNOWN;
        }
        final int running = seasons.runningOf(board);
        final int season = query.season() == 0 || query.season() == seasons.slab.get(running, SeasonDirectory.NUMBER) ?
            running : seasons.closedOf(board, query.season());
        if (season == Slab.NONE)
        {
            return RefusalCode.SEASON_UNKNOWN;
        }
        if (season != running && seasons.parkedOf(season) > 0 && query.needsAllRaw() == BooleanType.TRUE.value())
        {
            return RefusalCode.STORE_AWAY;
        }
        if (query.entriesMax() < 1)
        {
            return RefusalCode.LIMIT_OUT_OF_RANGE;
        }

        final RankKey key = seasons.keyOf(season);
        final boolean isFirstPage = query.afterSequence() == 0;
        fromHigh = isFirstPage ? Long.MIN_VALUE : key.high(query.afterValue(), query.afterSubValue());
        fromLow = isFirstPage ? Long.MIN_VALUE : key.low(query.afterSubValue(), query.afterSequence() + 1);
        pageSize = 0;
        pageSizeMax = Math.min(page.length, query.entriesMax() + 1);
        final int firstRank = select(query, season);
        writePage(scoresFound.wrapAndApplyHeader(result, 0, header).queryId(query.queryId()).position(position),
            season, firstRank);
        return RefusalCode.NONE;
    }

    /** Fills the page. @return the rank of its first entry if the ranks have no gaps, otherwise 0. */
    private int select(final FindScoresDecoder query, final int season)
    {
        switch (query.view())
        {
            case FRIENDS ->
            {
                for (final FindScoresDecoder.AccountsDecoder accounts = query.accounts(); accounts.hasNext();)
                {
                    offer(scores.findRanked(season, accounts.next().accountId()));
                }
                return 0;
            }
            case GUILD ->
            {
                final long guildId = guildMembers.guildOf(query.accountId());
                for (int member = guildId == 0 ? GuildMembers.NONE : guildMembers.first(guildId);
                    member != GuildMembers.NONE; member = guildMembers.next(member))
                {
                    offer(scores.findRanked(season, guildMembers.accountId(member)));
                }
                return 0;
            }
            case AROUND ->
            {
                final int entry = scores.findRanked(season, query.accountId());
                return entry == Slab.NONE ? 0 : fill(season, Math.max(1, scores.rank(entry) - query.entriesBefore()));
            }
            default ->
            {
                return fill(season, 1 + scores.ranks(season).rank(fromHigh, fromLow));
            }
        }
    }

    private int fill(final int season, final int firstRank)
    {
        cursor.seekRank(scores.ranks(season), firstRank - 1);
        for (; pageSize < pageSizeMax && cursor.slot() != Slab.NONE; cursor.advance())
        {
            page[pageSize++] = cursor.slot();
        }
        recordsRead += pageSize;
        return firstRank;
    }

    /** Inserts an entry at its place in the page. The last entry of a full page drops out. */
    private void offer(final int entry)
    {
        recordsRead++;
        if (entry == Slab.NONE || isBefore(entry, fromHigh, fromLow))
        {
            return;
        }
        final long high = scores.slab.get(entry, ScoreDirectory.KEY_HIGH);
        final long low = scores.slab.get(entry, ScoreDirectory.KEY_LOW);
        int at = pageSize;
        while (at > 0 && !isBefore(page[at - 1], high, low))
        {
            at--;
        }
        if (at < pageSizeMax)
        {
            pageSize = Math.min(pageSizeMax, pageSize + 1);
            System.arraycopy(page, at, page, at + 1, pageSize - 1 - at);
            page[at] = entry;
        }
    }

    private boolean isBefore(final int entry, final long high, final long low)
    {
        return RankKey.isBefore(
            scores.slab.get(entry, ScoreDirectory.KEY_HIGH), scores.slab.get(entry, ScoreDirectory.KEY_LOW), high, low);
    }

    private void writePage(final ScoresFoundEncoder found, final int season, final int firstRank)
    {
        final int count = Math.min(pageSize, pageSizeMax - 1);
        final ScoresFoundEncoder.EntriesEncoder rows = found
            .startsMs(seasons.slab.get(season, SeasonDirectory.STARTS_MS))
            .endsMs(seasons.slab.get(season, SeasonDirectory.ENDS_MS))
            .season((int)seasons.slab.get(season, SeasonDirectory.NUMBER))
            .total(scores.ranks(season).count())
            .hasMore(pageSize > count ? BooleanType.TRUE : BooleanType.FALSE)
            .entriesCount(count);
        for (int i = 0; i < count; i++)
        {
            final int entry = page[i];
            rows.next().accountId(scores.slab.get(entry, ScoreDirectory.ACCOUNT))
                .value(scores.value(entry))
                .sequence(RankKey.sequence(scores.slab.get(entry, ScoreDirectory.KEY_LOW)))
                .timeMs(scores.slab.get(entry, ScoreDirectory.TIME_MS))
                .instanceId(scores.slab.get(entry, ScoreDirectory.INSTANCE))
                .subValue(scores.subValue(entry))
                .tick((int)scores.slab.get(entry, ScoreDirectory.TICK))
                .rank(firstRank == 0 ? scores.rank(entry) : firstRank + i);
        }
        length = found.limit();
    }
}
