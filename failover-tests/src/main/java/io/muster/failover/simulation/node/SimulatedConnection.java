package io.muster.failover.simulation.node;

import io.muster.codecs.InputEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.FrameSchema;
import io.muster.failover.simulation.runtime.SimulationScheduler;
import io.muster.session.frame.PlayFrames;
import io.muster.session.ring.InboundRing;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A connection between a player and a session node. The player reads frames with a delay; those that it has not read
 * when the connection ends are lost.
 */
public final class SimulatedConnection
{
    /** Null unless the gateway has lent the socket. */
    SimulatedLoan lent;
    /** The mark of the agent's last frame, and the last input that the gateway has forwarded. */
    long mark;
    long inputSeq;
    /** True once the gateway has noticed that the player is gone. */
    boolean isClosed;

    private final long id;
    private final SimulatedConnections port;
    private final SimulationScheduler schedule;
    private final long latencyNs;
    private final Deque<DirectBuffer> unread = new ArrayDeque<>();
    private ConnectionListener player;
    /** Receives a copy of each input while the player moves, or null. */
    private SimulatedConnection nearer;
    private RefusalCode closing = RefusalCode.NONE;
    private boolean isOpen = true;
    private boolean isEnding;
    private boolean isReadDue;
    /** Both are null without datagrams. */
    private SimulatedPathEnd playerEnd;
    private SimulatedPathEnd nodeEnd;

    SimulatedConnection(
        final long id,
        final SimulatedConnections port,
        final ConnectionListener player,
        final SimulationScheduler schedule,
        final long latencyNs)
    {
        this.id = id;
        this.port = port;
        this.player = player;
        this.schedule = schedule;
        this.latencyNs = latencyNs;
    }

    long id()
    {
        return id;
    }

    /** A frame that finds the node's ring full is dropped, as the gateway does it. */
    void addDatagrams(final DatagramNetwork network)
    {
        playerEnd = new SimulatedPathEnd(schedule, network, latencyNs, this::receive);
        nodeEnd = new SimulatedPathEnd(schedule, network, latencyNs, (frame) ->
        {
            final MutableDirectBuffer buffer = new UnsafeBuffer(new byte[InboundRing.FRAME_OFFSET + frame.capacity()]);
            buffer.putBytes(InboundRing.FRAME_OFFSET, frame, 0, frame.capacity());
            arrive(buffer, frame.capacity());
        });
        playerEnd.peer = nodeEnd;
        nodeEnd.peer = playerEnd;
    }

    /** Sends a frame, which begins at {@code InboundRing.FRAME_OFFSET}. @return false if the node's ring is full. */
    public boolean send(final MutableDirectBuffer buffer, final int length)
    {
        if (nearer != null && FrameSchema.templateId(buffer, InboundRing.FRAME_OFFSET) == InputEncoder.TEMPLATE_ID)
        {
            nearer.send(buffer, length);
        }
        if (isOpen && !isEnding && playerEnd != null)
        {
            playerEnd.send(buffer, InboundRing.FRAME_OFFSET, length);
            return true;
        }
        return isOpen && (lent != null || !isEnding) && arrive(buffer, length);
    }

    /** Leaves a frame to the worker that has the connection, or else passes it to the agent. */
    private boolean arrive(final MutableDirectBuffer buffer, final int length)
    {
        return lent == null ? forward(buffer, length) :
            lent.unread.add(new UnsafeBuffer(SimulatedNode.copyOf(buffer, 0, InboundRing.FRAME_OFFSET + length)));
    }

    /** Passes a frame to the agent. @return false if the node's ring is full. */
    boolean forward(final MutableDirectBuffer buffer, final int length)
    {
        final boolean isAccepted = port.send(id, buffer, length);
        inputSeq = isAccepted ? PlayFrames.inputSeqOr(inputSeq, buffer, InboundRing.FRAME_OFFSET) : inputSeq;
        return isAccepted;
    }

    /** True if the gateway may lend the socket: the connection is open there. */
    boolean isAtRest()
    {
        return !isClosed && !isEnding;
    }

    /** Sends all later inputs on a second connection too. */
    public void copyInputsTo(final SimulatedConnection second)
    {
        nearer = second;
    }

    /** Passes all later frames to another listener. */
    public void listener(final ConnectionListener listener)
    {
        player = listener;
    }

    /** Closes the connection; the session node notices at once. */
    public void close()
    {
        isOpen = false;
        closeDatagrams();
        port.closed(this);
    }

    /** Loses the connection; the session node notices after its timeout. */
    public void lose()
    {
        isOpen = false;
        closeDatagrams();
        port.closedLater(this);
    }

    private void closeDatagrams()
    {
        if (nodeEnd != null)
        {
            nodeEnd.close();
            playerEnd.close();
        }
    }

    /** Receives a frame of the session node. */
    void onFrame(final DirectBuffer frame)
    {
        if (nodeEnd == null)
        {
            receive(frame);
        }
        else
        {
            nodeEnd.send(frame, 0, frame.capacity());
        }
    }

    private void receive(final DirectBuffer frame)
    {
        if (isOpen && !isEnding)
        {
            unread.add(frame);
            readLater();
        }
    }

    /** Ends the connection on behalf of the session node. */
    void onClosing(final RefusalCode code)
    {
        if (nodeEnd == null)
        {
            end(code);
        }
        else
        {
            nodeEnd.closeInOrder(() -> end(code));
        }
    }

    private void end(final RefusalCode code)
    {
        closeDatagrams();
        isEnding = true;
        closing = code;
        readLater();
    }

    /** Ends the connection because the session node has crashed; unread frames are lost. */
    void onReset()
    {
        unread.clear();
        end(RefusalCode.NONE);
    }

    private void readLater()
    {
        if (!isReadDue)
        {
            isReadDue = true;
            schedule.schedule(latencyNs, this::read);
        }
    }

    private void read()
    {
        isReadDue = false;
        while (isOpen && !unread.isEmpty())
        {
            player.onFrame(unread.poll());
        }
        if (isOpen && isEnding)
        {
            isOpen = false;
            player.onLost(closing);
        }
    }
}
