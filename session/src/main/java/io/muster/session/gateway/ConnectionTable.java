package io.muster.session.gateway;

import io.muster.codecs.RefusalCode;
import io.muster.session.frame.FrameCapture;
import io.muster.session.limit.ConnectionLimits;
import io.muster.session.ring.ConnectionIds;
import io.muster.session.ring.SweepCursor;
import io.netty.channel.Channel;
import org.agrona.collections.LongArrayQueue;

import java.net.InetAddress;
import java.util.BitSet;
import java.util.function.Consumer;

/** The connections of one event loop by their ids. Only the thread of that event loop uses it. */
final class ConnectionTable
{
    /** Connections that are compared to find the one to evict. */
    private static final int NEWCOMERS_COMPARED = 64;

    final OutgoingBuffers buffers = new OutgoingBuffers();

    private final int loop;
    private final ConnectionLimits limits;
    private final IdleConnections idle;
    private final GatewayCounters counters;
    private final FrameCapture capture;
    private final ConnectionWriter writer;
    private final Connection[] slots;
    private final BitSet live;
    private final SweepCursor cursor;
    /** Connections in the order of their arrival; those that have logged in or closed since are skipped. */
    private final LongArrayQueue newcomers = new LongArrayQueue();
    private long serial;
    private int turnedAway;

    /** @param limits shared by all event loops, as is the next. */
    ConnectionTable(
        final int loop,
        final int slotCount,
        final ConnectionLimits limits,
        final IdleConnections idle,
        final GatewayCounters counters,
        final FrameCapture capture,
        final ConnectionWriter writer)
    {
        this.loop = loop;
        this.limits = limits;
        this.idle = idle;
        this.counters = counters;
        this.capture = capture;
        this.writer = writer;
        slots = new Connection[slotCount];
        live = new BitSet(slotCount);
        cursor = new SweepCursor(live);
    }

    /**
     * Adds a connection. One above the limits is added too, without being counted, so that it can receive the reason.
     *
     * @param address of the player, or null if a proxy will name it: see {@link #identify}.
     * @return null if there is no slot left for it.
     */
    Connection add(final Channel channel, final InetAddress address, final Framing framing)
    {
        final int slot = live.nextClearBit(0);
        if (slot == slots.length)
        {
            return null;
        }
        final boolean isCounted = admit(address);
        if (!isCounted && turnedAway >= GatewaySettings.REFUSED_CONNECTIONS_MAX)
        {
            return null;
        }
        turnedAway += isCounted ? 0 : 1;
        counters.accepted.increment();
        counters.connections.increment();
        final Connection connection = new Connection(
            ConnectionIds.of(++serial, loop, slot), channel, address, framing, buffers, capture, limits.memory());
        connection.isCounted = isCounted;
        slots[slot] = connection;
        live.set(slot);
        trackNewcomer(connection);
        return connection;
    }

    /**
     * Sets the address that a proxy has named, and applies the limits of that address. A connection above them receives
     * the reason when its handshakes are complete.
     */
    void identify(final Connection connection, final InetAddress address)
    {
        endIdle(connection);
        if (connection.isCounted)
        {
            limits.release(connection.address);
        }
        final boolean isCounted = admit(address);
        turnedAway += (connection.isCounted ? 1 : 0) - (isCounted ? 1 : 0);
        connection.identify(address);
        connection.isCounted = isCounted;
        if (!isCounted && turnedAway > GatewaySettings.REFUSED_CONNECTIONS_MAX)
        {
            connection.channel.close();
        }
    }

    /** Tries again to count a connection, since others may have become idle during its handshakes. */
    void readmit(final Connection connection)
    {
        if (!connection.isCounted && connection.channel.isActive() && admit(connection.address))
        {
            connection.isCounted = true;
            turnedAway--;
            trackNewcomer(connection);
        }
    }

    private boolean admit(final InetAddress address)
    {
        while (!limits.admit(address))
        {
            if (idle.closeOneFor(address))
            {
                counters.evicted.increment();
            }
            else if (!evictFor(address))
            {
                return false;
            }
        }
        return true;
    }

    /** Lets a connection of the site give its place to a new connection, until {@link #endIdle}. */
    void beginIdle(final Connection connection, final boolean isStalled)
    {
        if (connection.isCounted && !connection.isClosed)
        {
            connection.isIdle = true;
            idle.add(connection, isStalled);
        }
    }

    /** Returns false if the connection has given its place away. Its channel is about to close then. */
    boolean endIdle(final Connection connection)
    {
        final boolean isKept = !connection.isIdle || idle.remove(connection);
        connection.isIdle = false;
        if (!isKept)
        {
            connection.isCounted = false;
            turnedAway++;
        }
        return isKept;
    }

    private void trackNewcomer(final Connection connection)
    {
        newcomers.addLong(connection.id);
        if (newcomers.size() > 2 * slots.length)
        {
            newcomers.addLong(newcomers.pollLong()); // A proxy's connection to the site may stay the oldest for days.
        }
        while (!newcomers.isEmpty() && !isNewcomer(newcomers.peekLong()))
        {
            newcomers.pollLong();
        }
    }

    /**
     * Closes a connection that has not logged in if the node is full. Of the oldest ones, it takes the first of the
     * address with most connections, which must have more than the new address. So a few addresses cannot keep others
     * out.
     */
    private boolean evictFor(final InetAddress address)
    {
        if (!limits.needsRoom(address))
        {
            return false;
        }
        Connection evicted = null;
        long most = limits.count(address);
        final LongArrayQueue.LongIterator ids = newcomers.iterator();
        for (int i = 0; i < NEWCOMERS_COMPARED && ids.hasNext(); i++)
        {
            final long id = ids.nextValue();
            if (isNewcomer(id) && limits.count(open(id).address) > most)
            {
                evicted = open(id);
                most = limits.count(evicted.address);
            }
        }
        if (evicted != null)
        {
            evict(evicted);
        }
        return evicted != null;
    }

    private boolean isNewcomer(final long id)
    {
        final Connection connection = open(id);
        return connection != null && connection.isCounted && !connection.isLoggedIn();
    }

    /** Frees the place at once, while the player has time to read the reason. */
    private void evict(final Connection connection)
    {
        if (!endIdle(connection))
        {
            return;
        }
        counters.evicted.increment();
        limits.release(connection.address);
        connection.isCounted = false;
        turnedAway++;
        if (connection.isOpen)
        {
            writer.close(connection, RefusalCode.CONNECTIONS_FULL);
        }
        else
        {
            connection.channel.close();
        }
    }

    /** Returns an open connection, or null if it is closed. */
    Connection open(final long id)
    {
        final Connection connection = slots[ConnectionIds.slotOf(id)];
        return connection == null || connection.id != id || connection.isClosing || connection.isClosed ?
            null : connection;
    }

    /** Handles the end of a connection's channel. */
    void onChannelClosed(final Connection connection)
    {
        endIdle(connection);
        connection.release();
        counters.connections.decrement();
        if (connection.isCounted)
        {
            limits.release(connection.address);
        }
        else
        {
            turnedAway--;
        }
        if (!connection.isOpen && !connection.isOfSite)
        {
            counters.handshakesFailed.increment();
        }
    }

    /** Frees the slot of a closed connection, once the agent has been notified. */
    void free(final Connection connection)
    {
        final int slot = ConnectionIds.slotOf(connection.id);
        if (connection.isClosed && !connection.isKnownToAgent && slots[slot] == connection)
        {
            slots[slot] = null;
            live.clear(slot);
        }
    }

    int count()
    {
        return live.cardinality();
    }

    /** Visits all connections once in a number of calls. The visitor may free the connection. */
    void sweep(final int stepsMax, final Consumer<Connection> visitor)
    {
        cursor.begin(stepsMax);
        for (int slot = cursor.next(); slot >= 0; slot = cursor.next())
        {
            visitor.accept(slots[slot]);
        }
    }
}
