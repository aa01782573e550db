package io.muster.master.engine.leaderboard;

import io.muster.codecs.BooleanType;
import io.muster.codecs.DefineLeaderboardDecoder;
import io.muster.codecs.LeaderboardRecordDecoder;
import io.muster.codecs.leaderboard.LeaderboardLimits;
import io.muster.master.engine.directory.SampleDirectory;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.index.UniqueIndex;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.slab.TextKey;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;

/** The definitions of leaderboards. Schedule, zone and rewards are texts that only world nodes interpret. */
final class BoardDirectory
{
    private static final List<String> OPERATORS = List.of("", "best", "last", "sum");
    private static final List<String> ORDERS = List.of("", "descending", "ascending");

    private static final TableDefinition BOARDS =
        new TableDefinition("leaderboards", LeaderboardRecordDecoder.TEMPLATE_ID, LeaderboardRecordDecoder.BLOCK_LENGTH)
            .limit(LeaderboardLimits.BOARDS_MAX)
            .recordBytes(448)
            .firstLevel(FeatureLevel.WORLD);

    static final Field ID = BOARDS.id("id", LeaderboardRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    static final Field NAME =
        BOARDS.keyword("name", LeaderboardRecordDecoder.boardEncodingOffset(), IndexDefinition.Kind.UNIQUE);
    static final Field ARCHIVE_ID =
        BOARDS.internal("archive-id", LeaderboardRecordDecoder.archiveIdEncodingOffset(), Long.BYTES);
    static final Field SEASON_ID =
        BOARDS.internal("season-id", LeaderboardRecordDecoder.seasonIdEncodingOffset(), Long.BYTES);
    static final Field OPERATOR =
        BOARDS.words("operator", LeaderboardRecordDecoder.scoreOperatorEncodingOffset(), OPERATORS);
    static final Field ORDER = BOARDS.words("order", LeaderboardRecordDecoder.orderEncodingOffset(), ORDERS);
    static final Field SUB_ORDER = BOARDS.words("sub-order", LeaderboardRecordDecoder.subOrderEncodingOffset(), ORDERS);
    static final Field IS_DECLARED = BOARDS.flag("declared", LeaderboardRecordDecoder.isDeclaredEncodingOffset());
    static final Field SCHEDULE = BOARDS.text(
        "schedule", LeaderboardRecordDecoder.scheduleEncodingOffset(), LeaderboardRecordDecoder.scheduleLength());
    static final Field ZONE =
        BOARDS.text("zone", LeaderboardRecordDecoder.zoneEncodingOffset(), LeaderboardRecordDecoder.zoneLength());
    static final Field REWARDS = BOARDS.text(
        "rewards", LeaderboardRecordDecoder.rewardsEncodingOffset(), LeaderboardRecordDecoder.rewardsLength());

    final Slab slab;

    private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
    private final Table table;
    private final UniqueIndex byName;
    private final SampleDirectory samples;

    BoardDirectory(final Tables tables, final SampleDirectory samples)
    {
        this.samples = samples;
        table = tables.add(BOARDS);
        slab = table.slab();
        byName = (UniqueIndex)table.index(IndexDefinition.Kind.UNIQUE, NAME);
    }

    /** Returns the slot of a leaderboard, or {@link Slab#NONE}. */
    int byName(final long name)
    {
        return byName.find(name);
    }

    /** True for the leaderboard of a sample that is off, unless an operator has defined it. Its scores are kept. */
    boolean isHidden(final int board)
    {
        return slab.get(board, IS_DECLARED) != 0 && samples.isBoardOff(slab.get(board, NAME));
    }

    /** Adds a leaderboard without texts and without a season. */
    int add(final DefineLeaderboardDecoder command, final long timestampMs)
    {
        final int board = table.allocate();
        final long id = table.takeId();
        slab.put(board, ID, id);
        slab.put(board, NAME, command.board());
        // The store outlives a master that is wiped or restored, and the ids alone would then be used again.
        slab.put(board, ARCHIVE_ID, timestampMs + id);
        slab.put(board, OPERATOR, command.scoreOperatorRaw());
        slab.put(board, ORDER, command.orderRaw());
        slab.put(board, SUB_ORDER, command.subOrderRaw());
        table.link(board);
        return board;
    }

    void remove(final int board)
    {
        table.remove(board);
    }

    boolean hasRulesOf(final int board, final DefineLeaderboardDecoder command)
    {
        return slab.get(board, OPERATOR) == command.scoreOperatorRaw() &&
            slab.get(board, ORDER) == command.orderRaw() && slab.get(board, SUB_ORDER) == command.subOrderRaw();
    }

    /**
     * Takes the texts of a definition.
     *
     * @param mayKeep false to take also the texts that the command wants to keep.
     * @return true if the schedule or its zone has changed.
     */
    boolean setTexts(final int board, final DefineLeaderboardDecoder command, final boolean mayKeep)
    {
        final short yes = BooleanType.TRUE.value();
        command.wrapSchedule(view);
        boolean isChanged = putView(board, SCHEDULE, mayKeep && command.keepsScheduleRaw() == yes);
        command.wrapZone(view);
        isChanged |= putView(board, ZONE, mayKeep && command.keepsZoneRaw() == yes);
        command.wrapRewards(view);
        putView(board, REWARDS, mayKeep && command.keepsRewardsRaw() == yes);
        return isChanged;
    }

    private boolean putView(final int board, final Field field, final boolean isKept)
    {
        if (isKept)
        {
            return false;
        }

        boolean isChanged = false;
        for (int at = 0; at < field.bytes(); at += Long.BYTES)
        {
            isChanged |= slab.getLong(board, field.offset() + at) != TextKey.word(view, 0, view.capacity(), at);
        }
        slab.putText(board, field, view, 0, view.capacity());
        return isChanged;
    }

    /** Returns a text without its padding. The buffer is valid until the next call. */
    DirectBuffer text(final int board, final Field field)
    {
        return textOf(slab, board, field, view);
    }

    /** Wraps a text of any record, without its padding. */
    static DirectBuffer textOf(final Slab records, final int slot, final Field field, final UnsafeBuffer into)
    {
        final int offset = records.offset(slot) + field.offset();
        int length = field.bytes();
        while (length > 0 && records.buffer(slot).getByte(offset + length - 1) == 0)
        {
            length--;
        }
        into.wrap(records.buffer(slot), offset, length);
        return into;
    }
}
