package io.muster.session.backend;

import io.muster.codecs.AttachSeatEncoder;
import io.muster.codecs.DetachSeatEncoder;
import io.muster.codecs.FlushSeatEncoder;
import io.muster.codecs.InputDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OutputAckDecoder;
import io.muster.session.frame.PlayFrames;
import io.muster.session.player.Player;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends packets to game nodes. A packet that cannot be sent is dropped, since its sender repeats it. DetachSeat is not
 * repeated by its sender, so it is stored and retried here. Owned by the session agent's thread; allocates nothing.
 */
public final class GameNodePublisher
{
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final AttachSeatEncoder attachSeat = new AttachSeatEncoder();
    private final DetachSeatEncoder detachSeat = new DetachSeatEncoder();
    private final FlushSeatEncoder flushSeat = new FlushSeatEncoder();
    private final PlayFrames frames = new PlayFrames();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[PlayFrames.PACKET_BYTES_MAX]);

    private final Backend backend;
    private final PendingDetaches detaches;
    private final int nodeId;

    public GameNodePublisher(final Backend backend, final int nodeId, final int connectionsMax)
    {
        detaches = new PendingDetaches(backend, connectionsMax);
        this.backend = backend;
        this.nodeId = nodeId;
    }

    /** Attaches the player's seat to this node. */
    public void attachSeat(final Player player)
    {
        attachSeat.wrapAndApplyHeader(buffer, 0, header)
            .instanceId(player.seat.instanceId)
            .userId(player.userId())
            .outputSeq(player.seat.ackedOutputSeq)
            .nodeId(nodeId)
            .attachment(player.seat.attachment)
            .playerVersion((short)player.schemaVersion)
            .eventSeq(player.seat.eventSeq);
        offer(player, attachSeat.encodedLength());
    }

    /** Retries to send DetachSeat packets. */
    public int retry(final long nowNs)
    {
        return detaches.retry(nowNs);
    }

    /** Detaches the player's seat, since its connection is closed. The packet is stored if it cannot be sent now. */
    public void detachSeat(final Player player, final long nowNs)
    {
        detachSeat.wrapAndApplyHeader(buffer, 0, header)
            .instanceId(player.seat.instanceId)
            .userId(player.userId())
            .attachment(player.seat.attachment);
        if (!offer(player, detachSeat.encodedLength()))
        {
            final int length = MessageHeaderEncoder.ENCODED_LENGTH + detachSeat.encodedLength();
            detaches.add(player.seat.gameNodeId, buffer, length, nowNs);
        }
    }

    /** Requests the game node to apply the last inputs of a player that leaves, and to send its last outputs. */
    public void flushSeat(final Player player)
    {
        flushSeat.wrapAndApplyHeader(buffer, 0, header)
            .instanceId(player.seat.instanceId)
            .userId(player.userId())
            .inputSeq(player.seat.inputSeq)
            .eventSeq(player.seat.eventSeq)
            .nodeId(nodeId)
            .reason(player.seat.flushReason);
        offer(player, flushSeat.encodedLength());
    }

    /** Forwards an input. */
    public void seatInput(final Player player, final InputDecoder input)
    {
        backend.sendPacket(player.seat.gameNodeId, buffer, 0, frames.seatInput(player, input, buffer, 0));
    }

    /** Forwards an acknowledgement of outputs and states. */
    public void seatAck(final Player player, final OutputAckDecoder ack)
    {
        backend.sendPacket(player.seat.gameNodeId, buffer, 0, frames.seatAck(player, ack, buffer, 0));
    }

    private boolean offer(final Player player, final int bodyLength)
    {
        return backend.sendPacket(player.seat.gameNodeId, buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + bodyLength);
    }
}
