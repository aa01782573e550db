package io.muster.world.store;

import com.fasterxml.jackson.annotation.JsonProperty;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;

/**
 * The result of comparing all balances with the ledger.
 *
 * @param mismatches the number of balances that differ from the sum of their postings, and of owners that lack entries.
 * @param examples   the first of these.
 * @param isComplete false if owners may be missing: in Couchbase, those that release 0.3 has written last.
 */
public record LedgerAudit(
    long owners,
    long entries,
    Map<String, AssetTotals> assets,
    long mismatches,
    List<String> examples,
    @JsonProperty("isComplete") boolean isComplete)
{
    /**
     * The sums of an asset over all owners. Deleted owners do not count.
     *
     * @param minted by the ledger.
     * @param sunk   by the ledger.
     * @param held   by the balances.
     */
    public record AssetTotals(BigInteger minted, BigInteger sunk, BigInteger held)
    {
        AssetTotals plus(final AssetTotals other)
        {
            return new AssetTotals(minted.add(other.minted), sunk.add(other.sunk), held.add(other.held));
        }

        /** Returns the sum of the owners' accounts, the mint and the sink, which must be zero. */
        public BigInteger sum()
        {
            return held.subtract(minted).add(sunk);
        }
    }

    /** True if the ledger explains every balance, which implies that the accounts of each asset add up to zero. */
    public boolean isSound()
    {
        return mismatches == 0;
    }
}
