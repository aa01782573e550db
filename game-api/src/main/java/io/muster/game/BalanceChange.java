package io.muster.game;

/**
 * A stored change of a seated player's balance that this instance has not made: see {@link Game#balanceChanged}.
 *
 * @param asset   the currency or the item.
 * @param delta   positive for a gain, negative for a loss.
 * @param balance the amount after the change. Writes of the game that the store applies later are not part of it.
 * @param reason  as in the ledger. It may be the note of an operator, so do not show it to players.
 */
public record BalanceChange(String asset, long delta, long balance, String reason)
{
}
