package io.muster.world.store;

import io.muster.codecs.Capability;
import io.muster.codecs.world.SlotTable;
import io.muster.node.error.ErrorCode;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.sql.Sql;
import io.muster.world.sql.SqlDatabase;

import java.nio.file.Files;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** One shard in SQLite or PostgreSQL. A group of operations is one transaction. */
final class SqlBackend implements Backend
{
    /** Without many writes, SQLite would keep deleted texts in its files for months. */
    private static final int SLOTS_PER_EMPTIED_LOG = 1_024;
    private static final int POSTGRES_WRITERS = 4;
    /** For the keeper, a mover, an audit and the search for due work. */
    private static final int SPARE_CONNECTIONS = 4;

    final SqlDatabase database;
    final int number;

    private final boolean isSqlite;
    private final IntSupplier level;
    private final SqlEventQueue events;

    /** The random id of this database; that of the first shard is the id of the store. */
    private volatile long id;
    private boolean isMigrated;

    /** @param id from the list of shards; 0 for the first shard. */
    SqlBackend(
        final DatabaseUrl url,
        final Supplier<String> password,
        final int number,
        final long id,
        final EventOutlets outlets,
        final IntSupplier level)
    {
        this.number = number;
        this.id = id;
        this.level = level;
        isSqlite = url.product() == DatabaseUrl.Product.SQLITE;
        database = new SqlDatabase(url, password, writers() + Shard.READERS + SPARE_CONNECTIONS +
            2 * outlets.sinks().size(), level);
        events = new SqlEventQueue(database, outlets);
    }

    @Override
    public EventQueue events()
    {
        return events;
    }

    @Override
    public int writers()
    {
        return isSqlite ? 1 : POSTGRES_WRITERS;
    }

    /** Only the first call migrates, so a database that is replaced later does not become a new, empty store. */
    @Override
    public synchronized long open()
    {
        if (!isMigrated)
        {
            if (number > 0 && isSqlite && !Files.exists(database.url().file()))
            {
                throw ErrorCode.DATABASE_UNUSABLE.exception("the shard " + database.url() + " does not exist");
            }
            final long found = database.migrate(StoreSchema.SCHEMA);
            id = id == 0 ? found : id;
            isMigrated = true;
        }
        return database.write((sql) ->
        {
            if (number == 0)
            {
                sql.update("UPDATE store_shard SET number = 0, store_id = ? WHERE number = ?", id,
                    StoreSchema.UNCLAIMED);
            }
            revision(sql);
            advanceRevision(sql);
            return id;
        });
    }

    long id()
    {
        return id;
    }

    /** Returns a number that changes with the slots and the list of shards, and checks the identity of the database. */
    long revision(final Sql sql) throws SQLException
    {
        final Long revision = sql.first("SELECT revision FROM store_shard, muster_schema WHERE name = ? AND id = ? " +
            "AND number = ?", (row) -> row.getLong(1), StoreSchema.SCHEMA.name(), id, number);
        if (revision == null)
        {
            throw ErrorCode.STORE_FOREIGN.exception(database.url() + " is not shard " + number + " of this store");
        }
        return revision;
    }

    static void advanceRevision(final Sql sql) throws SQLException
    {
        sql.update("UPDATE store_shard SET revision = revision + 1");
    }

    @Override
    public void run(final List<Operation<?>> group, final boolean isWrite)
    {
        if (isWrite)
        {
            database.write((sql) -> write(sql, group));
            return;
        }
        // A read locks nothing, so it loads the owners before it knows that they are at home.
        final Map<Integer, Integer> shards = new HashMap<>();
        final Map<Long, OwnerRows> rows = database.read((sql) ->
        {
            queueSlots(sql, group, "", shards);
            return new GroupLoader(sql).load(group, false);
        });
        keepThoseAtHome(group, shards).forEach((operation) -> operation.apply(rows.get(operation.owner)));
    }

    /** A write locks the rows of its slots, so a slot leaves either before the write or after its commit. */
    private Void write(final Sql sql, final List<Operation<?>> group) throws SQLException
    {
        final Map<Integer, Integer> shards = new HashMap<>();
        queueSlots(sql, group, isSqlite ? "" : " FOR SHARE", shards);
        final GroupLoader loader = new GroupLoader(sql);
        final Map<Long, OwnerRows> rows = loader.load(group, true);
        sql.flush();
        final List<Operation<?>> here = keepThoseAtHome(group, shards);
        loader.lockNewOwners(here);
        final GroupSaver saver = new GroupSaver();
        final List<Object[]> eventRows = new ArrayList<>();
        for (final Operation<?> operation : here)
        {
            final OwnerChanges changes = operation.apply(rows.get(operation.owner));
            if (operation instanceof EraseOperation erasure)
            {
                erase(sql, erasure);
            }
            if (changes != null)
            {
                saver.add(operation.owner, rows.get(operation.owner), changes);
                eventRows.addAll(events.rowsOf(operation.owner, changes.entries(), operation.nowMs));
            }
        }
        saver.save(sql);
        return SqlEventQueue.insert(sql, eventRows);
    }

    /** A node of 0.5 that repeats an erasure takes the tombstone for its end, so until then there are no parts. */
    private void erase(final Sql sql, final EraseOperation erasure) throws SQLException
    {
        do
        {
            erasure.hasMoreRows = GroupSaver.deleteRowsOf(sql, erasure.owner);
        }
        while (erasure.hasMoreRows && level.getAsInt() < Capability.ONE_BEHAVIOUR.level());
    }

    private static void queueSlots(
        final Sql sql, final List<Operation<?>> group, final String lock, final Map<Integer, Integer> shards)
        throws SQLException
    {
        sql.queueForEachKey("SELECT slot, shard FROM store_slots WHERE slot = ?" + lock,
            group.stream().map((it) -> SlotTable.slotOf(it.owner)).sorted().map((it) -> new Object[]{ it }).toList(),
            (row) -> shards.put(row.getInt(1), row.getInt(2)));
    }

    private List<Operation<?>> keepThoseAtHome(final List<Operation<?>> group, final Map<Integer, Integer> shards)
    {
        for (final Operation<?> operation : group)
        {
            final int shard = shards.get(SlotTable.slotOf(operation.owner));
            operation.otherShard = shard == number ? null : shard;
        }
        return group.stream().filter((operation) -> operation.otherShard == null).toList();
    }

    @Override
    public List<Long> dueOwners(final long beforeMs, final int ownersMax)
    {
        return database.read((sql) -> !sql.has(StoreSchema.DUE) ? List.of() : sql.list(
            "SELECT owner FROM store_documents WHERE collection = '.muster' AND name < ? ORDER BY name LIMIT ?",
            (row) -> row.getLong(1), DueNames.digitsOf(beforeMs), ownersMax));
    }

    @Override
    public void purge(final int slot, final long nowMs)
    {
        purgeMarks(slot, nowMs);
        purgeLists(slot, nowMs);
        if (slot % SLOTS_PER_EMPTIED_LOG == 0)
        {
            database.emptyLog();
        }
    }

    /** Deletes the expired marks of one slot. An index on their time would slow down every write. */
    void purgeMarks(final int slot, final long nowMs)
    {
        database.write((sql) -> sql.update("DELETE FROM store_marks WHERE time_ms < ? AND " +
            StoreSchema.ownersIn(List.of(slot)), nowMs - Mark.KEPT_MS));
    }

    /** Deletes the expired entries of the lists of one slot. Readers pass over such entries until then. */
    void purgeLists(final int slot, final long nowMs)
    {
        database.write((sql) -> sql.update("DELETE FROM store_list_entries WHERE expires_ms <= ? AND " +
            StoreSchema.ownersIn(List.of(slot)), nowMs));
    }

    @Override
    public void close()
    {
        database.close();
    }
}
