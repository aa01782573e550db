package io.muster.client.call;

import org.agrona.DirectBuffer;

/** The connection over which a player sends its calls. */
public interface CallChannel
{
    /** True from a login until the player is closed, also while it is not connected. */
    boolean isOpen();

    /** True for a player without an account. */
    default boolean isVisitor()
    {
        return false;
    }

    /** Returns the time of this cycle. */
    long nowNs();

    /** Sends all bytes of a buffer as one message. Returns false if the player is not connected or there is no room. */
    boolean offer(DirectBuffer message);

    /** Passes the exception of an application's callback to the caller of {@code Client.poll}. */
    void onCallbackFailed(Throwable failure);
}
