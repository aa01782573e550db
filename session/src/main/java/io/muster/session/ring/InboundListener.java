package io.muster.session.ring;

import org.agrona.DirectBuffer;

/** Receives the messages of players. Called on the session agent's thread, in {@link InboundRing#poll}. */
public interface InboundListener
{
    /** A connection is open. @param network the player's IPv4 address or IPv6 network. */
    void onOpened(long connectionId, long network);

    /**
     * A message of a player that has passed {@link io.muster.session.frame.FrameCheck} and its rate limit.
     *
     * @param offset of the message header. The buffer is valid during the call only.
     */
    void onFrame(long connectionId, DirectBuffer buffer, int offset, int length);

    /** A connection is lost, and the player may reconnect. Not called for a connection that the agent has closed. */
    void onClosed(long connectionId);
}
