package io.muster.node.play;

import org.agrona.concurrent.MessageHandler;

/**
 * The socket of a seated player, which the session node has lent to the worker of the player's instance. The session
 * node may take it back between any two calls. A call then returns false, and the worker uses the way between nodes.
 * Only the thread of that worker calls the methods.
 */
public interface LentSocket
{
    /**
     * True if nothing is on the way between the two nodes that a read or a write could overtake.
     *
     * @param attachment of the seat.
     * @param inputSeq   the last input that the seat has received.
     * @param mark       the {@link Delivery#mark} of the seat's last packet, or 0 if that was no delivery.
     */
    boolean continues(int attachment, long inputSeq, long mark);

    /** Loads what a read needs into the cache of the processor. The result has no meaning. */
    default long preload()
    {
        return 0;
    }

    /** Passes what the player has sent to a handler, as SeatInput and SeatAck. The handler may run the game. */
    boolean read(MessageHandler packets, long nowNs);

    /** Adds an output or a state to the next write. No game may run before {@link #flush}. */
    boolean send(Delivery delivery);

    /** Writes what {@link #send} has taken. The session node writes any rest that the socket does not accept. */
    void flush();

    /** Returns the socket to the session node. */
    void giveBack();
}
