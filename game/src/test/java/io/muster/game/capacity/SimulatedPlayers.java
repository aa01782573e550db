package io.muster.game.capacity;

import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.aeron.protocol.DataHeaderFlyweight;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.TickOutputsDecoder;
import io.muster.codecs.TickOutputsDecoder.DeliveriesDecoder;
import io.muster.codecs.samples.ArenaMoveEncoder;
import io.muster.codecs.samples.MessageHeaderEncoder;
import io.muster.game.host.MasterPort;
import io.muster.game.host.PlayPort;
import io.muster.game.worker.TestMessages;
import io.muster.node.link.LinkListener;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.TimeUnit;

/**
 * Simulates a master that starts instances and seats players, and players who move and acknowledge outputs 20 times a
 * second. Runs on the game agent's thread.
 */
final class SimulatedPlayers implements PlayPort, MasterPort
{
    private static final int NODE = 1;
    private static final int SEATINGS_PER_CYCLE = 16;
    private static final long MOVE_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final int arenas;
    private final int playersPerArena;
    private final int boards;
    private final TestMessages messages = new TestMessages();
    private final Header header = new Header(0, 16);
    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[DataHeaderFlyweight.HEADER_LENGTH]);
    private final MessageHeaderDecoder packetHeader = new MessageHeaderDecoder();
    private final TickOutputsDecoder output = new TickOutputsDecoder();
    private final byte[] move = new byte[MessageHeaderEncoder.ENCODED_LENGTH + ArenaMoveEncoder.BLOCK_LENGTH];
    private final long[] receivedSeq;
    private final long[] inputSeq;
    private LinkListener listener;
    private int started;
    private int attached;
    private int acked;
    private long moves;
    private long startNs;

    SimulatedPlayers(final int arenas, final int playersPerArena, final int boards)
    {
        this.arenas = arenas;
        this.playersPerArena = playersPerArena;
        this.boards = boards;
        receivedSeq = new long[count() + 1];
        inputSeq = new long[count() + 1];
        header.buffer(frame);
        header.offset(0);
        new ArenaMoveEncoder().wrapAndApplyHeader(new UnsafeBuffer(move), 0, new MessageHeaderEncoder())
            .dx((byte)1).dy((byte)0);
    }

    MasterPort begin(final LinkListener newListener)
    {
        listener = newListener;
        return this;
    }

    int count()
    {
        return arenas * playersPerArena + boards * 2;
    }

    /** Acts as the master. Starts boards first, so that the arenas' rounds begin last. */
    @Override
    public int poll(final long nowNs)
    {
        int seated = 0;
        while (seated < SEATINGS_PER_CYCLE && started < boards + arenas)
        {
            final boolean isBoard = started < boards;
            final long instanceId = ++started;
            sendEvent(messages.startInstance(instanceId, isBoard ? "connect-four" : "arena", 0));
            for (int seat = 0; seat < (isBoard ? 2 : playersPerArena); seat++)
            {
                sendEvent(messages.offerSeat(instanceId, userOf(instanceId, seat), seat, "player"));
            }
            seated++;
        }
        return seated;
    }

    @Override
    public boolean send(final DirectBuffer buffer, final int offset, final int length)
    {
        return true;
    }

    /** Acts as the session nodes. Attaches all seated players, then sends their moves at an even rate. */
    @Override
    public int poll(final FragmentHandler packets, final int fragmentLimit)
    {
        if (started < boards + arenas)
        {
            return 0;
        }

        int sent = 0;
        while (attached < count() && sent < fragmentLimit)
        {
            attached++;
            sendPacket(packets, messages.attachSeat(NODE, instanceOf(attached), attached, 1, 0));
            startNs = System.nanoTime();
            sent++;
        }
        while (acked < boards * 2 && acked < attached && receivedSeq[acked + 1] >= 1 + (acked + 1) % 2 &&
            sent < fragmentLimit)
        {
            acked++; // Players at a board only acknowledge. The first has received two boards, the second one.
            sendPacket(packets, messages.seatAck(instanceOf(acked), acked, receivedSeq[acked]));
            sent++;
        }
        final int movingPlayers = arenas * playersPerArena;
        final long due = movingPlayers == 0 ? 0 : (System.nanoTime() - startNs) * movingPlayers / MOVE_NS;
        while (attached == count() && moves < due && sent < fragmentLimit)
        {
            final int player = boards * 2 + 1 + (int)(moves++ % movingPlayers);
            sendPacket(packets, messages.seatInput(
                instanceOf(player), player, ++inputSeq[player], receivedSeq[player], move));
            sent++;
        }
        return sent;
    }

    @Override
    public boolean offer(final int nodeId, final DirectBuffer buffer, final int offset, final int length)
    {
        if (packetHeader.wrap(buffer, offset).templateId() == TickOutputsDecoder.TEMPLATE_ID)
        {
            for (final DeliveriesDecoder it : output.wrapAndApplyHeader(buffer, offset, packetHeader).deliveries())
            {
                receivedSeq[(int)it.userId()] = it.seq();
            }
        }
        return true;
    }

    @Override
    public void onNodeUp(final int nodeId, final String playEndpoint)
    {
        throw new IllegalStateException("no node starts");
    }

    @Override
    public void onNodeGone(final int nodeId)
    {
        throw new IllegalStateException("no node stops");
    }

    @Override
    public void close()
    {
        started = 0;
    }

    private void sendEvent(final int length)
    {
        final int templateId = packetHeader.wrap(messages.buffer, 0).templateId();
        listener.onEvent(templateId, messages.buffer, 0, length);
    }

    private void sendPacket(final FragmentHandler packets, final int length)
    {
        packets.onFragment(messages.buffer, 0, length, header);
    }

    private long userOf(final long instanceId, final int seat)
    {
        return instanceId <= boards ? (instanceId - 1) * 2 + seat + 1 :
            boards * 2L + (instanceId - boards - 1) * playersPerArena + seat + 1;
    }

    private long instanceOf(final int userId)
    {
        return userId <= boards * 2 ? (userId - 1) / 2 + 1 : boards + (userId - boards * 2 - 1) / playersPerArena + 1;
    }
}
