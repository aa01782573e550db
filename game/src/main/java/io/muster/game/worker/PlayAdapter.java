package io.muster.game.worker;

import io.muster.codecs.AttachSeatDecoder;
import io.muster.codecs.DetachSeatDecoder;
import io.muster.codecs.FlushSeatDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.SeatAckDecoder;
import io.muster.codecs.SeatInputDecoder;
import io.muster.game.instance.Instance;
import io.muster.game.instance.InstanceRegistry;
import io.muster.game.instance.PlayPublisher;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.ringbuffer.RingBuffer;

/** Passes players' packets to the instances of one worker. */
final class PlayAdapter implements MessageHandler
{
    private static final int PACKET_LIMIT = 256;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final AttachSeatDecoder attachSeat = new AttachSeatDecoder();
    private final DetachSeatDecoder detachSeat = new DetachSeatDecoder();
    private final SeatInputDecoder seatInput = new SeatInputDecoder();
    private final SeatAckDecoder seatAck = new SeatAckDecoder();
    private final FlushSeatDecoder flushSeat = new FlushSeatDecoder();

    private final RingBuffer fromPlayers;
    private final InstanceRegistry instances;
    private final PlayPublisher players;
    private long nowNs;

    PlayAdapter(final RingBuffer fromPlayers, final InstanceRegistry instances, final PlayPublisher players)
    {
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
        final int nodeId = typeId - 1;
        header.wrap(buffer, index);
        switch (header.templateId())
        {
            case AttachSeatDecoder.TEMPLATE_ID -> on(attachSeat.wrapAndApplyHeader(buffer, index, header));
            case DetachSeatDecoder.TEMPLATE_ID -> on(detachSeat.wrapAndApplyHeader(buffer, index, header));
            case SeatInputDecoder.TEMPLATE_ID -> on(nodeId, seatInput.wrapAndApplyHeader(buffer, index, header));
            case SeatAckDecoder.TEMPLATE_ID -> on(seatAck.wrapAndApplyHeader(buffer, index, header));
            case FlushSeatDecoder.TEMPLATE_ID -> on(flushSeat.wrapAndApplyHeader(buffer, index, header));
            default -> throw new IllegalStateException("unexpected packet " + header.templateId());
        }
    }

    private void on(final AttachSeatDecoder packet)
    {
        final Instance instance = instances.byId(packet.instanceId());
        if (instance == null)
        {
            reject(packet.nodeId(), packet.instanceId(), packet.userId(), packet.eventSeq());
        }
        else
        {
            instance.traffic().attach(packet, nowNs);
            applyEffects(instance);
        }
    }

    private void on(final DetachSeatDecoder packet)
    {
        final Instance instance = instances.byId(packet.instanceId());
        if (instance != null)
        {
            instance.traffic().detach(packet.userId(), packet.attachment());
            applyEffects(instance);
        }
    }

    private void on(final int nodeId, final SeatInputDecoder packet)
    {
        final Instance instance = instances.byId(packet.instanceId());
        if (instance == null)
        {
            reject(nodeId, packet.instanceId(), packet.userId(), packet.eventSeq());
        }
        else
        {
            instance.traffic().input(nodeId, packet, nowNs);
            applyEffects(instance);
        }
    }

    private void on(final SeatAckDecoder packet)
    {
        final Instance instance = instances.byId(packet.instanceId());
        if (instance != null)
        {
            instance.traffic().ack(packet, nowNs);
            applyEffects(instance);
        }
    }

    private void on(final FlushSeatDecoder packet)
    {
        final Instance instance = instances.byId(packet.instanceId());
        if (instance == null)
        {
            players.seatFlushed(packet.nodeId(), packet.instanceId(), packet.userId(), packet.eventSeq());
        }
        else
        {
            instance.traffic().flush(packet, nowNs);
            applyEffects(instance);
        }
    }

    private void reject(final int nodeId, final long instanceId, final long userId, final long eventSeq)
    {
        players.seatRefused(nodeId, instanceId, userId, eventSeq, instances.refusalFor(instanceId));
    }

    private void applyEffects(final Instance instance)
    {
        instance.applyEffects(nowNs);
        if (instance.isClosed())
        {
            instances.remove(instance);
        }
    }
}
