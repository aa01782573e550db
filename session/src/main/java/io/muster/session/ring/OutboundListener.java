package io.muster.session.ring;

import io.muster.codecs.RefusalCode;
import io.muster.session.loan.LoanTerms;
import org.agrona.DirectBuffer;

/** Receives the messages to players. Called on the thread of the event loop. */
public interface OutboundListener
{
    /**
     * A message to be sent to a player.
     *
     * @param offset of the message header. The buffer is valid during the call only.
     */
    void onFrame(long connectionId, DirectBuffer buffer, int offset, int length);

    /** Offers the socket of a player to the worker of its instance, if the last message to it is a delivery. */
    default void onLend(final long connectionId, final LoanTerms terms)
    {
    }

    /**
     * Closes a connection. The agent has already removed it.
     *
     * @param text replaces the standard sentence unless it is empty. Valid during the call only.
     */
    void onClose(long connectionId, RefusalCode code, DirectBuffer text);
}
