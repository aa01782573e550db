package io.muster.bots.account;

/**
 * The coins of simulated players with accounts.
 *
 * @param granted    that the games owe the players, by the rules of the samples and the outputs that were received.
 * @param held       the sum of the balances that the players read at the end.
 * @param lost       owed, but missing in a balance.
 * @param duplicated in a balance, but not owed.
 */
public record CoinCounts(long granted, long held, long lost, long duplicated)
{
    /** The counts of players without accounts. */
    public static final CoinCounts NONE = new CoinCounts(0, 0, 0, 0);

    /**
     * Compares the balance of one player with what it has earned.
     *
     * @param inDoubt coins for inputs whose effect the player has not seen. They count as granted if they are held.
     */
    public static CoinCounts of(final long earned, final long inDoubt, final long balance)
    {
        final long granted = Math.max(earned, Math.min(balance, earned + inDoubt));
        return new CoinCounts(granted, balance, Math.max(0, granted - balance), Math.max(0, balance - granted));
    }

    /** The counts of a player that has not read its balance since it earned more than {@code lastBalance}. */
    static CoinCounts ofUnread(final long earned, final long lastBalance)
    {
        return new CoinCounts(earned, lastBalance, 0, 0);
    }

    /** Returns the coins that are owed to players who could not read their balances. */
    public long unchecked()
    {
        return granted - held - lost + duplicated;
    }

    public CoinCounts plus(final CoinCounts other)
    {
        return new CoinCounts(
            granted + other.granted, held + other.held, lost + other.lost, duplicated + other.duplicated);
    }
}
