package io.muster.bots.account;

import io.muster.bots.games.GameStrategy;
import io.muster.client.Player;
import io.muster.client.account.Credential;
import io.muster.client.call.CallRefusedException;

import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The guest account of a simulated player. It adds up the coins that the games owe the player, and compares them with
 * the balance before the logout. A grant may still wait in a spool, so a balance that is too low is read again.
 */
public final class SimulatedAccount
{
    private static final String COINS = "coins";
    private static final long REPEAT_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long STORED_WITHIN_NS = TimeUnit.SECONDS.toNanos(15);

    private final Credential credential = Credential.device(Credential.newDeviceSecret());
    private final Player player;
    private final String name;
    private final Consumer<CallRefusedException> onRefused;

    private long earned;
    private long inDoubt;
    private long balance;
    private boolean isReading;
    private boolean isRead;
    private long readAtNs;

    /** @param onRefused receives the refusal of each read. */
    public SimulatedAccount(final Player player, final String name, final Consumer<CallRefusedException> onRefused)
    {
        this.player = player;
        this.name = name;
        this.onRefused = onRefused;
    }

    /** Logs in, and creates the account the first time. */
    public void login(final long nowNs)
    {
        isRead = false;
        readAtNs = nowNs;
        player.account().loginOrCreate(credential, name);
    }

    /** Adds the coins of a seat that has ended. */
    public void onSeatClosed(final GameStrategy strategy)
    {
        earned += strategy.coinsEarned();
        inDoubt += strategy.coinsInDoubt();
    }

    /**
     * Reads the balance.
     *
     * @param sinceNs the time at which the player began to check its state.
     * @return true once the balance has all coins that were earned, or they are overdue.
     */
    public boolean isSettled(final long nowNs, final long sinceNs)
    {
        if (isRead && balance >= earned || nowNs - sinceNs >= STORED_WITHIN_NS)
        {
            return true;
        }
        if (!isReading && nowNs - readAtNs >= 0)
        {
            isReading = true;
            readAtNs = nowNs + REPEAT_NS;
            player.store().balances().whenComplete(this::onBalances);
        }
        return false;
    }

    private void onBalances(final Map<String, Long> balances, final Throwable failure)
    {
        isReading = false;
        if (failure == null)
        {
            isRead = true;
            balance = balances.getOrDefault(COINS, 0L);
        }
        else
        {
            onRefused.accept(
                (CallRefusedException)(failure instanceof CompletionException ? failure.getCause() : failure));
        }
    }

    public CoinCounts counts()
    {
        return isRead || balance >= earned ? CoinCounts.of(earned, inDoubt, balance) :
            CoinCounts.ofUnread(earned, balance);
    }
}
