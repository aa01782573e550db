package io.muster.world.account;

import io.muster.codecs.RefusalCode;
import io.muster.world.link.Caller;
import io.muster.world.sql.Sql;

import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The wrong passwords of the last hour for one account, and the delay that they cause. Each network from which the
 * account has logged in has a count of its own, and all other networks share one. So a stranger's guesses do not delay
 * the player at home.
 *
 * @param origin  the digest of a known network, or 0.
 * @param guesses 32 bits of the Argon2 hash of each wrong password. A repeat has the same bits on every node.
 */
record Guesses(long accountId, long origin, List<Integer> guesses, long lastMs, long nowMs)
{
    private static final int FREE = 5;
    private static final long FIRST_DELAY_MS = 1_000;
    private static final long DELAY_MAX_MS = 60_000;
    private static final int DOUBLINGS_MAX = 6;
    private static final long KEPT_MS = TimeUnit.HOURS.toMillis(1);

    static Guesses of(final Sql sql, final long accountId, final Caller call, final long nowMs) throws SQLException
    {
        final long origin = Tokens.knownOrigin(sql, accountId, call);
        final List<Map.Entry<Integer, Long>> rows = sql.list("SELECT guess, time_ms FROM account_guesses " +
            "WHERE account_id = ? AND origin = ? AND time_ms > ? ORDER BY time_ms DESC",
            (row) -> Map.entry(row.getInt(1), row.getLong(2)), accountId, origin, nowMs - KEPT_MS);
        return new Guesses(accountId, origin, rows.stream().map(Map.Entry::getKey).toList(),
            rows.isEmpty() ? 0 : rows.get(0).getValue(), nowMs);
    }

    static void forget(final Sql sql, final long accountId) throws SQLException
    {
        sql.update("DELETE FROM account_guesses WHERE account_id = ?", accountId);
    }

    Guesses requireNoDelay()
    {
        if (guesses.size() >= FREE)
        {
            final long untilMs =
                lastMs + Math.min(FIRST_DELAY_MS << Math.min(guesses.size() - FREE, DOUBLINGS_MAX), DELAY_MAX_MS);
            if (nowMs < untilMs)
            {
                throw new AccountRefusal(RefusalCode.GUESSES_TOO_MANY, untilMs, "");
            }
        }
        return this;
    }

    /**
     * Counts a wrong password, or forgets the guesses after a right one. Many guesses may pass the first check of the
     * delay together. So the delay is checked again here, and then hides whether a password was right.
     *
     * @return true if the password is right.
     */
    boolean settle(final Sql sql, final PasswordHash stored, final PasswordHash given) throws SQLException
    {
        final boolean isRight = stored.matches(given);
        final int guess = ByteBuffer.wrap(given.tag()).getInt();
        if (!isRight && guesses.contains(guess))
        {
            return false;
        }
        requireNoDelay();
        sql.update("DELETE FROM account_guesses WHERE account_id = ? AND time_ms <= ?", accountId, nowMs - KEPT_MS);
        if (isRight)
        {
            sql.update("DELETE FROM account_guesses WHERE account_id = ? AND origin = ?", accountId, origin);
        }
        else
        {
            sql.update("INSERT INTO account_guesses VALUES (?, ?, ?, ?)", accountId, origin, guess, nowMs);
        }
        return isRight;
    }
}
