package io.muster.client.wire;

import io.muster.codecs.RefusalCode;
import org.agrona.DirectBuffer;

/** Receives the events of a {@link Connection}. Each method may close and reopen the connection. */
public interface ConnectionListener
{
    /** The connection is open, and frames may be sent. */
    void onConnected();

    /**
     * A frame was received.
     *
     * @param frame the message without its framing header; valid during the call only.
     */
    void onFrame(DirectBuffer frame);

    /**
     * The connection is lost; not called after {@link Connection#close}.
     *
     * @param code     the error in the last frame, or {@code NONE} for a failure of the network.
     * @param sentence the reason in words.
     */
    void onLost(RefusalCode code, String sentence);
}
