package io.muster.session.gateway;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PlayerHeartbeatDecoder;
import io.muster.codecs.SessionHeartbeatEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Reads the heartbeats of players, and encodes those of the node. Each instance belongs to one thread. */
final class Heartbeats
{
    static final int BYTES = MessageHeaderEncoder.ENCODED_LENGTH + SessionHeartbeatEncoder.BLOCK_LENGTH;

    private final MessageHeaderDecoder receivedHeader = new MessageHeaderDecoder();
    private final PlayerHeartbeatDecoder received = new PlayerHeartbeatDecoder();
    private final MessageHeaderEncoder sentHeader = new MessageHeaderEncoder();
    private final SessionHeartbeatEncoder sent = new SessionHeartbeatEncoder();
    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[BYTES]);

    /** Notes that the next heartbeat is the reply to a checked one. */
    void onReceived(final Connection connection, final DirectBuffer buffer, final int offset)
    {
        connection.heartbeatNs = received.wrapAndApplyHeader(buffer, offset, receivedHeader).clientNs();
        connection.isHeartbeatPending = true;
    }

    /** Returns the next heartbeat of a connection, which is valid until the next call. */
    DirectBuffer next(final Connection connection)
    {
        sent.wrapAndApplyHeader(frame, 0, sentHeader)
            .clientNs(connection.isHeartbeatPending ? connection.heartbeatNs : 0).serverMs(System.currentTimeMillis());
        connection.isHeartbeatPending = false;
        return frame;
    }
}
