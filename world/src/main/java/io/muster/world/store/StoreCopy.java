package io.muster.world.store;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.world.sql.CopySource;
import io.muster.world.sql.DatabaseCopy;
import io.muster.world.sql.DatabaseException;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.sql.Schema;
import org.agrona.CloseHelper;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/** The copies of all shards of a store, each to its own database. Slots keep their shards, also during a move. */
public final class StoreCopy implements AutoCloseable
{
    private static final int URL_COLUMN = 1;

    private final List<CopySource> sources = new ArrayList<>();
    private final List<DatabaseCopy> shards = new ArrayList<>();
    private final List<DatabaseUrl> targets;
    private final String password;

    /**
     * Locks the files of all shards.
     *
     * @param targets one database for each shard, in their order.
     * @throws CodedException if the files are in use or are not one store, or if the number of targets is wrong.
     */
    public StoreCopy(
        final DatabaseUrl first,
        final List<DatabaseUrl> targets,
        final String password,
        final DatabaseCopy.Progress progress)
    {
        this.targets = targets;
        this.password = password;
        try
        {
            lock(first);
        }
        catch (final RuntimeException ex)
        {
            close();
            throw ex;
        }
        final BiConsumer<String, Object[]> newUrls = (table, values) ->
        {
            if ("store_shards".equals(table))
            {
                values[URL_COLUMN] = targets.get(((Long)values[0]).intValue()).toString();
            }
        };
        sources.forEach(
            (source) -> shards.add(new DatabaseCopy(source, targets.get(shards.size()), password, newUrls, progress)));
    }

    private void lock(final DatabaseUrl first)
    {
        final CopySource source = new CopySource(first, StoreSchema.SCHEMA);
        sources.add(source);
        if (source.read((sql) -> sql.first("SELECT number FROM store_shard", (row) -> row.getInt(1))) > 0)
        {
            throw ErrorCode.COPY_SOURCE_UNUSABLE.exception(first + " is not the first shard of its store");
        }
        for (final ShardRow row : source.read(ShardRow::readAll))
        {
            sources.add(new CopySource(first.resolve(row.url()), StoreSchema.SCHEMA));
            if (sources.get(row.number()).id() != row.id())
            {
                throw ErrorCode.COPY_SOURCE_UNUSABLE.exception(
                    first.resolve(row.url()) + " is not shard " + row.number() + " of this store");
            }
        }
        if (targets.size() != sources.size() ||
            targets.stream().map(DatabaseUrl::toString).distinct().count() != sources.size())
        {
            throw ErrorCode.OPTION_INVALID.exception("--to: the store has " + sources.size() +
                (sources.size() == 1 ? " shard" : " shards") + ", and each needs one database of its own");
        }
    }

    /** Returns the copies in the order of the shards. */
    public List<DatabaseCopy> shards()
    {
        return shards;
    }

    /** Compares the balances of the targets with their ledger. @throws CodedException COPY_STOPPED. */
    public LedgerAudit audit()
    {
        final List<SqlBackend> backends = IntStream.range(0, targets.size()).mapToObj((number) ->
            new SqlBackend(targets.get(number), () -> password, number, 0, EventOutlets.NONE,
                () -> Schema.FIRST_LEVEL))
            .toList();
        try
        {
            return new LedgerAuditor().audit(backends);
        }
        catch (final DatabaseException ex)
        {
            throw ErrorCode.COPY_STOPPED.exception(ex.getMessage(), ex);
        }
        finally
        {
            backends.forEach(SqlBackend::close);
        }
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(shards);
        CloseHelper.closeAll(sources);
    }
}
