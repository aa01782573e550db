package io.muster.client.ticket;

/**
 * The ticket of a player, which has at most one. It keeps its age across lost connections and servers. While the player
 * is disconnected it is not matched. A client that restarts gets its open ticket back after the login: see
 * {@link #listen}.
 */
public interface PlayerTickets
{
    /**
     * Enters queues. A request with the id of the open ticket changes nothing.
     * <p>
     * A restored ticket without a listener is no obstacle. An equal request continues that ticket with its age, and any
     * other request replaces it.
     *
     * @return false if the player is not logged in, or another ticket is open.
     * @throws IllegalArgumentException if the attributes are too many or too long.
     */
    boolean submit(TicketRequest request, TicketListener listener);

    /**
     * Sets the listener for a ticket that an earlier run of the client has left open. Call it before the login. With or
     * without a listener, such a ticket is open again shortly after the login, and can be matched and cancelled.
     * Implementations that restore no tickets ignore the call.
     */
    default void listen(final TicketListener listener)
    {
    }

    /** Cancels the ticket. It ends with {@code TICKET_CANCELLED}, or with a seat if a match came first. */
    void cancel();

    /** Answers a proposed match. Declining ends the ticket; the other players keep their places. */
    void answer(boolean accepts);

    boolean isOpen();
}
