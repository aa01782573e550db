package io.muster.world.store;

/**
 * A movement of an asset, with two postings that add up to zero: {@code delta} for the owner, and its negative for the
 * counter account.
 *
 * @param entry          rises by one for each owner, from 1.
 * @param balance        of the owner after this entry.
 * @param counterAccount {@code mint} for a grant, {@code sink} for a spend.
 */
public record LedgerEntry(
    long entry,
    long timeMs,
    String asset,
    long delta,
    long balance,
    String counterAccount,
    String reason,
    long instanceId)
{
}
