package io.muster.session.gateway;

import io.muster.codecs.RefusalCode;
import io.muster.session.frame.RefusalPublisher;
import io.muster.session.ring.InboundRing;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.function.Consumer;

/**
 * Writes messages to the connections of one event loop, and closes connections. The player receives the reason, and the
 * agent a notification. Owned by the thread of that event loop.
 */
final class ConnectionWriter
{
    private static final int REPLY_BYTES_MAX = 256;
    /** As many sockets as the JDK's selector reports at a time, so that reads and writes get equal turns. */
    static final int WRITES_MAX = 1_024;

    final Heartbeats heartbeats = new Heartbeats();

    private final MutableDirectBuffer reply = new UnsafeBuffer(new byte[REPLY_BYTES_MAX]);
    private final MutableDirectBuffer notice = new UnsafeBuffer(new byte[InboundRing.FRAME_OFFSET + Long.BYTES]);
    private final ArrayDeque<Connection> unflushed = new ArrayDeque<>();

    private final NanoClock clock;
    private final long lingerNs;
    private final Consumer<Connection> flush;
    private final GatewayCounters counters;
    private final RefusalPublisher refusals;
    private final InboundRing inbound;

    /** @param lingerNs time that a player has to read the reason for which it is closed. */
    ConnectionWriter(
        final NanoClock clock,
        final long lingerNs,
        final boolean needsPipeline,
        final GatewayCounters counters,
        final RefusalPublisher refusals,
        final InboundRing inbound)
    {
        this.clock = clock;
        this.lingerNs = lingerNs;
        flush = needsPipeline ? Connection::flush : Connection::flushPlain;
        this.counters = counters;
        this.refusals = refusals;
        this.inbound = inbound;
    }

    /** Sends a message with the next flush, on the connection or in a datagram. */
    void send(final Connection connection, final DirectBuffer buffer, final int offset, final int length)
    {
        connection.onSent(buffer, offset, length);
        counters.framesSent.increment();
        counters.bytesSent.getAndAdd(length);
        if (connection.datagrams == null || !connection.datagrams.send(buffer, offset, length))
        {
            write(connection, buffer, offset, length);
        }
    }

    /** Appends a message to the data of the next flush. Closes the connection if too much data is pending. */
    void write(final Connection connection, final DirectBuffer buffer, final int offset, final int length)
    {
        if (connection.isClosing || connection.isClosed)
        {
            return;
        }
        if (!connection.hasOutgoing())
        {
            unflushed.add(connection);
        }
        if (!append(connection, buffer, offset, length))
        {
            return;
        }
        if (connection.isTooSlow())
        {
            connection.flush(); // The socket may accept all of it.
            closeIfTooSlow(connection);
        }
        connection.sentNs = clock.nanoTime();
    }

    /** Sends Refused, with the number of the request or query, or 0. */
    void sendRefused(final Connection connection, final RefusalCode code, final long requestSeq, final long queryId)
    {
        send(connection, reply, 0,
            refusals.refused(reply, 0, code, RefusalPublisher.NO_TEXT).requestSeq(requestSeq).queryId(queryId).limit());
    }

    /** Sends CallRefused. */
    void sendCallRefused(final Connection connection, final RefusalCode code, final long callId)
    {
        send(connection, reply, 0, refusals.callRefused(reply, 0, code, callId).putDetail(reply, 0, 0).limit());
    }

    /** Sends a heartbeat, which is also the reply to the player's last one if that is pending. */
    void heartbeat(final Connection connection)
    {
        send(connection, heartbeats.next(connection), 0, Heartbeats.BYTES);
    }

    /**
     * Writes to the connections that have waited longest. The others go on collecting messages, so a loop that is
     * behind needs fewer writes for the same outputs.
     *
     * @return false if connections are left for a further call.
     */
    boolean flush()
    {
        for (int i = 0; i < WRITES_MAX && !unflushed.isEmpty(); i++)
        {
            flush.accept(unflushed.remove());
        }
        return unflushed.isEmpty();
    }

    /** Closes a connection with more pending data than there is memory for. */
    void closeIfTooSlow(final Connection connection)
    {
        if (connection.isTooSlow())
        {
            close(connection, RefusalCode.CONSUMER_TOO_SLOW);
        }
    }

    /**
     * Sends Closing and ignores further frames. The channel is closed when the player has read it, or after a timeout.
     */
    void close(final Connection connection, final RefusalCode code)
    {
        close(connection, code, RefusalPublisher.NO_TEXT);
    }

    /** Closes a connection with a text in place of the standard sentence. */
    void close(final Connection connection, final RefusalCode code, final DirectBuffer text)
    {
        if (connection.datagrams != null)
        {
            connection.datagrams.beforeClosing(code != RefusalCode.CONSUMER_TOO_SLOW);
        }
        if (connection.isClosing || connection.isClosed)
        {
            return;
        }
        connection.isClosing = true;
        connection.deadlineNs = clock.nanoTime() + lingerNs;
        if (connection.isPaused)
        {
            connection.pause(false);
        }
        if (code == RefusalCode.CONSUMER_TOO_SLOW)
        {
            connection.discardOutgoing(); // It is sent again after the player has reconnected.
        }
        final int length = refusals.closing(reply, 0, code, text);
        connection.onSent(reply, 0, length);
        if (append(connection, reply, 0, length))
        {
            connection.flushAndClose(code);
        }
        notifyClosed(connection);
    }

    /** Closes the channel and returns false if there is no memory for a message. No other connection is affected. */
    private boolean append(
        final Connection connection, final DirectBuffer buffer, final int offset, final int length)
    {
        try
        {
            connection.append(buffer, offset, length);
            return true;
        }
        catch (final OutOfMemoryError ex)
        {
            counters.allocationsFailed.increment();
            connection.isClosing = true;
            connection.deadlineNs = clock.nanoTime();
            connection.discardOutgoing();
            connection.channel.close();
            return false;
        }
    }

    /** Notifies the agent of a new connection. Returns false if its ring is full. */
    boolean notifyOpened(final Connection connection)
    {
        connection.isKnownToAgent = inbound.opened(connection.id, connection.network, notice);
        return connection.isKnownToAgent;
    }

    /** Notifies the agent of a closed connection. If its ring is full, the next sweep retries it. */
    void notifyClosed(final Connection connection)
    {
        if (connection.isKnownToAgent && inbound.closed(connection.id, notice))
        {
            connection.isKnownToAgent = false;
        }
    }
}
