package io.muster.game.worker;

import io.muster.codecs.AttachSeatDecoder;
import io.muster.codecs.FlushSeatDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatInputDecoder;
import io.muster.game.instance.Instance;
import io.muster.game.instance.InstanceRegistry;
import io.muster.game.instance.PlayPublisher;
import io.muster.game.instance.SeatPackets;
import io.muster.game.standby.Standbys;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.ringbuffer.RingBuffer;

import java.nio.ByteOrder;

/** Passes the packets of session nodes to the instances of one worker, and those of game nodes to its standbys. */
final class PlayAdapter implements MessageHandler
{
    /** The inputs of thousands of players, since a saturated worker reads only once for each group of ticks. */
    private static final int PACKET_LIMIT = 8_192;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final AttachSeatDecoder attachSeat = new AttachSeatDecoder();
    private final SeatInputDecoder seatInput = new SeatInputDecoder();
    private final FlushSeatDecoder flushSeat = new FlushSeatDecoder();

    private final SeatPackets packets = new SeatPackets();
    private final RingBuffer fromPlayers;
    private final Standbys standbys;
    private final InstanceRegistry instances;
    private final PlayPublisher players;
    private long nowNs;

    PlayAdapter(
        final RingBuffer fromPlayers,
        final InstanceRegistry instances,
        final Standbys standbys,
        final PlayPublisher players)
    {
        this.standbys = standbys;
        this.fromPlayers = fromPlayers;
        this.instances = instances;
        this.players = players;
    }

    /** Reads twice, since a read stops at the end of the buffer and the tick that follows needs all inputs. */
    int poll(final long newNowNs)
    {
        nowNs = newNowNs;
        final int read = fromPlayers.read(this, PACKET_LIMIT);
        return read + fromPlayers.read(this, PACKET_LIMIT - read);
    }

    @Override
    public void onMessage(final int typeId, final MutableDirectBuffer buffer, final int index, final int length)
    {
        final int templateId = header.wrap(buffer, index).templateId();
        final long instanceId = buffer.getLong(index + MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN);
        final Instance instance = instances.byId(instanceId);
        if (Standbys.isPacket(templateId))
        {
            standbys.onPacket(buffer, index, nowNs);
        }
        else if (instance != null)
        {
            packets.apply(instance, typeId - 1, buffer, index, length, nowNs);
            if (instance.isClosed())
            {
                instances.remove(instance);
            }
        }
        else if (!standbys.isStopping() && !standbys.keepForTakeover(instanceId, buffer, index, length))
        {
            reject(typeId - 1, instanceId, buffer, index);
        }
    }

    /**
     * An instance that has moved away gives no reply. The session node soon sends the packet to its new node. A worker
     * that stops rejects nothing, since another worker may have saved the instance.
     */
    private void reject(final int nodeId, final long instanceId, final DirectBuffer buffer, final int index)
    {
        final RefusalCode code = instances.refusalFor(instanceId);
        // After a restart of this node a standby may continue the instance, and still lack the player's last inputs.
        final boolean isUnsure =
            code == RefusalCode.INSTANCE_UNKNOWN && header.templateId() == FlushSeatDecoder.TEMPLATE_ID;
        switch (code == RefusalCode.NONE || isUnsure ? 0 : header.templateId())
        {
            case AttachSeatDecoder.TEMPLATE_ID -> players.seatRefused(
                attachSeat.wrapAndApplyHeader(buffer, index, header).nodeId(), instanceId, attachSeat.userId(),
                attachSeat.eventSeq(), code);
            case SeatInputDecoder.TEMPLATE_ID -> players.seatRefused(nodeId, instanceId,
                seatInput.wrapAndApplyHeader(buffer, index, header).userId(), seatInput.eventSeq(), code);
            case FlushSeatDecoder.TEMPLATE_ID -> players.seatFlushed(
                flushSeat.wrapAndApplyHeader(buffer, index, header).nodeId(), instanceId, flushSeat.userId(),
                flushSeat.eventSeq());
            default ->
            {
                // No other packet has a reply.
            }
        }
    }
}
