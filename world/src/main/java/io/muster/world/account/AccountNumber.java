package io.muster.world.account;

import java.util.Map;

/** The numbers that only some accounts have. The databases store them by these names. */
enum AccountNumber
{
    /** The time at which the player proved the present address. */
    VERIFIED_MS,
    /** The earliest time at which the player proved or linked an address that is unlinked now. */
    FORMER_ADDRESS_MS,
    /** The time at which a closed account is deleted. */
    DELETION_MS,
    /** The time of the last logout everywhere. */
    REVOKED_MS,
    /** The JWT with the latest expiry that the account has shown: its digest, first use, issue and expiry. */
    JWT_DIGEST, JWT_SEEN_MS, JWT_ISSUED_MS, JWT_EXPIRES_MS,
    /** The last tickets of Steam that the account has shown, as {@link SeenTickets} packs them. */
    TICKET_1, TICKET_2, TICKET_3, TICKET_4,
    /** The sequence number of the last event. */
    LAST_EVENT;

    /** Returns 0 for a number that was never set. */
    long in(final Map<AccountNumber, Long> numbers)
    {
        return numbers.getOrDefault(this, 0L);
    }
}
