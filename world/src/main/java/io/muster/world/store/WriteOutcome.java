package io.muster.world.store;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.WriteResult;

import java.util.Map;

/**
 * The result of a {@link Write}.
 *
 * @param code     NONE if the write is stored or a duplicate.
 * @param version  of every document that the write has stored. An owner never uses a version twice.
 * @param balances the present amounts of the assets that the write names.
 * @param entry    the last entry of the ledger; 0 if the balances were not read.
 * @param isOfSeat true if the writer is the seat that holds the owner.
 * @param isWatched true if the write names a collection that the present seat has loaded read-only.
 */
public record WriteOutcome(
    WriteResult result, RefusalCode code, long version, Map<String, Long> balances, long entry, boolean isOfSeat,
    boolean isWatched)
{
    /** The outcome of a write to which the database has not replied. */
    public static final WriteOutcome UNKNOWN =
        new WriteOutcome(WriteResult.UNKNOWN, RefusalCode.STORE_AWAY, 0, Map.of());

    public WriteOutcome(
        final WriteResult result, final RefusalCode code, final long version, final Map<String, Long> balances)
    {
        this(result, code, version, balances, 0, false);
    }

    public WriteOutcome(
        final WriteResult result, final RefusalCode code, final long version, final Map<String, Long> balances,
        final long entry, final boolean isOfSeat)
    {
        this(result, code, version, balances, entry, isOfSeat, false);
    }

    public static WriteOutcome refused(final RefusalCode code)
    {
        return new WriteOutcome(WriteResult.REFUSED, code, 0, Map.of());
    }

    /** True if the changes are in the store. */
    public boolean isApplied()
    {
        return result == WriteResult.STORED || result == WriteResult.DUPLICATE;
    }
}
