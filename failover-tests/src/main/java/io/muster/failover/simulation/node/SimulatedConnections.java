package io.muster.failover.simulation.node;

import io.muster.codecs.RefusalCode;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.runtime.SimulationScheduler;
import io.muster.session.frame.PlayFrames;
import io.muster.session.limit.SpareConnections;
import io.muster.session.loan.LoanTerms;
import io.muster.session.overload.Overload;
import io.muster.session.ring.ConnectionIds;
import io.muster.session.ring.EventLoopWaker;
import io.muster.session.ring.FrameRings;
import io.muster.session.ring.InboundRing;
import io.muster.session.ring.OutboundListener;
import io.muster.session.ring.OutboundRing;
import io.muster.session.ring.OutboundRings;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.Deque;

/** The players' connections to one session node, without sockets: frames pass through the real ring buffers. */
final class SimulatedConnections implements OutboundListener
{
    private static final long US = 1_000L;
    private static final long MS = 1_000_000L;
    private static final int INBOUND_BYTES = 256 * 1024;
    private static final int OUTBOUND_BYTES = 256 * 1024;

    private final SimulationScheduler schedule;
    private final SeededRandom random;
    private final SimulatedLoans loans;
    private final InboundRing inbound = new InboundRing(INBOUND_BYTES);
    private final OutboundRing ring = new OutboundRing(OUTBOUND_BYTES);
    private final OutboundRings outbound =
        new OutboundRings(new OutboundRing[]{ ring }, new EventLoopWaker[]{ new EventLoopWaker(Runnable::run,
            this::drain) });
    private final SimulatedConnection[] connections = new SimulatedConnection[SimulatedSessionNode.CONNECTIONS_MAX];
    private final Deque<SimulatedConnection> unreported = new ArrayDeque<>();
    private final UnsafeBuffer scratch = new UnsafeBuffer(new byte[InboundRing.FRAME_OFFSET]);
    private final Runnable wakeUp;
    private long serial;

    /** @param wakeUp called when there is something to receive. */
    SimulatedConnections(
        final SimulationScheduler schedule,
        final SeededRandom random,
        final SimulatedLoans loans,
        final Runnable wakeUp)
    {
        this.wakeUp = wakeUp;
        this.schedule = schedule;
        this.random = random;
        this.loans = loans;
    }

    FrameRings rings()
    {
        return new FrameRings(inbound, outbound, new Overload(false), new SpareConnections(), loans.offers);
    }

    /** Opens a connection. @return null if there are too many. */
    SimulatedConnection connect(final ConnectionListener player)
    {
        int slot = 0;
        while (slot < connections.length && connections[slot] != null)
        {
            slot++;
        }
        final long id = ConnectionIds.of(serial + 1, 0, slot);
        if (slot == connections.length || !inbound.opened(id, scratch))
        {
            return null;
        }
        serial++;
        wakeUp.run();
        connections[slot] = new SimulatedConnection(id, this, player, schedule, random.between(50 * US, 5 * MS));
        return connections[slot];
    }

    boolean send(final long connectionId, final MutableDirectBuffer buffer, final int length)
    {
        wakeUp.run();
        return inbound.frame(connectionId, buffer, length);
    }

    /** Handles a connection that its player has closed. */
    void closed(final SimulatedConnection connection)
    {
        if (isKnown(connection))
        {
            loans.takeBack(connection.lent);
            connection.isClosed = true;
            unreported.add(connection);
            wakeUp.run();
            retry();
        }
    }

    /** Closes a connection after the timeout for missing heartbeats. */
    void closedLater(final SimulatedConnection connection)
    {
        schedule.schedule(random.between(100 * MS, 3_000 * MS), () -> closed(connection));
    }

    /** Reports closed connections to the agent; only then are their slots free. */
    void retry()
    {
        while (!unreported.isEmpty() &&
            (!isKnown(unreported.peek()) || inbound.closed(unreported.peek().id(), scratch)))
        {
            forget(unreported.poll());
        }
    }

    private boolean isKnown(final SimulatedConnection connection)
    {
        return connections[ConnectionIds.slotOf(connection.id())] == connection;
    }

    private void forget(final SimulatedConnection connection)
    {
        if (isKnown(connection))
        {
            connections[ConnectionIds.slotOf(connection.id())] = null;
        }
    }

    private void drain()
    {
        while (ring.drain(this, Integer.MAX_VALUE) > 0)
        {
            Thread.onSpinWait();
        }
        loans.offerAsked();
    }

    @Override
    public void onFrame(final long connectionId, final DirectBuffer buffer, final int offset, final int length)
    {
        final SimulatedConnection connection = byId(connectionId);
        if (connection != null)
        {
            loans.takeBack(connection.lent);
            connection.mark = PlayFrames.markOf(buffer, offset);
            connection.onFrame(SimulatedNode.copyOf(buffer, offset, length));
        }
    }

    @Override
    public void onClose(final long connectionId, final RefusalCode code, final DirectBuffer text)
    {
        final SimulatedConnection connection = byId(connectionId);
        if (connection != null)
        {
            loans.takeBack(connection.lent);
            connection.onClosing(code);
            forget(connection);
        }
    }

    @Override
    public void onLend(final long connectionId, final LoanTerms terms)
    {
        final SimulatedConnection connection = byId(connectionId);
        if (connection != null)
        {
            loans.ask(connection, terms);
        }
    }

    /** Returns null if the connection ended before the agent's message was read. */
    private SimulatedConnection byId(final long id)
    {
        final SimulatedConnection connection = connections[ConnectionIds.slotOf(id)];
        return connection == null || connection.id() != id ? null : connection;
    }

    /** Ends all connections of a killed process. */
    void close()
    {
        for (int slot = 0; slot < connections.length; slot++)
        {
            if (connections[slot] != null)
            {
                loans.takeBack(connections[slot].lent);
                connections[slot].onReset();
                connections[slot] = null;
            }
        }
    }
}
