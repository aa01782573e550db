package io.muster.node.play;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PacketPartDecoder;
import io.muster.codecs.PacketPartEncoder;
import io.muster.codecs.PacketPartTakenDecoder;
import io.muster.codecs.PacketPartTakenEncoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.world.StoreLimits;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Sends the packets between a world node and a game node, and divides those that are too long for a publication. Owned
 * by one agent's thread.
 * <p>
 * One part at a time is on its way to a node, so long packets cannot fill the buffers that all other packets need. As
 * any packet, a long packet may be lost, repeated or overtaken.
 */
public final class LongPackets
{
    /** Above a whole account with the longest names. The parts of a longer packet are dropped. */
    private static final int PACKET_BYTES_MAX = 4 << 20;

    /** Bytes that wait for one node. A further packet is dropped. */
    private static final int WAITING_BYTES_MAX = 16 << 20;
    private static final int PART_BYTES = StoreLimits.DOCUMENT_BYTES_MAX;
    private static final long REPEAT_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** After this time a packet is dropped, since nobody waits for it any more. */
    private static final long LIFETIME_NS = TimeUnit.SECONDS.toNanos(5);

    private final Map<Integer, Queue<Packet>> outgoing = new TreeMap<>();
    private final Map<Integer, Packet> incoming = new HashMap<>();
    private final MutableDirectBuffer buffer = new ExpandableArrayBuffer();
    private final int ownNodeId;
    private final MessageHandler toNodes;
    private long lastId = Long.MIN_VALUE;
    private long nowNs;

    private static final class Packet
    {
        /** The sender's time, so that a restarted node does not repeat an id. */
        final long id;
        byte[] bytes;
        int receivedBytes;
        long repeatNs;

        Packet(final long id, final int length)
        {
            this.id = id;
            bytes = new byte[length];
        }
    }

    /** @param toNodes sends a packet, with the id of the node as its type. */
    public LongPackets(final int ownNodeId, final MessageHandler toNodes)
    {
        this.ownNodeId = ownNodeId;
        this.toNodes = toNodes;
    }

    /** True for a message that {@link #receive} takes. */
    public static boolean handles(final int templateId)
    {
        return templateId == PacketPartDecoder.TEMPLATE_ID || templateId == PacketPartTakenDecoder.TEMPLATE_ID;
    }

    /** Sends a packet. A short packet leaves at once, and allocates nothing. */
    public void send(final int nodeId, final MutableDirectBuffer message, final int offset, final int length)
    {
        if (length <= StoreLimits.MESSAGE_BYTES_MAX)
        {
            toNodes.onMessage(nodeId, message, offset, length);
            return;
        }
        final Queue<Packet> queue = outgoing.computeIfAbsent(nodeId, (same) -> new ArrayDeque<>());
        if (queue.stream().mapToInt((it) -> it.bytes.length).sum() < WAITING_BYTES_MAX)
        {
            lastId = Math.max(lastId + 1, nowNs);
            final Packet packet = new Packet(lastId, length);
            message.getBytes(offset, packet.bytes);
            packet.repeatNs = nowNs;
            queue.add(packet);
            sendDue(nodeId, queue);
        }
    }

    /** Repeats the parts without a reply. To be called first in each duty cycle. */
    public void poll(final long cycleNs)
    {
        nowNs = cycleNs;
        if (!outgoing.isEmpty())
        {
            outgoing.forEach(this::sendDue);
            outgoing.values().removeIf(Queue::isEmpty);
        }
    }

    private void sendDue(final int nodeId, final Queue<Packet> queue)
    {
        queue.removeIf((it) -> it.receivedBytes >= it.bytes.length || nowNs - it.id > LIFETIME_NS);
        final Packet packet = queue.peek();
        if (packet != null && nowNs - packet.repeatNs >= 0)
        {
            final int start = packet.receivedBytes;
            packet.repeatNs = nowNs + REPEAT_NS;
            toNodes.onMessage(nodeId, buffer, 0, new PacketPartEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .packetId(packet.id).nodeId(ownNodeId).totalBytes(packet.bytes.length).start(start)
                .putPart(packet.bytes, start, Math.min(PART_BYTES, packet.bytes.length - start)).limit());
        }
    }

    /** Takes a well-formed message. @return the packet that it completes, which is not checked yet; or null. */
    public DirectBuffer receive(final DirectBuffer message, final int offset)
    {
        if (FrameSchema.templateId(message, offset) == PacketPartDecoder.TEMPLATE_ID)
        {
            return on(new PacketPartDecoder().wrapAndApplyHeader(message, offset, new MessageHeaderDecoder()));
        }
        on(new PacketPartTakenDecoder().wrapAndApplyHeader(message, offset, new MessageHeaderDecoder()));
        return null;
    }

    private DirectBuffer on(final PacketPartDecoder part)
    {
        if (part.totalBytes() < 0 || part.totalBytes() > PACKET_BYTES_MAX)
        {
            return null;
        }
        final Packet packet = incoming.compute(part.nodeId(), (same, known) ->
            known != null && known.id == part.packetId() ? known : new Packet(part.packetId(), part.totalBytes()));
        final byte[] bytes = packet.bytes;
        if (bytes != null && part.start() == packet.receivedBytes)
        {
            packet.receivedBytes += part.getPart(bytes, part.start(), bytes.length - part.start());
            // The id of a complete packet stays, for a repeat of its last part.
            packet.bytes = packet.receivedBytes < bytes.length ? bytes : null;
        }
        toNodes.onMessage(part.nodeId(), buffer, 0, new PacketPartTakenEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .packetId(packet.id).nodeId(ownNodeId).receivedBytes(packet.receivedBytes).limit());
        return bytes != null && packet.bytes == null ? new UnsafeBuffer(bytes) : null;
    }

    private void on(final PacketPartTakenDecoder reply)
    {
        final Queue<Packet> queue = outgoing.get(reply.nodeId());
        final Packet packet = queue == null ? null : queue.peek();
        if (packet != null && packet.id == reply.packetId() && packet.receivedBytes != reply.receivedBytes())
        {
            packet.receivedBytes = Math.max(0, reply.receivedBytes());
            packet.repeatNs = nowNs;
            sendDue(reply.nodeId(), queue);
        }
    }
}
