package io.muster.failover.simulation.store;

import io.muster.world.store.LedgerEntry;
import io.muster.world.store.MemoryStore;

import java.util.HashMap;
import java.util.Map;

import static io.muster.failover.simulation.runtime.InvariantViolation.check;

/**
 * An owner's balance and the postings of its counter accounts add up to zero. The balance is never negative, and is the
 * sum of the stored writes as the games made them.
 */
final class LedgerSumsToZero
{
    private static final String NAME = "LedgerSumsToZero";

    private final Map<Long, Long> coinsByOwner = new HashMap<>();

    /** Checks the rows of an owner after a write was stored. */
    void onStored(final Effect effect, final MemoryStore rows)
    {
        final long expected = coinsByOwner.merge(effect.owner, effect.coins, Long::sum);
        final long balance = rows.peek(effect.owner).balances().getOrDefault(VaultGame.COINS, 0L);
        final long counterPostings = -rows.peekLedger(effect.owner).stream().mapToLong(LedgerEntry::delta).sum();
        final long allAssets = rows.peek(effect.owner).balances().values().stream().mapToLong(Long::longValue).sum();
        check(allAssets + counterPostings == 0, NAME,
            "after " + effect + " the balances are " + allAssets + ", and the postings are " + counterPostings);
        check(balance == expected && balance >= 0, NAME,
            "after " + effect + " the balance is " + balance + ", and the games' writes add up to " + expected);
    }
}
