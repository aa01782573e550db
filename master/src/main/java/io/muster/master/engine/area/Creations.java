package io.muster.master.engine.area;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.CreatedForCallerEncoder;
import io.muster.codecs.CreationRecordDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.index.UniqueIndex;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;

import static io.muster.master.engine.index.IndexDefinition.Kind.UNIQUE;
import static io.muster.master.engine.slab.Slab.NONE;

/** The outcomes of the latest commands of services, so that a command that is repeated through any node counts once. */
final class Creations
{
    /** Beyond this number the oldest key is forgotten. */
    private static final int KEYS_MAX = 16_384;

    private static final TableDefinition CREATIONS =
        new TableDefinition("creations", CreationRecordDecoder.TEMPLATE_ID, CreationRecordDecoder.BLOCK_LENGTH)
            .limit(KEYS_MAX)
            .neverWarns()
            .recordBytes(88)
            .firstLevel(Capability.GROUP_TRAVEL.level());

    private static final Field ID = CREATIONS.id("id", CreationRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    private static final Field KEY =
        CREATIONS.number("key", CreationRecordDecoder.keyEncodingOffset(), Long.BYTES, UNIQUE);
    private static final Field INSTANCE =
        CREATIONS.number("instance", CreationRecordDecoder.instanceIdEncodingOffset(), Long.BYTES);
    private static final Field CODE =
        CREATIONS.number("code", CreationRecordDecoder.codeEncodingOffset(), Integer.BYTES);
    private static final Field IS_DONE = CREATIONS.flag("done", CreationRecordDecoder.isDoneEncodingOffset());

    private final CreatedForCallerEncoder created = new CreatedForCallerEncoder();
    private final Table table;
    private final Slab slab;
    private final UniqueIndex byKey;
    private final OutboxWriter outboxes;

    Creations(final Tables tables, final OutboxWriter outboxes)
    {
        table = tables.add(CREATIONS);
        slab = table.slab();
        byKey = (UniqueIndex)table.index(UNIQUE, KEY);
        this.outboxes = outboxes;
    }

    boolean contains(final long key)
    {
        return byKey.find(key) != NONE;
    }

    /** Adds a key that is not 0. @param instanceId 0 if the command is refused. */
    void add(final long key, final long instanceId)
    {
        if (slab.isFull())
        {
            table.remove(table.find(table.nextId() - KEYS_MAX));
        }

        final int record = table.allocate();
        slab.put(record, ID, table.takeId());
        slab.put(record, KEY, key);
        slab.put(record, INSTANCE, instanceId);
        table.link(record);
    }

    /** Stores the outcome, unless the key is forgotten. */
    void finish(final long key, final RefusalCode code)
    {
        final int record = byKey.find(key);
        if (record != NONE)
        {
            slab.put(record, IS_DONE, 1);
            slab.put(record, CODE, code.value());
        }
    }

    /** Sends the outcome of a key that the table contains. */
    void reply(final Node to, final long key)
    {
        final int record = byKey.find(key);
        final RefusalCode code = RefusalCode.get((int)slab.get(record, CODE));
        outboxes.send(to, created.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .key(key)
            .instanceId(code == RefusalCode.NONE ? slab.get(record, INSTANCE) : 0)
            .code(code)
            .isDone(slab.get(record, IS_DONE) == 0 ? BooleanType.FALSE : BooleanType.TRUE)
            .limit());
    }
}
