package io.muster.world.store;

import io.muster.world.sql.DatabaseUrl;

import java.util.function.Supplier;

/**
 * The settings of a {@link DatabaseStore}.
 *
 * @param url               of the first shard.
 * @param password          returns the present password of all shards; empty for none.
 * @param holderLostAfterMs time for which a load waits for a silent holder.
 * @param slowAfterMs       time above which an operation is logged.
 */
public record StoreSettings(DatabaseUrl url, Supplier<String> password, long holderLostAfterMs, long slowAfterMs)
{
    public StoreSettings(
        final DatabaseUrl url, final String password, final long holderLostAfterMs, final long slowAfterMs)
    {
        this(url, () -> password, holderLostAfterMs, slowAfterMs);
    }

    /** Omits the password. */
    @Override
    public String toString()
    {
        return url.toString();
    }
}
