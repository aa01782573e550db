package io.muster.world.store;

import io.muster.world.sql.Sql;

import java.sql.SQLException;
import java.util.List;

/**
 * The row of a slot in one shard.
 *
 * @param shard     the shard's own number while it serves the slot. A higher number names the shard to which the slot
 *                  has moved, and a lower number means that the slot has never been here.
 * @param isLeaving true from the start of a move until the rows of the slot are deleted here.
 */
record SlotRow(int slot, int shard, boolean isLeaving)
{
    /** Returns the rows of all slots in their order. */
    static List<SlotRow> readAll(final Sql sql) throws SQLException
    {
        return sql.list("SELECT slot, shard, is_leaving FROM store_slots ORDER BY slot",
            (row) -> new SlotRow(row.getInt(1), row.getInt(2), row.getBoolean(3)));
    }
}
