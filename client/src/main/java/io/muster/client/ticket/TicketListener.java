package io.muster.client.ticket;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.TicketState;

import java.util.List;

/**
 * Receives the events of a ticket. Each ticket ends once: by {@link #onEnded}, or by a seat, which the player's
 * listener gets.
 */
public interface TicketListener
{
    /** The ticket of an earlier run of the client is open again, with its age. See {@link PlayerTickets#listen}. */
    default void onRestored(final long ticketId, final List<String> queues)
    {
    }

    /**
     * The state of the ticket: after it is submitted, after a reconnect, at each change, and every few seconds.
     *
     * @param expectedWaitMs the whole wait of similar tickets lately, or -1.
     */
    default void onStatus(final TicketState state, final int waitedMs, final int expectedWaitMs)
    {
    }

    /** A match waits for {@link PlayerTickets#answer}. Without an answer in time the ticket ends. */
    default void onProposed(final int answerWithinMs)
    {
    }

    /**
     * The player has a match, and its seat follows. If the instance does not start, the ticket waits again.
     *
     * @param region empty unless the queue has a latency rule.
     */
    default void onMatchFound(final long matchId, final String queue, final int team, final String region)
    {
    }

    /**
     * The ticket has ended without a seat, and is never matched afterwards.
     *
     * @param detail the attribute or limit for {@code TICKET_INVALID}, the text of the game for {@code SEAT_DECLINED};
     *     otherwise empty.
     */
    default void onEnded(final RefusalCode code, final String detail)
    {
    }
}
