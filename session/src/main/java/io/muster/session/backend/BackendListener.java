package io.muster.session.backend;

import io.muster.node.link.LinkListener;
import io.muster.node.link.QueryListener;
import org.agrona.DirectBuffer;

/** Receives the messages of the {@link Backend}. Called on the session agent's thread. */
public interface BackendListener extends LinkListener, QueryListener
{
    /**
     * A packet of a game node.
     *
     * @param offset of the message header. The buffer is valid during the call only.
     */
    void onPacket(DirectBuffer buffer, int offset, int length);
}
