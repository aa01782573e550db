package io.muster.world.store;

import io.muster.codecs.world.SlotTable;
import io.muster.world.sql.Schema;
import io.muster.world.sql.Sql;

import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The tables of a shard. {@code docs/reference/store.md} describes their columns. */
final class StoreSchema
{
    /** Finds the documents of {@link DueNames} by their time. */
    static final Schema.Step DUE = Schema.Step.onceAccepted(
        Schema.Step.of("CREATE INDEX store_due ON store_documents (name, owner) WHERE collection = '.muster'"));

    static final Schema SCHEMA = new Schema(
        "store", List.of(StoreSchema::createTables, StoreSchema::createLists, SqlEventQueue::createTable, DUE));
    /**
     * The condition for a collection. If a bare parameter could decide whether {@link #DUE} applies, SQLite would
     * prepare the statement again for each value.
     */
    static final String IN_COLLECTION = " AND collection = CAST(? AS text)";

    /** The tables with rows of an owner, beside {@code store_owners}. */
    static final List<String> OWNED_TABLES = List.of(
        "store_documents", "store_balances", "store_ledger", "store_marks", "store_lists", "store_list_entries");
    /** The columns that follow the owner in the primary keys of those tables. */
    static final Map<String, String> KEYS = Map.of(
        "store_documents", "collection, name", "store_balances", "asset", "store_ledger", "entry",
        "store_marks", "writer", "store_lists", "list", "store_list_entries", "list, number");

    /** The number of a database that belongs to no store yet. */
    static final int UNCLAIMED = -1;

    private StoreSchema()
    {
    }

    private static void createTables(final Sql sql) throws SQLException
    {
        // SQLite then keeps short rows in the index of their primary key, and writes one page less for each.
        final String clustered = sql.isSqlite() ? " WITHOUT ROWID" : "";
        Schema.Step.of(
            "CREATE TABLE store_shard (number integer NOT NULL, store_id bigint NOT NULL, revision bigint NOT NULL)",
            "INSERT INTO store_shard VALUES (" + UNCLAIMED + ", 0, 0)",
            "CREATE TABLE store_shards (number integer PRIMARY KEY, url text NOT NULL, id bigint NOT NULL UNIQUE)",
            "CREATE TABLE store_slots (slot integer PRIMARY KEY, shard integer NOT NULL, is_leaving boolean NOT NULL)",
            "WITH RECURSIVE s(slot) AS (SELECT 0 UNION ALL SELECT slot + 1 FROM s WHERE slot + 1 < " +
            SlotTable.SLOTS + ") INSERT INTO store_slots SELECT slot, 0, FALSE FROM s",
            "CREATE TABLE store_owners (owner bigint PRIMARY KEY, slot integer NOT NULL, " +
            "version bigint NOT NULL DEFAULT 0, entries bigint NOT NULL DEFAULT 0, " +
            "documents integer NOT NULL DEFAULT 0, bytes integer NOT NULL DEFAULT 0, " +
            "balances integer NOT NULL DEFAULT 0, fence bigint NOT NULL DEFAULT 0, " +
            "is_held boolean NOT NULL DEFAULT FALSE, waiting_since_ms bigint NOT NULL DEFAULT 0, " +
            "is_erased boolean NOT NULL DEFAULT FALSE)" + clustered,
            "CREATE INDEX store_owners_by_slot ON store_owners (slot)",
            "CREATE TABLE store_documents (owner bigint, collection text, name text, version bigint NOT NULL, " +
            "contents bytea NOT NULL, PRIMARY KEY (owner, collection, name))",
            "CREATE TABLE store_balances (owner bigint, asset text, amount bigint NOT NULL CHECK (amount > 0), " +
            "PRIMARY KEY (owner, asset))" + clustered,
            "CREATE TABLE store_ledger (owner bigint, entry bigint, time_ms bigint NOT NULL, asset text NOT NULL, " +
            "delta bigint NOT NULL, balance bigint NOT NULL, counter_account text NOT NULL, reason text NOT NULL, " +
            "instance_id bigint NOT NULL, PRIMARY KEY (owner, entry))" + clustered,
            "CREATE TABLE store_marks (owner bigint, writer bigint, number bigint NOT NULL, digest bigint NOT NULL, " +
            "code text NOT NULL, version bigint NOT NULL, time_ms bigint NOT NULL, PRIMARY KEY (owner, writer))" +
            clustered,
            "CREATE VIEW store_postings AS " +
            "SELECT owner, entry, time_ms, asset, 'owner' AS account, delta AS amount FROM store_ledger UNION ALL " +
            "SELECT owner, entry, time_ms, asset, counter_account, -delta FROM store_ledger").apply(sql);
    }

    private static void createLists(final Sql sql) throws SQLException
    {
        Schema.Step.of(
            "CREATE TABLE store_lists (owner bigint, list text, first_number bigint NOT NULL, " +
            "last_number bigint NOT NULL, seen_number bigint NOT NULL, expires_ms bigint NOT NULL, " +
            "PRIMARY KEY (owner, list))",
            "CREATE TABLE store_list_entries (owner bigint, list text, number bigint, id bigint NOT NULL, " +
            "time_ms bigint NOT NULL, expires_ms bigint NOT NULL, contents bytea NOT NULL, " +
            "PRIMARY KEY (owner, list, number))",
            "CREATE UNIQUE INDEX store_list_entries_by_id ON store_list_entries (owner, list, id)").apply(sql);
    }

    /** Returns the condition for the rows of an owned table that belong to some slots. */
    static String ownersIn(final Collection<Integer> slots)
    {
        return "owner IN (SELECT owner FROM store_owners WHERE " + slotIn(slots) + ")";
    }

    static String slotIn(final Collection<Integer> slots)
    {
        return slots.stream().map(String::valueOf).collect(Collectors.joining(", ", "slot IN (", ")"));
    }
}
