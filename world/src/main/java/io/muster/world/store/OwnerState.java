package io.muster.world.store;

import io.muster.codecs.RefusalCode;
import io.muster.game.limit.AccountLimits;

import java.util.List;
import java.util.Map;

/**
 * The result of a read.
 *
 * @param code           NONE, or the reason why nothing was read.
 * @param balances       those that are not zero, by asset.
 * @param documents      in {@link Document#ORDER}.
 * @param entry          the last entry of the ledger.
 * @param hasAllBalances false if the state has only the balances that the read has named.
 * @param freeBalances   the number of further assets that the owner can take.
 */
public record OwnerState(
    RefusalCode code,
    Map<String, Long> balances,
    List<Document> documents,
    long entry,
    boolean hasAllBalances,
    int freeBalances)
{
    public static OwnerState refused(final RefusalCode code)
    {
        return new OwnerState(code, Map.of(), List.of(), 0, true, Integer.MAX_VALUE);
    }

    /** True if no limit is known to keep the owner from receiving some amounts, which the read has named. */
    public boolean canTake(final Map<String, Long> amounts)
    {
        return AccountLimits.canTake(balances, freeBalances, amounts);
    }
}
