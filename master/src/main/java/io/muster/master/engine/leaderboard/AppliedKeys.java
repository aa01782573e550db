package io.muster.master.engine.leaderboard;

import io.muster.codecs.CallKeyRecordDecoder;
import io.muster.codecs.Capability;
import io.muster.codecs.LeaderboardKeyRecordDecoder;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.index.UniqueIndex;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;

/** The keys of the latest commands of operators, so that a command that is repeated through any node counts once. */
final class AppliedKeys
{
    /** Beyond this number the oldest key is forgotten. */
    static final int KEYS_MAX = 2_048;

    /** The same for the scores of services, which are many more, and must not push out the keys of operators. */
    private static final int CALL_KEYS_MAX = 32_768;

    static final KeyTable OF_OPERATORS = new KeyTable(new TableDefinition(
        "score-keys", LeaderboardKeyRecordDecoder.TEMPLATE_ID, LeaderboardKeyRecordDecoder.BLOCK_LENGTH)
        .firstLevel(FeatureLevel.WORLD).recordBytes(48), KEYS_MAX);
    static final KeyTable OF_SERVICES = new KeyTable(new TableDefinition(
        "call-keys", CallKeyRecordDecoder.TEMPLATE_ID, CallKeyRecordDecoder.BLOCK_LENGTH)
        .firstLevel(Capability.SERVICES.level()).recordBytes(72), CALL_KEYS_MAX);

    private final KeyTable fields;
    private final Table table;
    private final UniqueIndex byKey;

    /** The records of both tables have the same fields. */
    record KeyTable(TableDefinition definition, int keysMax, Field id, Field key)
    {
        KeyTable(final TableDefinition table, final int keysMax)
        {
            this(table.limit(keysMax).neverWarns(), keysMax,
                table.id("id", LeaderboardKeyRecordDecoder.recordIdEncodingOffset(), Long.BYTES),
                table.number("key", LeaderboardKeyRecordDecoder.keyEncodingOffset(), Long.BYTES,
                IndexDefinition.Kind.UNIQUE));
        }
    }

    AppliedKeys(final Tables tables, final KeyTable fields)
    {
        this.fields = fields;
        table = tables.add(fields.definition);
        byKey = (UniqueIndex)table.index(IndexDefinition.Kind.UNIQUE, fields.key);
    }

    /** False for the key 0, which the commands of games have. */
    boolean contains(final long key)
    {
        return byKey.find(key) != Slab.NONE;
    }

    void add(final long key)
    {
        if (table.slab().isFull())
        {
            table.remove(table.find(table.nextId() - fields.keysMax));
        }
        final int slot = table.allocate();
        table.slab().put(slot, fields.id, table.takeId());
        table.slab().put(slot, fields.key, key);
        table.link(slot);
    }
}
