package io.muster.master.engine.match;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.ReadResultsDecoder;
import io.muster.codecs.ReportResultDecoder;
import io.muster.codecs.ResultRecordDecoder;
import io.muster.codecs.ResultsEncoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.outbox.Outbox;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;

import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/**
 * The latest ranks of players, numbered without gaps. Every match node applies them in this order, so all have the same
 * ratings, and one that was down catches up.
 */
public final class ResultLog
{
    /** Rows of results. Beyond it the oldest is dropped, and a match node that has not read it counts a gap. */
    private static final int RECORDS_MAX = 65_536;
    /** The room for rows in one event. Those of feature level 4 are so short that a whole group fits. */
    private static final int ROWS_BYTES_MAX = Outbox.MESSAGE_BYTES_MAX - MessageHeaderEncoder.ENCODED_LENGTH -
        ResultsEncoder.BLOCK_LENGTH - ResultsEncoder.RowsEncoder.HEADER_SIZE;
    private static final TableDefinition RESULTS =
        new TableDefinition("results", ResultRecordDecoder.TEMPLATE_ID, ResultRecordDecoder.BLOCK_LENGTH)
            .limit(RECORDS_MAX)
            .neverWarns()
            .recordBytes(72)
            .firstLevel(4);
    private static final Field ID = RESULTS.id("id", ResultRecordDecoder.resultSeqEncodingOffset(), Long.BYTES);
    private static final Field QUEUE = RESULTS.keyword("queue", ResultRecordDecoder.queueEncodingOffset());
    private static final Field RATING_KEY =
        RESULTS.internal("rating-key", ResultRecordDecoder.ratingKeyEncodingOffset(), Long.BYTES);
    private static final Field TEAM = RESULTS.number("team", ResultRecordDecoder.teamEncodingOffset(), Byte.BYTES);
    private static final Field RANK = RESULTS.number("rank", ResultRecordDecoder.rankEncodingOffset(), Byte.BYTES);
    private static final Field PLAYERS_LEFT =
        RESULTS.internal("players-left", ResultRecordDecoder.playersLeftEncodingOffset(), Byte.BYTES);
    private static final Field PLAYERS = RESULTS.number("players", ResultRecordDecoder.playersEncodingOffset(),
        Byte.BYTES);
    private static final Field ACCOUNT =
        RESULTS.number("account", ResultRecordDecoder.accountIdEncodingOffset(), Long.BYTES);
    private static final Field RESULT_ID =
        RESULTS.internal("result-id", ResultRecordDecoder.resultIdEncodingOffset(), Long.BYTES);
    private static final Field IS_REPLACED =
        RESULTS.internal("replaced", ResultRecordDecoder.reservedEncodingOffset(), Byte.BYTES);
    private static final Field LEAVER =
        RESULTS.internal("own-rank", ResultRecordDecoder.reservedEncodingOffset() + Byte.BYTES, Byte.BYTES);
    private static final Field CLIENT_TAG =
        RESULTS.internal("client-tag", ResultRecordDecoder.reservedEncodingOffset() + Short.BYTES, Short.BYTES);

    /** The values of {@link #LEAVER}. */
    private static final int OWN_RANK = 1;
    private static final int LEFT_SIDE = 2;

    private final ResultsEncoder results = new ResultsEncoder();
    private final ReportedRanks ranks;
    private final Table table;
    private final Slab slab;
    private final NodeDirectory nodes;
    private final OutboxWriter outboxes;
    private final LongSupplier resultIds;
    private final FeatureLevel level;

    ResultLog(final Directories directories, final OutboxWriter outboxes, final LongSupplier resultIds)
    {
        this.resultIds = resultIds;
        this.outboxes = outboxes;
        table = directories.tables().add(RESULTS);
        slab = table.slab();
        ranks = new ReportedRanks(directories);
        nodes = directories.nodes();
        level = directories.settings().level();
    }

    /** Returns the id of the result if it changes the ratings of accounts, and otherwise 0. */
    long add(final long queue, final ReportResultDecoder command, final Slab rosters, final GroupIndex byInstance)
    {
        ranks.read(command);
        int players = 0;
        boolean hasAccount = false;
        for (int row = byInstance.first(command.instanceId()); row != Slab.NONE; row = byInstance.next(row))
        {
            players += ranks.of(rosters, row) == 0 ? 0 : 1;
            hasAccount |= RosterFields.accountId(rosters, row) != 0;
        }
        final long resultId = hasAccount ? resultIds.getAsLong() : 0;
        final long firstSeq = table.nextId();
        for (int row = byInstance.first(command.instanceId()); row != Slab.NONE; row = byInstance.next(row))
        {
            if (ranks.of(rosters, row) != 0)
            {
                final int slot = append(rosters, row);
                slab.put(slot, QUEUE, queue);
                slab.put(slot, RESULT_ID, resultId);
                slab.put(slot, PLAYERS, players);
                slab.put(slot, PLAYERS_LEFT, firstSeq + players - table.nextId());
                slab.put(slot, IS_REPLACED, isReplaced(rosters, byInstance, row) ? 1 : 0);
                slab.put(slot, LEAVER, ranks.hasLeftSide(rosters, byInstance, row) ? LEFT_SIDE :
                    ranks.hasOwnRank(rosters, row) ? OWN_RANK : 0);
            }
        }
        outboxes.sendToAll(nodes, NodeKind.MATCH, encode(firstSeq));
        return players > 1 ? resultId : 0;
    }

    /** True if a later player has had the same seat, and is rated. */
    private boolean isReplaced(final Slab rosters, final GroupIndex byInstance, final int row)
    {
        for (int later = byInstance.next(row); later != Slab.NONE; later = byInstance.next(later))
        {
            if (rosters.get(later, RosterFields.SEAT) == rosters.get(row, RosterFields.SEAT) &&
                ranks.of(rosters, later) != 0)
            {
                return true;
            }
        }
        return false;
    }

    private int append(final Slab rosters, final int row)
    {
        if (slab.isFull())
        {
            table.remove(table.find(oldestSeq()));
        }
        final int slot = table.allocate();
        slab.put(slot, ID, table.takeId());
        slab.put(slot, RATING_KEY, RosterFields.ratingKey(rosters, row));
        slab.put(slot, CLIENT_TAG, rosters.get(row, RosterFields.CLIENT_TAG));
        slab.put(slot, ACCOUNT, RosterFields.accountId(rosters, row));
        slab.put(slot, TEAM, rosters.get(row, RosterFields.TEAM));
        slab.put(slot, RANK, ranks.of(rosters, row));
        table.link(slot);
        return slot;
    }

    void on(final Node from, final ReadResultsDecoder command)
    {
        outboxes.send(from, encode(Math.max(oldestSeq(), Math.min(command.afterSeq(), table.nextId() - 1) + 1)));
    }

    /** True if visitors are rated, and the results no longer reach back far enough to compute their ratings again. */
    public static boolean needsRatingFile(final Tables tables)
    {
        final Table results = tables.get(tables.indexOf(RESULTS.templateId()));
        final long oldestSeq = results.nextId() - results.slab().count();

        return oldestSeq > 1 && LongStream.range(oldestSeq, results.nextId())
            .anyMatch((seq) -> results.slab().get(results.find(seq), ACCOUNT) <= 0);
    }

    private long oldestSeq()
    {
        return table.nextId() - slab.count();
    }

    private int encode(final long firstSeq)
    {
        final int rowBytes = level.has(Capability.CLIENT_TAGS) ?
            ResultsEncoder.RowsEncoder.sbeBlockLength() : ResultsEncoder.RowsEncoder.clientTagEncodingOffset();
        final int rowsMax = level.inForce() < FeatureLevel.WORLD ?
            ResultsEncoder.RowsEncoder.countMaxValue() : ROWS_BYTES_MAX / rowBytes;
        final int count = (int)Math.min(rowsMax, table.nextId() - firstSeq);
        final ResultsEncoder.RowsEncoder rows = results.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .firstSeq(firstSeq).oldestSeq(oldestSeq()).latestSeq(table.nextId() - 1).rowsCount(count);
        for (int i = 0; i < count; i++)
        {
            final int slot = table.find(firstSeq + i);
            rows.next().queue(slab.get(slot, QUEUE)).ratingKey(slab.get(slot, RATING_KEY))
                .accountId(slab.get(slot, ACCOUNT)).resultId(slab.get(slot, RESULT_ID))
                .clientTag((int)slab.get(slot, CLIENT_TAG))
                .team((short)slab.get(slot, TEAM)).rank((short)slab.get(slot, RANK))
                .playersLeft((short)slab.get(slot, PLAYERS_LEFT)).players((short)slab.get(slot, PLAYERS))
                .isReplaced(slab.get(slot, IS_REPLACED) == 0 ? BooleanType.FALSE : BooleanType.TRUE)
                .hasOwnRank(slab.get(slot, LEAVER) == OWN_RANK ? BooleanType.TRUE : BooleanType.FALSE)
                .hasLeftTeam(slab.get(slot, LEAVER) == LEFT_SIDE ? BooleanType.TRUE : BooleanType.FALSE);
        }
        return results.limit();
    }
}
