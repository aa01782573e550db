package io.muster.world.store;

import io.muster.codecs.world.SlotTable;
import io.muster.node.error.ErrorCode;
import io.muster.world.sql.Sql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Moves slots between shards in three transactions: {@link #leave} in the source, {@link #arrive} in the target, and
 * {@link #clear} in the source. The slots pause between the first two, so they never have two homes.
 * <p>
 * Each step checks the slots' rows under a lock, and does nothing if it has been done. So a mover may die at any
 * statement, and any number of movers may run at once.
 */
final class SlotMover
{
    private static final int BATCH_SLOTS_MAX = 128;
    /** A batch takes no further slot beyond so many owners, which keeps its pause short. */
    private static final int BATCH_OWNERS_MAX = 64;
    private static final int COPY_ROWS_MAX = 128;

    private final ShardMap shards;

    SlotMover(final ShardMap shards)
    {
        this.shards = shards;
    }

    /** Returns the rows of the slots in a shard, and tells the map about them. */
    List<SlotRow> readSlots(final SqlBackend backend)
    {
        final List<SlotRow> rows = backend.database.read(SlotRow::readAll);
        rows.forEach((row) -> shards.learn(row.slot(), row.shard()));
        return rows;
    }

    /** Moves one batch of the slots that are not in their planned shard. */
    MoveProgress moveNext()
    {
        final int shardCount = shards.all().size();
        final int[] plan = ShardMap.planOf(shardCount);
        int left = 0;
        boolean hasMoved = false;
        // In ascending order, a slot that another mover takes away meanwhile is seen in its next shard.
        for (int number = 0; number < shardCount - 1; number++)
        {
            final SqlBackend source = backendOf(number);
            final List<SlotRow> rows = readSlots(source);
            finish(source, rows);
            final List<Integer> due = rows.stream().filter((row) -> row.shard() == source.number)
                .map(SlotRow::slot).filter((slot) -> plan[slot] > source.number).toList();
            left += due.size();
            if (!hasMoved && !due.isEmpty())
            {
                final SqlBackend target = backendOf(plan[due.get(0)]);
                final List<Integer> batch =
                    batchOf(source, due.stream().filter((slot) -> plan[slot] == target.number).toList());
                // A target that is away must fail the step before the slots pause.
                target.database.read(target::revision);
                leave(source, batch, target.number);
                finishLeaving(source);
                left -= batch.size();
                hasMoved = true;
            }
        }
        return new MoveProgress(left, Math.max(left, shardCount == 1 ? 0 : SlotTable.SLOTS / shardCount));
    }

    private SqlBackend backendOf(final int number)
    {
        final Shard shard = number < shards.all().size() ? shards.get(number) : null;
        if (shard == null || shard.availability() == Shard.Availability.AWAY)
        {
            throw ErrorCode.STORE_AWAY.exception(
                "shard " + number + " is away" + (shard == null ? "" : ": " + shard.problem()));
        }
        if (shard.availability() == Shard.Availability.OPENING)
        {
            shard.backend.open();
        }
        return (SqlBackend)shard.backend;
    }

    private static List<Integer> batchOf(final SqlBackend source, final List<Integer> due)
    {
        final List<Integer> slots = due.subList(0, Math.min(due.size(), BATCH_SLOTS_MAX));
        final Integer last = source.database.read((sql) -> sql.first("SELECT slot FROM store_owners WHERE " +
            StoreSchema.slotIn(slots) + " ORDER BY slot LIMIT 1 OFFSET ?", (row) -> row.getInt(1), BATCH_OWNERS_MAX));
        return last == null ? slots : slots.subList(0, slots.indexOf(last) + 1);
    }

    /** Finishes the moves out of a shard that have begun. */
    void finishLeaving(final SqlBackend source)
    {
        finish(source, readSlots(source));
    }

    private void finish(final SqlBackend source, final List<SlotRow> rows)
    {
        rows.stream().filter(SlotRow::isLeaving).collect(Collectors.groupingBy(
            SlotRow::shard, Collectors.mapping(SlotRow::slot, Collectors.toList()))).forEach((target, slots) ->
            {
                arrive(source, slots, backendOf(target));
                clear(source, slots);
            });
    }

    /** Waits for the writes that run, and lets the source refuse all later operations of the slots. */
    static void leave(final SqlBackend source, final List<Integer> slots, final int target)
    {
        source.database.write((sql) ->
        {
            lock(sql, slots, "shard = " + source.number);
            sql.update("UPDATE store_slots SET shard = ?, is_leaving = TRUE WHERE shard = ? AND " +
                StoreSchema.slotIn(slots), target, source.number);
            SqlBackend.advanceRevision(sql);
            return null;
        });
    }

    /** Copies the rows, and lets the target serve the slots. No mover clears the source while the lock is held. */
    static void arrive(final SqlBackend source, final List<Integer> slots, final SqlBackend target)
    {
        target.database.write((sql) ->
        {
            final List<Integer> missing = lock(sql, slots, "shard < " + target.number);
            if (!missing.isEmpty())
            {
                copy(source, "store_owners", missing, sql);
                StoreSchema.OWNED_TABLES.forEach((table) -> copy(source, table, missing, sql));
                source.database.read((from) -> SqlEventQueue.copy(from, missing, sql));
                sql.update("UPDATE store_slots SET shard = ? WHERE " + StoreSchema.slotIn(missing), target.number);
                SqlBackend.advanceRevision(sql);
            }
            return null;
        });
    }

    /** Locks the rows in the order in which writes lock them, so that the two do not deadlock. */
    private static List<Integer> lock(final Sql sql, final List<Integer> slots, final String condition)
        throws SQLException
    {
        return sql.list("SELECT slot FROM store_slots WHERE " + StoreSchema.slotIn(slots) + " AND " + condition +
            " ORDER BY slot" + sql.forUpdate(), (row) -> row.getInt(1));
    }

    private static void copy(final SqlBackend source, final String table, final List<Integer> slots, final Sql target)
    {
        source.database.read((sql) ->
        {
            final List<Object[]> rows = new ArrayList<>();
            sql.stream("SELECT * FROM " + table + " WHERE " + StoreSchema.ownersIn(slots), (row) ->
            {
                final Object[] values = new Object[row.getMetaData().getColumnCount()];
                for (int i = 0; i < values.length; i++)
                {
                    values[i] = row.getObject(i + 1);
                }
                rows.add(values);
                if (rows.size() == COPY_ROWS_MAX)
                {
                    insert(target, table, rows);
                }
            });
            insert(target, table, rows);
            return null;
        });
    }

    private static void insert(final Sql target, final String table, final List<Object[]> rows) throws SQLException
    {
        if (!rows.isEmpty())
        {
            target.batch("INSERT INTO " + table + " VALUES (" +
                String.join(", ", Collections.nCopies(rows.get(0).length, "?")) + ")", rows);
            rows.clear();
        }
    }

    /** Deletes the rows of slots that have arrived in their target. */
    static void clear(final SqlBackend source, final List<Integer> slots)
    {
        source.database.write((sql) ->
        {
            lock(sql, slots, "is_leaving");
            for (final String table : StoreSchema.OWNED_TABLES)
            {
                sql.update("DELETE FROM " + table + " WHERE " + StoreSchema.ownersIn(slots));
            }
            sql.update("DELETE FROM store_events WHERE " + StoreSchema.ownersIn(slots));
            sql.update("DELETE FROM store_owners WHERE " + StoreSchema.slotIn(slots));
            sql.update("UPDATE store_slots SET is_leaving = FALSE WHERE " + StoreSchema.slotIn(slots));
            SqlBackend.advanceRevision(sql);
            return null;
        });
    }
}
