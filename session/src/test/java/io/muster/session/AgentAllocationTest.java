package io.muster.session;

import com.sun.management.ThreadMXBean;
import io.muster.codecs.BooleanType;
import io.muster.codecs.ListedRoomEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PlayerCallDecoder;
import io.muster.codecs.PlayerReplyEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RoomsFoundEncoder;
import io.muster.codecs.SeatAttachedEncoder;
import io.muster.codecs.SlotsChangedEncoder;
import io.muster.codecs.TickOutputsEncoder;
import io.muster.codecs.UserEnteredEncoder;
import io.muster.codecs.UserMessageEncoder;
import io.muster.codecs.UserRequestDecoder;
import io.muster.codecs.UserSeatedEncoder;
import io.muster.node.link.NodeRegistration.SessionPart;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import io.muster.session.backend.Backend;
import io.muster.session.backend.BackendListener;
import io.muster.session.feature.CycleClock;
import io.muster.session.frame.RefusalCounters;
import io.muster.session.key.UserKeys;
import io.muster.session.player.SessionNodeList;
import io.muster.session.ring.ConnectionIds;
import io.muster.session.ring.FrameRings;
import io.muster.session.ring.InboundRing;
import io.muster.session.ring.OutboundListener;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs the agent from ring to play packet and back, without sockets, and measures its allocation per packet. */
class AgentAllocationTest implements OutboundListener
{
    private static final int WARM_UP_CYCLES = 200_000;
    private static final int CYCLES = 100_000;
    private static final int LIST_UPDATES = 10_000;
    private static final long USER_ID = 500;
    private static final long INSTANCE_ID = 70;
    private static final long CONNECTION_ID = ConnectionIds.of(1, 0, 0);
    private static final long CYCLE_NS = 10_000;

    private final UnsafeBuffer scratch = new UnsafeBuffer(new byte[4_096]);
    private final byte[] input = PlayerFrameEncoder.input(INSTANCE_ID, 1, 0, 40);
    private final byte[] outputAck = PlayerFrameEncoder.outputAck(INSTANCE_ID, 1);
    private final FrameRings rings = FrameRings.ofOneThread(this);
    private final EchoingBackend backend = new EchoingBackend();
    private final byte[] join = PlayerFrameEncoder.join(1, INSTANCE_ID);
    private final byte[] eventAck = PlayerFrameEncoder.eventAck(1);
    private final byte[] call = ScriptedWorld.readBalances(1, 0);
    private final UnsafeBuffer joinBuffer = new UnsafeBuffer(join);
    private final UnsafeBuffer eventAckBuffer = new UnsafeBuffer(eventAck);
    private long playerMessages;
    private long requestSeq;
    private long nowNs;

    @Test
    void shouldNotAllocatePerInputAndOutput()
    {
        final SessionAgent agent = agent();
        logIn(agent);
        cycle(agent, WARM_UP_CYCLES); // Warms up the JIT compiler and the class loader.
        final long packets = backend.packets;
        final long received = playerMessages;

        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final long before = threads.getCurrentThreadAllocatedBytes();
        cycle(agent, CYCLES);
        final long allocated = threads.getCurrentThreadAllocatedBytes() - before;

        assertEquals(2L * CYCLES, backend.packets - packets);
        assertEquals(CYCLES, playerMessages - received);
        assertTrue(allocated < 1_000, () -> allocated + " bytes for " + CYCLES + " inputs and outputs");
    }

    @Test
    void shouldNotAllocatePerRequestAndReply()
    {
        final SessionAgent agent = agent();
        logIn(agent);
        sendRequests(agent, WARM_UP_CYCLES);
        final long replies = playerMessages;

        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final long before = threads.getCurrentThreadAllocatedBytes();
        sendRequests(agent, CYCLES);
        final long allocated = threads.getCurrentThreadAllocatedBytes() - before;

        assertEquals(CYCLES, playerMessages - replies);
        assertTrue(allocated < 1_000, () -> allocated + " bytes for " + CYCLES + " requests");
    }

    @Test
    void shouldNotAllocatePerCallAndReply()
    {
        final SessionAgent agent = agent();
        logIn(agent);
        backend.isStoring = true;
        sendCalls(agent, WARM_UP_CYCLES);
        final long replies = playerMessages;

        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final long before = threads.getCurrentThreadAllocatedBytes();
        sendCalls(agent, CYCLES);
        final long allocated = threads.getCurrentThreadAllocatedBytes() - before;

        assertEquals(CYCLES, playerMessages - replies);
        assertEquals(WARM_UP_CYCLES + CYCLES, backend.calls);
        assertTrue(allocated < 1_000, () -> allocated + " bytes for " + CYCLES + " calls");
    }

    @Test
    void shouldNotAllocatePerUpdateOfAWatchedList()
    {
        final SessionAgent agent = agent();
        logIn(agent);
        sendMessage(PlayerFrameEncoder.watchRooms(1, 100, 1));
        pollLists(agent, LIST_UPDATES);
        final long received = playerMessages;

        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final long before = threads.getCurrentThreadAllocatedBytes();
        pollLists(agent, LIST_UPDATES);
        final long allocated = threads.getCurrentThreadAllocatedBytes() - before;

        assertEquals(LIST_UPDATES, playerMessages - received);
        assertTrue(allocated < LIST_UPDATES, () -> allocated + " bytes for " + LIST_UPDATES + " updates");
    }

    /** A list is requested in one cycle, and its result is sent to the player in the next. */
    private void pollLists(final SessionAgent agent, final int updates)
    {
        for (int i = 0; i < 2 * updates; i++)
        {
            nowNs += TimeUnit.SECONDS.toNanos(1);
            agent.doWork();
        }
    }

    private void sendCalls(final SessionAgent agent, final int cycles)
    {
        for (int i = 0; i < cycles; i++)
        {
            sendMessage(call);
            agent.doWork();
            agent.doWork();
        }
    }

    /** Each request has its reply in the next cycle, and the player acknowledges it. */
    private void sendRequests(final SessionAgent agent, final int cycles)
    {
        for (int i = 0; i < cycles; i++)
        {
            requestSeq++;
            joinBuffer.putLong(MessageHeaderEncoder.ENCODED_LENGTH, requestSeq);
            sendMessage(join);
            agent.doWork();
            agent.doWork();
            eventAckBuffer.putLong(MessageHeaderEncoder.ENCODED_LENGTH, requestSeq);
            sendMessage(eventAck);
        }
    }

    private SessionAgent agent()
    {
        final Settings all = Settings.of(null, Map.of("session.keyFile", "unused", "session.connectionsMax", "100"));
        final Counters counters = new Counters();
        return new SessionAgent(
            new SessionSettings(all),
            new CycleClock(() -> nowNs += CYCLE_NS, SystemEpochClock.INSTANCE),
            rings,
            backend,
            new SessionNodeList(3, new SessionPart(1, 1, "localhost", "")),
            new UserKeys(List.of(SessionFixture.SECRET), 1_000),
            new SessionCounters(counters, new RefusalCounters(counters)));
    }

    @Override
    public void onFrame(final long connectionId, final DirectBuffer buffer, final int offset, final int length)
    {
        playerMessages++;
    }

    @Override
    public void onClose(final long connectionId, final RefusalCode code, final DirectBuffer text)
    {
        throw new AssertionError("closed for " + code);
    }

    private void logIn(final SessionAgent agent)
    {
        rings.inbound().opened(CONNECTION_ID, scratch);
        sendMessage(PlayerFrameEncoder.login(1, "ada"));
        agent.doWork();
        backend.isEntering = true;
        agent.doWork();
        assertEquals(2, playerMessages, "Welcome and Attached");
    }

    private void cycle(final SessionAgent agent, final int cycles)
    {
        for (int i = 0; i < cycles; i++)
        {
            sendMessage(input);
            sendMessage(outputAck);
            agent.doWork(); // The game node receives the input,
            agent.doWork(); // and its output returns.
        }
    }

    private void sendMessage(final byte[] message)
    {
        scratch.putBytes(InboundRing.FRAME_OFFSET, message);
        assertTrue(rings.inbound().frame(CONNECTION_ID, scratch, message.length));
    }

    /** Replies to every input with an output, without allocation. */
    private static final class EchoingBackend implements Backend
    {
        private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
        private final MessageHeaderEncoder header = new MessageHeaderEncoder();
        private final TickOutputsEncoder output = new TickOutputsEncoder();
        private final MessageHeaderDecoder commandHeader = new MessageHeaderDecoder();
        private final UserMessageEncoder message = new UserMessageEncoder();
        private final PlayerReplyEncoder playerReply = new PlayerReplyEncoder();
        private final byte[] callReply = ScriptedWorld.documentWritten(1);
        private final RoomsFoundEncoder roomsFound = new RoomsFoundEncoder();
        private final ListedRoomEncoder room = new ListedRoomEncoder();
        private long pendingQueryId;
        private long roomId;
        private long callerId;
        private long calls;
        private boolean isStoring;
        private long answeredSeq;
        private long packets;
        private int outputs;
        private boolean isEntering;

        private void enterAndSeat(final BackendListener listener)
        {
            listener.onEvent(
                UserEnteredEncoder.TEMPLATE_ID, buffer, 0, new UserEnteredEncoder()
                    .wrapAndApplyHeader(buffer, 0, header).connectionId(CONNECTION_ID).userId(USER_ID)
                    .attachment(1).resumed(BooleanType.FALSE).encodedLength());
            listener.onEvent(
                UserSeatedEncoder.TEMPLATE_ID, buffer, 0, new UserSeatedEncoder()
                    .wrapAndApplyHeader(buffer, 0, header).userId(USER_ID).requestSeq(0).eventSeq(1)
                    .instanceId(INSTANCE_ID).gameNodeId(9).encodedLength());
            final int length = new SeatAttachedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .instanceId(INSTANCE_ID).userId(USER_ID).eventSeq(1).ackedInputSeq(0).attachment(1).encodedLength();
            listener.onPacket(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + length);
        }

        private void pollWorld(final BackendListener listener)
        {
            if (isStoring)
            {
                isStoring = false;
                final SlotsChangedEncoder event = new SlotsChangedEncoder().wrapAndApplyHeader(buffer, 0, header);
                event.epoch(1).nodesCount(1).next().nodeId(41);
                listener.onEvent(SlotsChangedEncoder.TEMPLATE_ID, buffer, 0, event.limit());
            }
            if (callerId != 0)
            {
                listener.onPacket(buffer, 0, playerReply.wrapAndApplyHeader(buffer, 0, header).connectionId(callerId)
                    .putMessage(callReply, 0, callReply.length).limit());
                callerId = 0;
            }
        }

        /** Each result has another room than the one before. */
        private void pollReplica(final BackendListener listener)
        {
            if (pendingQueryId != 0)
            {
                room.wrapAndApplyHeader(buffer, 256, header).instanceId(++roomId);
                roomsFound.wrapAndApplyHeader(buffer, 0, header).queryId(pendingQueryId).hasMore(BooleanType.FALSE)
                    .roomsCount(1).next().putRoom(buffer, 256, room.limit() - 256);
                pendingQueryId = 0;
                listener.onQueryResult(RoomsFoundEncoder.TEMPLATE_ID, buffer, 0, roomsFound.limit());
            }
        }

        @Override
        public int poll(final long nowNs, final BackendListener listener)
        {
            pollWorld(listener);
            pollReplica(listener);
            if (isEntering)
            {
                isEntering = false;
                enterAndSeat(listener);
            }
            if (answeredSeq != 0)
            {
                final int length = message.wrapAndApplyHeader(buffer, 0, header)
                    .userId(USER_ID).eventSeq(answeredSeq).requestSeq(answeredSeq).putMessage(buffer, 256, 50)
                    .encodedLength();
                answeredSeq = 0;
                listener.onEvent(
                    UserMessageEncoder.TEMPLATE_ID, buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + length);
            }
            if (outputs == 0)
            {
                return 0;
            }
            outputs--;
            output.wrapAndApplyHeader(buffer, 0, header).instanceId(INSTANCE_ID).deliveriesCount(1).next()
                .userId(USER_ID).eventSeq(1).seq(1).key((short)255).payloadOffset(0).payloadLength(200);
            output.putPayloads(buffer, 300, 200);
            listener.onPacket(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + output.encodedLength());
            return 1;
        }

        @Override
        public boolean sendPacket(final int nodeId, final DirectBuffer packet, final int offset, final int length)
        {
            if (commandHeader.wrap(packet, offset).templateId() == PlayerCallDecoder.TEMPLATE_ID)
            {
                calls++;
                callerId = packet.getLong(offset + MessageHeaderEncoder.ENCODED_LENGTH);
                return true;
            }
            packets++;
            outputs += length > 60 ? 1 : 0;
            return true;
        }

        @Override
        public boolean isRegistered()
        {
            return true;
        }

        @Override
        public long position()
        {
            return 0;
        }

        @Override
        public boolean sendCommand(final DirectBuffer command, final int offset, final int length)
        {
            if (commandHeader.wrap(command, offset).templateId() == UserRequestDecoder.TEMPLATE_ID)
            {
                answeredSeq = command.getLong(offset + MessageHeaderEncoder.ENCODED_LENGTH + Long.BYTES);
            }
            return true;
        }

        @Override
        public int queriesMax()
        {
            return 64;
        }

        @Override
        public boolean sendQuery(
            final DirectBuffer query, final int offset, final int length, final long queryId, final long nowNs)
        {
            pendingQueryId = queryId;
            return true;
        }

        @Override
        public void onPeerUp(final int nodeId, final String playEndpoint)
        {
        }

        @Override
        public void onPeerDown(final int nodeId)
        {
        }

        @Override
        public void close()
        {
        }
    }
}
