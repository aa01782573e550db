package io.muster.client.ticket;

/**
 * The ticket of a player, which has at most one. It keeps its age across lost connections and servers. While the player
 * is disconnected it is not matched.
 */
public interface PlayerTickets
{
    /**
     * Enters queues. A request with the id of the open ticket changes nothing.
     *
     * @return false if the player is not logged in, or another ticket is open.
     * @throws IllegalArgumentException if the attributes are too many or too long.
     */
    boolean submit(TicketRequest request, TicketListener listener);

    /** Cancels the ticket. It ends with {@code TICKET_CANCELLED}, or with a seat if a match came first. */
    void cancel();

    /** Answers a proposed match. Declining ends the ticket; the other players keep their places. */
    void answer(boolean accepts);

    boolean isOpen();
}
