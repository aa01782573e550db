package io.muster.game.host;

import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.muster.codecs.AttachSeatDecoder;
import io.muster.codecs.CallFaultedDecoder;
import io.muster.codecs.EngineCallEndedDecoder;
import io.muster.codecs.EventsAppendedDecoder;
import io.muster.codecs.FlushSeatDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.ProbeRegionDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RunCallDecoder;
import io.muster.codecs.SeatAckDecoder;
import io.muster.codecs.SeatInputDecoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.game.call.ServiceHost;
import io.muster.game.dispatch.WorkerPool;
import io.muster.game.engine.EngineLink;
import io.muster.game.standby.Standbys;
import io.muster.game.store.StoreChannel;
import io.muster.game.stream.EventSender;
import io.muster.game.worker.WorkerChannel;
import io.muster.node.play.LongPackets;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2IntHashMap;

import java.nio.ByteOrder;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * Validates the packets of session nodes and forwards them to the workers. Malformed packets are counted and dropped,
 * and so are packets that do not fit into the worker's ring buffer: inputs are numbered and sent again.
 * <p>
 * Only AttachSeat and FlushSeat have the id of the session node. The router stores it for the stream, so that a worker
 * can reply when it rejects later packets of the same stream.
 */
final class PacketRouter implements FragmentHandler
{
    /** Maximum number of streams with a known session node. Beyond it the map is cleared, and filled again. */
    static final int STREAMS_MAX = 1024;

    private static final Flow RECEIVED = Flow.of("session>game");
    private static final Flow FROM_WORLD = Flow.of("world>game");
    private static final Flow FROM_GAME = Flow.of("game>game");
    private static final int NODE_UNKNOWN = 0;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final AttachSeatDecoder attachSeat = new AttachSeatDecoder();
    private final FlushSeatDecoder flushSeat = new FlushSeatDecoder();

    private final EventsAppendedDecoder eventsAppended = new EventsAppendedDecoder();
    private final Int2IntHashMap nodeByStream = new Int2IntHashMap(STREAMS_MAX * 2, 0.55f, NODE_UNKNOWN);
    private final WorkerPool workers;
    private final StoreChannel store;
    private final EventSender events;
    private final ServiceHost services;
    private final EngineLink engines;
    private final LongPackets longPackets;
    private final RegionProbes probes;
    private final HostCounters counters;
    private long packets;

    PacketRouter(
        final WorkerPool workers,
        final StoreChannel store,
        final EventSender events,
        final ServiceHost services,
        final EngineLink engines,
        final LongPackets longPackets,
        final RegionProbes probes,
        final HostCounters counters)
    {
        this.probes = probes;
        this.services = services;
        this.engines = engines;
        this.longPackets = longPackets;
        this.workers = workers;
        this.store = store;
        this.events = events;
        this.counters = counters;
    }

    @Override
    public void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header stream)
    {
        packets++;
        if (FRAMES.check(RECEIVED, buffer, offset, length) != RefusalCode.NONE && !isOfPair(buffer, offset, length))
        {
            onOtherPacket(buffer, offset, length);
            return;
        }

        final int templateId = FrameSchema.templateId(buffer, offset);
        if (templateId == ProbeRegionDecoder.TEMPLATE_ID)
        {
            probes.on(buffer, offset);
            return;
        }
        if (templateId == AttachSeatDecoder.TEMPLATE_ID || templateId == FlushSeatDecoder.TEMPLATE_ID)
        {
            final int senderId = templateId == AttachSeatDecoder.TEMPLATE_ID ?
                attachSeat.wrapAndApplyHeader(buffer, offset, header).nodeId() :
                flushSeat.wrapAndApplyHeader(buffer, offset, header).nodeId();
            if (!isNode(senderId))
            {
                counters.packetsMalformed.increment();
                return;
            }
            remember(stream.sessionId(), senderId);
        }
        final int nodeId = nodeByStream.get(stream.sessionId());
        final WorkerChannel channel = workers.workerOf(instanceId(buffer, offset)).channel;
        if (!channel.fromPlayers().write(nodeId + 1, buffer, offset, length))
        {
            counters.packetsBackPressured.increment();
        }
        else if (templateId != SeatInputDecoder.TEMPLATE_ID)
        {
            channel.urgentPosition().setRelease(channel.fromPlayers().producerPosition());
        }
    }

    /** Returns the number of packets so far. */
    long packets()
    {
        return packets;
    }

    private static boolean isOfPair(final DirectBuffer buffer, final int offset, final int length)
    {
        return FRAMES.check(FROM_GAME, buffer, offset, length) == RefusalCode.NONE &&
            Standbys.isPacket(FrameSchema.templateId(buffer, offset));
    }

    private void onOtherPacket(final DirectBuffer buffer, final int offset, final int length)
    {
        if (FRAMES.check(FROM_WORLD, buffer, offset, length) != RefusalCode.NONE)
        {
            counters.packetsMalformed.increment();
        }
        else if (FrameSchema.templateId(buffer, offset) == EventsAppendedDecoder.TEMPLATE_ID)
        {
            events.on(eventsAppended.wrapAndApplyHeader(buffer, offset, header));
        }
        else if (FrameSchema.templateId(buffer, offset) == RunCallDecoder.TEMPLATE_ID)
        {
            services.onRunCall(buffer, offset, length);
        }
        else if (FrameSchema.templateId(buffer, offset) == CallFaultedDecoder.TEMPLATE_ID)
        {
            services.on(new CallFaultedDecoder().wrapAndApplyHeader(buffer, offset, header));
        }
        else if (FrameSchema.templateId(buffer, offset) == EngineCallEndedDecoder.TEMPLATE_ID)
        {
            engines.on(new EngineCallEndedDecoder().wrapAndApplyHeader(buffer, offset, header));
        }
        else if (LongPackets.handles(FrameSchema.templateId(buffer, offset)))
        {
            final DirectBuffer whole = longPackets.receive(buffer, offset);
            if (whole != null)
            {
                onOtherPacket(whole, 0, whole.capacity());
            }
        }
        else
        {
            store.receive(buffer, offset, length);
        }
    }

    /**
     * True for a valid node id, which is at least 1. The highest int is excluded, because the type id of a ring message
     * is the node id plus 1.
     */
    private static boolean isNode(final int nodeId)
    {
        return nodeId > NODE_UNKNOWN && nodeId < Integer.MAX_VALUE;
    }

    /** Returns the instance id, which is the first field of every packet. */
    private static long instanceId(final DirectBuffer buffer, final int offset)
    {
        final int block = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        return buffer.getLong(block + SeatAckDecoder.instanceIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
    }

    private void remember(final int streamSessionId, final int nodeId)
    {
        if (nodeByStream.get(streamSessionId) != nodeId)
        {
            if (nodeByStream.size() == STREAMS_MAX)
            {
                nodeByStream.clear();
            }
            nodeByStream.put(streamSessionId, nodeId);
        }
    }
}
