package io.muster.master.engine.leaderboard;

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

    private static final TableDefinition KEYS = new TableDefinition(
        "score-keys", LeaderboardKeyRecordDecoder.TEMPLATE_ID, LeaderboardKeyRecordDecoder.BLOCK_LENGTH)
        .limit(KEYS_MAX)
        .neverWarns()
        .recordBytes(48)
        .firstLevel(FeatureLevel.WORLD);

    private static final Field ID = KEYS.id("id", LeaderboardKeyRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    private static final Field KEY =
        KEYS.number("key", LeaderboardKeyRecordDecoder.keyEncodingOffset(), Long.BYTES, IndexDefinition.Kind.UNIQUE);

    private final Table table;
    private final UniqueIndex byKey;

    AppliedKeys(final Tables tables)
    {
        table = tables.add(KEYS);
        byKey = (UniqueIndex)table.index(IndexDefinition.Kind.UNIQUE, KEY);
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
            table.remove(table.find(table.nextId() - KEYS_MAX));
        }
        final int slot = table.allocate();
        table.slab().put(slot, ID, table.takeId());
        table.slab().put(slot, KEY, key);
        table.link(slot);
    }
}
