package io.muster.master.engine.area;

import io.muster.codecs.Capability;
import io.muster.codecs.ExpectedMemberRecordDecoder;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.SortedIndex;
import io.muster.master.engine.index.tree.SortedCursor;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;

import static io.muster.master.engine.index.IndexDefinition.Kind.GROUP;
import static io.muster.master.engine.index.IndexDefinition.Kind.SORTED_NONZERO;
import static io.muster.master.engine.slab.Slab.NONE;

/**
 * The users for which layers keep room, since members of their parties have gone there. Without this, strangers would
 * fill a layer while a party arrives one by one. A record has the id of its user.
 */
final class ExpectedMembers
{
    /** The time for which a layer expects a member. */
    static final long EXPECTED_MS = 60_000;

    /** No room is kept for further users. */
    private static final int EXPECTED_MAX = 16_384;

    private static final TableDefinition EXPECTED = new TableDefinition(
        "expected", ExpectedMemberRecordDecoder.TEMPLATE_ID, ExpectedMemberRecordDecoder.BLOCK_LENGTH)
        .limit(EXPECTED_MAX)
        .neverWarns()
        .recordBytes(144)
        .firstLevel(Capability.GROUP_TRAVEL.level());

    private static final Field USER = EXPECTED.id("id", ExpectedMemberRecordDecoder.userIdEncodingOffset(), Long.BYTES);
    private static final Field LAYER =
        EXPECTED.number("layer", ExpectedMemberRecordDecoder.instanceIdEncodingOffset(), Long.BYTES, GROUP);
    private static final Field DUE_MS =
        EXPECTED.internal("due-ms", ExpectedMemberRecordDecoder.dueMsEncodingOffset(), Long.BYTES, SORTED_NONZERO);

    private final SortedCursor cursor = new SortedCursor();
    private final Table table;
    private final Slab slab;
    private final GroupIndex byLayer;
    private final SortedIndex byDue;

    ExpectedMembers(final Tables tables)
    {
        table = tables.add(EXPECTED);
        slab = table.slab();
        byLayer = (GroupIndex)table.index(GROUP, LAYER);
        byDue = (SortedIndex)table.index(SORTED_NONZERO, DUE_MS);
    }

    /** Lets a layer expect a user, in place of any other layer. Does nothing below the level of the table. */
    void add(final long userId, final long instanceId, final long nowMs)
    {
        remove(userId);
        if (table.isInLevel() && !slab.isFull())
        {
            final int record = table.allocate();
            slab.put(record, USER, userId);
            slab.put(record, LAYER, instanceId);
            slab.put(record, DUE_MS, nowMs + EXPECTED_MS);
            table.link(record);
        }
    }

    void remove(final long userId)
    {
        if (slab.count() > 0 && table.find(userId) != NONE)
        {
            table.remove(table.find(userId));
        }
    }

    int countIn(final long instanceId)
    {
        return slab.count() == 0 ? 0 : byLayer.count(instanceId);
    }

    /** Removes the records that are due. Those of removed users and closed layers end in this way too. */
    void expire(final long nowMs)
    {
        while (slab.count() > 0)
        {
            cursor.seek(byDue.tree(), 1, 0);
            if (cursor.value() > nowMs)
            {
                return;
            }

            table.remove(cursor.slot());
        }
    }
}
