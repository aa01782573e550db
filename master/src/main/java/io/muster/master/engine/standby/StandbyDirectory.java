package io.muster.master.engine.standby;

import io.muster.codecs.Cells;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.StandbyRecordDecoder;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.SortedIndex;
import io.muster.master.engine.index.tree.SortedCursor;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.ResultColumn;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;

import java.util.List;

import static io.muster.master.engine.index.IndexDefinition.Kind.GROUP;
import static io.muster.master.engine.index.IndexDefinition.Kind.SORTED_NONZERO;

/** The table of standbys. A record has the id of its instance, and is identified by its slot. */
final class StandbyDirectory
{
    static final int NONE = Slab.NONE;

    /** The values of {@link #PHASE}. */
    static final int ALONE = 1;
    static final int SEEDING = 2;
    static final int READY = 3;
    static final int ENDED = 4;

    static final TableDefinition STANDBYS =
        new TableDefinition("standbys", StandbyRecordDecoder.TEMPLATE_ID, StandbyRecordDecoder.BLOCK_LENGTH)
            .limit(ClusterSetting.STANDBYS_MAX)
            .recordBytes(172)
            .firstLevel(FeatureLevel.SURVIVAL);

    static final Field ID = STANDBYS.id("id", StandbyRecordDecoder.instanceIdEncodingOffset(), Long.BYTES);
    static final Field PHASE = STANDBYS.words(
        "phase", StandbyRecordDecoder.phaseEncodingOffset(), List.of("", "alone", "seeding", "ready", "ended"));
    static final Field NODE =
        STANDBYS.number("node", StandbyRecordDecoder.standbyNodeIdEncodingOffset(), Integer.BYTES, GROUP);
    static final Field EPOCH = STANDBYS.number("epoch", StandbyRecordDecoder.epochEncodingOffset(), Long.BYTES);
    static final Field CODE = STANDBYS.number("code", StandbyRecordDecoder.codeEncodingOffset(), Short.BYTES);
    static final Field MOVE = STANDBYS.number("move", StandbyRecordDecoder.moveIdEncodingOffset(), Long.BYTES, GROUP);
    static final Field FORMER =
        STANDBYS.internal("former", StandbyRecordDecoder.formerNodeIdEncodingOffset(), Integer.BYTES, GROUP);
    static final Field DUE_MS =
        STANDBYS.internal("due-ms", StandbyRecordDecoder.dueMsEncodingOffset(), Long.BYTES, SORTED_NONZERO);
    static final Field COMMANDS =
        STANDBYS.internal("commands", StandbyRecordDecoder.commandCountEncodingOffset(), Long.BYTES);
    static final Field TO = STANDBYS.internal("to", StandbyRecordDecoder.toNodeIdEncodingOffset(), Integer.BYTES);
    static final Field IS_WANTED = STANDBYS.flag("wanted", StandbyRecordDecoder.isWantedEncodingOffset());
    static final Field ALLOWS_FAR =
        STANDBYS.internal("allows-far", StandbyRecordDecoder.allowsFarStandbyEncodingOffset(), Byte.BYTES);
    static final Field ATTEMPTS =
        STANDBYS.internal("attempts", StandbyRecordDecoder.attemptsEncodingOffset(), Byte.BYTES);

    /** The longest name of a RefusalCode. */
    private static final int CODE_TEXT_MAX = 32;

    final Table table;
    final GroupIndex byNode;
    final GroupIndex byMove;
    final GroupIndex byFormer;

    private final SortedCursor cursor = new SortedCursor();
    private final SortedIndex byDue;

    StandbyDirectory(final Tables tables)
    {
        table = tables.add(STANDBYS);
        byNode = (GroupIndex)table.index(GROUP, NODE);
        byMove = (GroupIndex)table.index(GROUP, MOVE);
        byFormer = (GroupIndex)table.index(GROUP, FORMER);
        byDue = (SortedIndex)table.index(SORTED_NONZERO, DUE_MS);
        table.show(ResultColumn.text("code", CODE_TEXT_MAX, (into, index, record, nowMs) ->
            Cells.putText(into, index, get(record, CODE) == 0 ? "" : RefusalCode.get((int)get(record, CODE)).name()))
            .insteadOf(CODE));
    }

    /** Returns the record of an instance, which is new if it had none. Returns {@link #NONE} if the table is full. */
    int open(final long instanceId)
    {
        int record = table.find(instanceId);
        if (record == NONE && !table.slab().isFull())
        {
            record = table.allocate();
            table.slab().put(record, ID, instanceId);
            table.slab().put(record, PHASE, ALONE);
            table.link(record);
        }
        return record;
    }

    /** Removes a record that has no purpose any more. */
    void removeIfIdle(final int record)
    {
        if (get(record, NODE) == 0 && get(record, FORMER) == 0 && get(record, MOVE) == 0 && get(record, IS_WANTED) == 0)
        {
            table.remove(record);
        }
    }

    /** Returns the record that has been due for longest, or {@link #NONE}. */
    int firstDue(final long nowMs)
    {
        cursor.seek(byDue.tree(), 1, 0);
        return cursor.slot() != NONE && cursor.value() <= nowMs ? cursor.slot() : NONE;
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
