package io.muster.world.account;

import io.muster.codecs.RefusalCode;
import io.muster.world.link.Caller;

import java.nio.ByteBuffer;
import java.util.List;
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

    static Guesses of(final AccountRows rows, final long accountId, final Caller call, final long nowMs)
    {
        final long origin = Tokens.knownOrigin(rows, accountId, call);
        final List<AccountRows.GuessRow> recent = rows.guesses(accountId).stream()
            .filter((it) -> it.origin() == origin && it.timeMs() > nowMs - KEPT_MS).toList();
        return new Guesses(accountId, origin, recent.stream().map(AccountRows.GuessRow::guess).toList(),
            recent.isEmpty() ? 0 : recent.get(recent.size() - 1).timeMs(), nowMs);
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
    boolean settle(final AccountRows rows, final PasswordHash stored, final PasswordHash given)
    {
        final boolean isRight = stored.matches(given);
        final int guess = ByteBuffer.wrap(given.tag()).getInt();
        if (!isRight && guesses.contains(guess))
        {
            return false;
        }
        requireNoDelay();
        rows.removeGuesses(accountId, null, nowMs - KEPT_MS);
        if (isRight)
        {
            rows.removeGuesses(accountId, origin, Long.MAX_VALUE);
        }
        else
        {
            rows.addGuess(accountId, new AccountRows.GuessRow(origin, guess, nowMs));
        }
        return isRight;
    }
}
