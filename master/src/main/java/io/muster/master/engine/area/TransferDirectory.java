package io.muster.master.engine.area;

import io.muster.codecs.Capability;
import io.muster.codecs.TransferRecordDecoder;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.SortedIndex;
import io.muster.master.engine.index.tree.SortedCursor;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;

import static io.muster.master.engine.index.IndexDefinition.Kind.GROUP;
import static io.muster.master.engine.index.IndexDefinition.Kind.SORTED_NONZERO;

/** The table of transfers. A record has the id of its user, and is identified by its slot. */
final class TransferDirectory
{
    /** The values of {@link #PHASE}. */
    static final int LEAVING = 1;
    static final int ARRIVING = 2;
    static final int RETURNING = 3;

    private static final int TRANSFERS_MAX = 4_096;
    private static final int RELEASED_TRANSFERS_MAX = 1_024;

    private static final TableDefinition TRANSFERS =
        new TableDefinition("transfers", TransferRecordDecoder.TEMPLATE_ID, TransferRecordDecoder.BLOCK_LENGTH)
            .limit(TRANSFERS_MAX)
            .limitBelow(Capability.GROUP_TRAVEL.level(), RELEASED_TRANSFERS_MAX)
            .recordBytes(412)
            .firstLevel(FeatureLevel.SURVIVAL);

    static final Field USER = TRANSFERS.id("id", TransferRecordDecoder.userIdEncodingOffset(), Long.BYTES);
    static final Field PHASE = TRANSFERS.words(
        "phase", TransferRecordDecoder.phaseEncodingOffset(), List.of("", "leaving", "arriving", "returning"));
    static final Field KEPT_IN =
        TRANSFERS.number("kept-in", TransferRecordDecoder.keptInstanceIdEncodingOffset(), Long.BYTES, GROUP);
    static final Field KEPT_SEAT =
        TRANSFERS.number("kept-seat", TransferRecordDecoder.keptSeatEncodingOffset(), Byte.BYTES);
    static final Field ATTEMPTS =
        TRANSFERS.number("attempts", TransferRecordDecoder.attemptsEncodingOffset(), Byte.BYTES);
    static final Field TRANSFER_ID =
        TRANSFERS.internal("transfer", TransferRecordDecoder.transferIdEncodingOffset(), Long.BYTES);
    static final Field DUE_MS =
        TRANSFERS.internal("due-ms", TransferRecordDecoder.dueMsEncodingOffset(), Long.BYTES, SORTED_NONZERO);
    private static final Field STATE = TRANSFERS.internal(
        "state", TransferRecordDecoder.stateEncodingOffset(), TransferRecordDecoder.stateEncodingLength());
    private static final Field STATE_BYTES =
        TRANSFERS.internal("state-bytes", TransferRecordDecoder.stateBytesEncodingOffset(), Short.BYTES);

    final Table table;
    final GroupIndex byKept;

    private final SortedCursor cursor = new SortedCursor();
    private final UnsafeBuffer state = new UnsafeBuffer(0, 0);
    private final SortedIndex byDue;

    TransferDirectory(final Tables tables)
    {
        table = tables.add(TRANSFERS);
        byKept = (GroupIndex)table.index(GROUP, KEPT_IN);
        byDue = (SortedIndex)table.index(SORTED_NONZERO, DUE_MS);
    }

    boolean isEmpty()
    {
        return table.slab().count() == 0;
    }

    /** Returns the transfer of a user, or {@link Slab#NONE}. */
    int of(final long userId)
    {
        return isEmpty() ? Slab.NONE : table.find(userId);
    }

    /** Adds a transfer that is leaving. The table must have room. */
    int open(final long userId)
    {
        return open(userId, table.takeId());
    }

    /** Adds the transfer of a member of a journey, with the id of the journey. */
    int open(final long userId, final long transferId)
    {
        final int record = table.allocate();
        table.slab().put(record, USER, userId);
        table.slab().put(record, TRANSFER_ID, transferId);
        table.slab().put(record, PHASE, LEAVING);
        table.link(record);
        return record;
    }

    /** True for a record in a phase, and false for {@link Slab#NONE}. */
    boolean isIn(final int record, final int phase)
    {
        return record != Slab.NONE && get(record, PHASE) == phase;
    }

    void setState(final int record, final DirectBuffer bytes)
    {
        put(record, STATE_BYTES, bytes.capacity());
        table.slab().putText(record, STATE, bytes, 0, bytes.capacity());
    }

    /** Returns the state as a whole buffer, which is valid until the next call. */
    DirectBuffer state(final int record)
    {
        state.wrap(
            table.slab().buffer(record), table.slab().offset(record) + STATE.offset(), (int)get(record, STATE_BYTES));
        return state;
    }

    /** Returns the record that has been due for longest, or {@link Slab#NONE}. */
    int firstDue(final long nowMs)
    {
        if (isEmpty())
        {
            return Slab.NONE;
        }

        cursor.seek(byDue.tree(), 1, 0);
        return cursor.slot() != Slab.NONE && cursor.value() <= nowMs ? cursor.slot() : Slab.NONE;
    }

    long get(final int record, final Field field)
    {
        return table.slab().get(record, field);
    }

    void put(final int record, final Field field, final long value)
    {
        table.put(record, field, value);
    }
}
