package io.muster.master.engine.leaderboard;

import io.muster.codecs.SeasonRecordDecoder;
import io.muster.codecs.leaderboard.LeaderboardLimits;
import io.muster.codecs.world.Owners;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;

import java.util.List;

/** The seasons whose entries are in the master: one that runs for each leaderboard, and those that closed lately. */
final class SeasonDirectory
{
    /** At this limit a season stays open beyond its end, until the store has taken an earlier season. */
    static final int SEASONS_MAX = 2 * LeaderboardLimits.BOARDS_MAX;

    static final int RUNNING = 0;
    static final int CLOSED = 1;
    static final int RELEASED = 2;

    private static final TableDefinition SEASONS =
        new TableDefinition("seasons", SeasonRecordDecoder.TEMPLATE_ID, SeasonRecordDecoder.BLOCK_LENGTH)
            .limit(SEASONS_MAX)
            .recordBytes(384)
            .firstLevel(FeatureLevel.WORLD);

    static final Field ID = SEASONS.id("id", SeasonRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    static final Field BOARD = SEASONS.keyword("board", SeasonRecordDecoder.boardEncodingOffset());
    static final Field NUMBER = SEASONS.number("season", SeasonRecordDecoder.seasonEncodingOffset(), Integer.BYTES);
    static final Field STATE =
        SEASONS.words("state", SeasonRecordDecoder.stateEncodingOffset(), List.of("running", "closed", "released"));
    static final Field STARTS_MS =
        SEASONS.number("starts-ms", SeasonRecordDecoder.startsMsEncodingOffset(), Long.BYTES);
    static final Field ENDS_MS = SEASONS.number("ends-ms", SeasonRecordDecoder.endsMsEncodingOffset(), Long.BYTES);
    static final Field AFTER_MS = SEASONS.internal("after-ms", SeasonRecordDecoder.afterMsEncodingOffset(), Long.BYTES);
    static final Field REMIND_MS =
        SEASONS.internal("remind-ms", SeasonRecordDecoder.remindMsEncodingOffset(), Long.BYTES);
    static final Field SEQUENCE = SEASONS.number("changes", SeasonRecordDecoder.sequenceEncodingOffset(), Long.BYTES);
    static final Field REVISION =
        SEASONS.internal("revision", SeasonRecordDecoder.revisionEncodingOffset(), Integer.BYTES);
    static final Field REWARDS =
        SEASONS.internal("rewards", SeasonRecordDecoder.rewardsEncodingOffset(), SeasonRecordDecoder.rewardsLength());

    static final Field PARKED = SEASONS.internal("last-parked", SeasonRecordDecoder.parkedEncodingOffset(), Long.BYTES);
    static final Field RESTORED =
        SEASONS.internal("restored", SeasonRecordDecoder.restoredEncodingOffset(), Long.BYTES);
    static final Field PARKED_REVISION =
        SEASONS.internal("parkings", SeasonRecordDecoder.parkedRevisionEncodingOffset(), Long.BYTES);
    static final Field RESTORE_MS =
        SEASONS.internal("restore-ms", SeasonRecordDecoder.restoreMsEncodingOffset(), Long.BYTES);
    /** Copies of the leaderboard's fields, because the entries outlive a deleted leaderboard for a while. */
    private static final Field ORDER = SEASONS.internal("order", SeasonRecordDecoder.orderEncodingOffset(), Byte.BYTES);
    private static final Field SUB_ORDER =
        SEASONS.internal("sub-order", SeasonRecordDecoder.subOrderEncodingOffset(), Byte.BYTES);

    final Table table;
    final Slab slab;

    private final BoardDirectory boards;

    SeasonDirectory(final Tables tables, final BoardDirectory boards)
    {
        table = tables.add(SEASONS);
        slab = table.slab();
        this.boards = boards;
    }

    /** Adds a season without an end, which runs for its leaderboard from now on. */
    int open(final int board, final long number, final long startsMs)
    {
        final int season = table.allocate();
        slab.put(season, ID, table.takeId());
        slab.put(season, BOARD, boards.slab.get(board, BoardDirectory.NAME));
        slab.put(season, NUMBER, number);
        slab.put(season, STARTS_MS, startsMs);
        slab.put(season, ORDER, boards.slab.get(board, BoardDirectory.ORDER));
        slab.put(season, SUB_ORDER, boards.slab.get(board, BoardDirectory.SUB_ORDER));
        table.link(season);
        boards.slab.put(board, BoardDirectory.SEASON_ID, slab.get(season, ID));
        return season;
    }

    int runningOf(final int board)
    {
        return table.find(boards.slab.get(board, BoardDirectory.SEASON_ID));
    }

    /** Returns the leaderboard of a season that is not released. */
    int boardOf(final int season)
    {
        return boards.byName(slab.get(season, BOARD));
    }

    /** Returns a closed season of a leaderboard, or {@link Slab#NONE}. @param number 0 for any. */
    int closedOf(final int board, final int number)
    {
        int season = slab.next(0);
        while (season != Slab.NONE && !(slab.get(season, STATE) == CLOSED && boardOf(season) == board &&
            (number == 0 || slab.get(season, NUMBER) == number)))
        {
            season = slab.next(season + 1);
        }
        return season;
    }

    /** Returns the owner in the store of a season that is not released. */
    long ownerOf(final int season)
    {
        return Owners.ofBoard(boards.slab.get(boardOf(season), BoardDirectory.ARCHIVE_ID), slab.get(season, NUMBER));
    }

    /** Returns the operator of a season that is not released. */
    long operatorOf(final int season)
    {
        return boards.slab.get(boardOf(season), BoardDirectory.OPERATOR);
    }

    /** Returns the number of scores that wait for room in the table of scores. */
    long parkedOf(final int season)
    {
        return slab.get(season, PARKED) - slab.get(season, RESTORED);
    }

    RankKey keyOf(final int season)
    {
        return RankKey.of(slab.get(season, ORDER), slab.get(season, SUB_ORDER));
    }
}
