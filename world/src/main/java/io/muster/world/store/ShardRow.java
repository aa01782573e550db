package io.muster.world.store;

import io.muster.world.sql.DatabaseUrl;
import io.muster.world.sql.Sql;

import java.sql.SQLException;
import java.util.List;

/**
 * An entry in the list of further shards, which the first shard keeps.
 *
 * @param url an SQLite file is relative to the first shard.
 * @param id  the random id of the database.
 */
record ShardRow(int number, DatabaseUrl url, long id)
{
    /** Returns the entries in their order, from number 1. */
    static List<ShardRow> readAll(final Sql sql) throws SQLException
    {
        return sql.list("SELECT number, url, id FROM store_shards ORDER BY number", (row) ->
            new ShardRow(row.getInt(1), DatabaseUrl.parse("store_shards.url", row.getString(2)), row.getLong(3)));
    }
}
