package io.muster.world.store;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.sql.Sql;
import io.muster.world.sql.SqlDatabase;

import java.sql.SQLException;
import java.util.List;

/** Enters an empty database into the list of shards. */
final class ShardAdder
{
    /** Shards of one store. Each costs every world node about ten threads and connections. */
    static final int SHARDS_MAX = 16;

    /** The URL comes through the admin API, and other parameters let the driver load classes or write files. */
    private static final String PARAMETER = "(user|sslmode|sslrootcert|sslcert|sslkey|currentSchema|targetServerType|" +
        "connectTimeout|connect_timeout|socketTimeout|options|prepareThreshold|channelBinding|channel_binding)=[^&]*";

    private final SqlBackend first;
    private final String password;

    ShardAdder(final SqlBackend first, final String password)
    {
        this.first = first;
        this.password = password;
    }

    /** Returns the number of the shard, also if it is in the list already. */
    int add(final DatabaseUrl url)
    {
        final DatabaseUrl firstUrl = first.database.url();
        if (url.product() != firstUrl.product())
        {
            throw refusal(url + " is another kind of database than " + firstUrl);
        }
        if (url.product() == DatabaseUrl.Product.SQLITE && !url.toString().matches("sqlite:\\w[\\w.-]{0,63}\\.db"))
        {
            throw refusal("an SQLite shard lies beside the first file, and has a URL such as sqlite:store-1.db");
        }
        if (!url.toString().matches("[^?]*(\\?" + PARAMETER + "(&" + PARAMETER + ")*)?"))
        {
            throw refusal(url + " has a parameter that is not allowed for a shard; docs/reference/store.md lists them");
        }
        try (SqlDatabase added = new SqlDatabase(firstUrl.resolve(url), password, 1))
        {
            final long id = added.migrate(StoreSchema.SCHEMA);
            if (id == first.id())
            {
                throw refusal(url + " is the first shard, or a copy of it");
            }
            return first.database.write((sql) -> enter(sql, url, id, added));
        }
    }

    /**
     * The first statement locks the list. If the node dies between the two commits, the database belongs to this store
     * and has no slots, and a repeat gives it a number again.
     */
    private int enter(final Sql sql, final DatabaseUrl url, final long id, final SqlDatabase added) throws SQLException
    {
        SqlBackend.advanceRevision(sql);
        final List<ShardRow> shards = ShardRow.readAll(sql);
        for (final ShardRow shard : shards)
        {
            if (shard.id() == id)
            {
                return shard.number();
            }
            if (shard.url().toString().equals(url.toString()))
            {
                throw refusal(url + " is shard " + shard.number() + ", but another database has taken its place");
            }
        }
        final int number = shards.size() + 1;
        if (number == SHARDS_MAX)
        {
            throw refusal("a store has at most " + SHARDS_MAX + " shards");
        }
        if (added.write((other) -> other.update("UPDATE store_shard SET number = ?, store_id = ? WHERE store_id IN " +
            "(0, ?) AND NOT EXISTS (SELECT 1 FROM store_slots WHERE shard > 0)", number, first.id(), first.id())) == 0)
        {
            throw refusal(url + " belongs to another store, or has slots already");
        }
        sql.update("INSERT INTO store_shards VALUES (?, ?, ?)", number, url.toString(), id);
        return number;
    }

    private static CodedException refusal(final String message)
    {
        return ErrorCode.SHARD_REFUSED.exception(message);
    }
}
