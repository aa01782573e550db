package io.muster.match.pool;

import io.muster.match.ticket.Ticket;

/**
 * Limits the work that one pass spends on tickets whose searches fail again.
 * <p>
 * A new ticket with a match makes the older ones around it search, and a failed search for teams is expensive. Without
 * a limit, a thousand players of a surplus role would occupy the node, and new tickets would wait for their first
 * search. With it they take turns, oldest first. A round ends when each has had its turn, which is in every pass unless
 * the limit is reached.
 */
final class RetryBudget
{
    /** The round of a ticket that has only been probed. Its next search is due, and counts. */
    static final byte BEFORE_ANY_ROUND = -1;
    private static final long WORK_MAX = 100_000;

    private byte round = 1;
    private long workLeft;
    private boolean isExceeded;
    private boolean hasDeferred;

    /** Renews the budget. A small pool has no limit, so that its tickets always search in the order of their age. */
    void beginPass(final int tickets)
    {
        workLeft = tickets <= Candidates.BATCH_MAX ? Long.MAX_VALUE : WORK_MAX;
        isExceeded = false;
        hasDeferred = false;
    }

    /** True if a ticket has not searched at its stage yet, or if it is its turn. */
    boolean maySearch(final Ticket ticket)
    {
        final boolean isDue = ticket.failedRound != round;
        final boolean isAllowed = ticket.failedRound == 0 || isDue && workLeft > 0;
        isExceeded |= isDue && !isAllowed;
        hasDeferred |= !isAllowed;
        return isAllowed;
    }

    /** Counts a search if it has failed again. */
    void onSearched(final Ticket ticket, final long work)
    {
        if (ticket.phase == Ticket.TicketPhase.WAITING)
        {
            workLeft -= ticket.failedRound == 0 ? 0 : work;
            ticket.failedRound = round;
        }
    }

    /** @return true if tickets still have to search. */
    boolean endPass()
    {
        if (!isExceeded)
        {
            round = (byte)(round % Byte.MAX_VALUE + 1);
        }
        return hasDeferred;
    }
}
