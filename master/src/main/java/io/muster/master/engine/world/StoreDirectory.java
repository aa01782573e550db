package io.muster.master.engine.world;

import io.muster.codecs.StoreRecordDecoder;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;

import java.util.List;
import java.util.stream.Stream;

/** The one record that the master keeps about the store. It is created when it is first needed. */
public final class StoreDirectory
{
    /** Fences follow the time of the log, so they also rise after the masters were restored or lost their data. */
    private static final long FENCES_PER_MS = 1_024;
    private static final long RECORD_ID = 1;

    private static final TableDefinition STORE =
        new TableDefinition("store", StoreRecordDecoder.TEMPLATE_ID, StoreRecordDecoder.BLOCK_LENGTH)
            .limit(1)
            .recordBytes(64)
            .firstLevel(FeatureLevel.WORLD);
    private static final Field ID = STORE.id("id", StoreRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    static final Field STORE_ID = STORE.number("store", StoreRecordDecoder.storeIdEncodingOffset(), Long.BYTES);
    static final Field ACCOUNTS_ID =
        STORE.number("accounts", StoreRecordDecoder.accountsIdEncodingOffset(), Long.BYTES);
    static final Field EPOCH = STORE.number("epoch", StoreRecordDecoder.epochEncodingOffset(), Long.BYTES);
    static final Field NODES = STORE.number("nodes", StoreRecordDecoder.nodesEncodingOffset(), Integer.BYTES);
    private static final Field FENCE = STORE.number("fence", StoreRecordDecoder.fenceEncodingOffset(), Long.BYTES);

    private final Table table;
    private final LogClock clock;

    /** @param tables receives the table. */
    public StoreDirectory(final Tables tables, final LogClock clock)
    {
        table = tables.add(STORE);
        this.clock = clock;
    }

    /** Returns a number that is higher than all earlier ones, also those of earlier histories of the cluster. */
    public long nextFence()
    {
        final long fence = Math.max(get(FENCE) + 1, clock.timestampMs() * FENCES_PER_MS);
        put(FENCE, fence);
        return fence;
    }

    /** Returns the ids of the store and of the accounts in the tables of an engine, as far as they are known. */
    public static List<Long> databaseIds(final Tables tables)
    {
        final Table store = tables.get(tables.indexOf(STORE.templateId()));
        final int slot = store.find(RECORD_ID);
        return slot == Slab.NONE ? List.of() :
            Stream.of(STORE_ID, ACCOUNTS_ID).map((id) -> store.slab().get(slot, id)).filter((id) -> id != 0).toList();
    }

    /** Returns the id of the cluster's store, or 0 if it has none. */
    public long storeId()
    {
        return get(STORE_ID);
    }

    long get(final Field field)
    {
        final int slot = table.find(RECORD_ID);
        return slot == Slab.NONE ? 0 : table.slab().get(slot, field);
    }

    void put(final Field field, final long value)
    {
        int slot = table.find(RECORD_ID);
        if (slot == Slab.NONE)
        {
            slot = table.allocate();
            table.slab().put(slot, ID, RECORD_ID);
            table.link(slot);
        }
        table.slab().put(slot, field, value);
    }
}
