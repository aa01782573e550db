package io.muster.world.store;

import io.muster.world.sql.DatabaseUrl;

/**
 * The settings of a {@link DatabaseStore}.
 *
 * @param url               of the first shard.
 * @param password          of all shards; empty for none.
 * @param holderLostAfterMs time for which a load waits for a silent holder.
 * @param slowAfterMs       time above which an operation is logged.
 */
public record StoreSettings(DatabaseUrl url, String password, long holderLostAfterMs, long slowAfterMs)
{
    /** Omits the password. */
    @Override
    public String toString()
    {
        return url.toString();
    }
}
