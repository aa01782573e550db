package io.muster.world.account;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * The first uses of an account's last tickets of Steam. Steam may accept a ticket for as long as its game runs, and
 * does not tell its age. Each number has a time, and below it some bits of the ticket's digest.
 */
final class SeenTickets
{
    private static final List<AccountNumber> PLACES =
        List.of(AccountNumber.TICKET_1, AccountNumber.TICKET_2, AccountNumber.TICKET_3, AccountNumber.TICKET_4);
    private static final int DIGEST_BITS = 21;
    private static final long DIGEST_MASK = (1L << DIGEST_BITS) - 1;

    private SeenTickets()
    {
    }

    /** Returns the time of a ticket's first use. A new ticket replaces the oldest, and is later than any revocation. */
    static long firstUseMs(
        final AccountRows rows,
        final long accountId,
        final Map<AccountNumber, Long> numbers,
        final long digest,
        final long nowMs)
    {
        for (final AccountNumber place : PLACES)
        {
            if (place.in(numbers) != 0 && ((place.in(numbers) ^ digest) & DIGEST_MASK) == 0)
            {
                return place.in(numbers) >>> DIGEST_BITS;
            }
        }

        final AccountNumber oldest = Collections.min(PLACES, Comparator.comparingLong((place) -> place.in(numbers)));
        rows.setNumbers(accountId, Map.of(oldest, nowMs << DIGEST_BITS | digest & DIGEST_MASK));
        return nowMs + 1;
    }
}
