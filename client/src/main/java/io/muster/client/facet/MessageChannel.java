package io.muster.client.facet;

import org.agrona.DirectBuffer;

/** The messages of a player that have no reply. A message begins at offset 0 with its header, and is copied. */
public interface MessageChannel
{
    /** Returns the last event that the player has received, or -1 if it is not logged in. */
    long eventSeq();

    /** Returns the time of this cycle. */
    long nowNs();

    /** Sends a message if the player is connected and there is room. The caller repeats it until it has had effect. */
    void send(DirectBuffer message, int length);

    /** Records a message of the user's mailbox. Returns false for a duplicate, which the caller must drop. */
    boolean acceptEvent(long eventSeq);

    /** Calls the application. The channel of a player holds an exception back until the end of {@code Client.poll}. */
    default void callback(final Runnable call)
    {
        call.run();
    }
}
