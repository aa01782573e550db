package io.muster.world.store;

import io.muster.codecs.RefusalCode;

import java.util.List;
import java.util.Map;

/**
 * The result of a read.
 *
 * @param code      NONE, or the reason why nothing was read.
 * @param balances  those that are not zero, by asset.
 * @param documents in {@link Document#ORDER}.
 * @param entry     the last entry of the ledger.
 */
public record OwnerState(RefusalCode code, Map<String, Long> balances, List<Document> documents, long entry)
{
    public static OwnerState refused(final RefusalCode code)
    {
        return new OwnerState(code, Map.of(), List.of(), 0);
    }
}
