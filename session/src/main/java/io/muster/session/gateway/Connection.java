package io.muster.session.gateway;

import io.muster.codecs.RefusalCode;
import io.muster.session.datagram.PlayerDatagrams;
import io.muster.session.frame.FrameCapture;
import io.muster.session.frame.FrameKind;
import io.muster.session.limit.ConnectionLimits;
import io.muster.session.limit.MemoryBudget;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.nio.AbstractNioChannel;
import org.agrona.DirectBuffer;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.SocketChannel;

/**
 * The connection of a player in its event loop, with its rate limits, outgoing data and state. Only the thread of the
 * event loop uses it, except that a worker uses a {@link LentConnection}.
 * <p>
 * It is <em>open</em> once its handshakes are complete, <em>closing</em> once {@code Closing} was written (received
 * frames are ignored, and the player has a short time to read the reason), and <em>gone</em> when its channel is
 * closed.
 */
final class Connection
{
    final long id;
    final Channel channel;
    /** The address of the player; null until the proxy in front of it has named it. */
    InetAddress address;
    /** The IPv4 address or IPv6 network of the player, as a number. */
    long network;
    /** For each kind of frame the time at which its token bucket will be full. */
    final long[] fullNs = new long[FrameKind.values().length];
    long badFramesFullNs;
    long allFramesFullNs;
    long bytesFullNs;
    /** Until this time, a request for a new instance counts as repeated. */
    long repeatsUntilNs;
    long receivedNs;
    long sentNs;
    long pingedNs;
    long deadlineNs;
    long heartbeatNs;
    /** The bytes that were received before the end of the handshakes, since the last request to the site. */
    int handshakeBytes;
    /** The connection has carried a request to the {@link WebSite}. */
    boolean isOfSite;
    /** The connection could carry a request to the site, but has not sent any request yet. */
    boolean isUnused;
    /** The connection was added to the {@link IdleConnections}. */
    boolean isIdle;
    /** The time of the accept, of the last request to the site, or of the last part of a reply. */
    long activeNs;
    /** The last sweep has found the player silent for too long, and nothing was read since. */
    boolean isOverdue;
    boolean isHeartbeatPending;
    boolean isCounted;
    boolean isOpen;
    boolean isPaused;
    boolean isClosing;
    boolean isClosed;
    /** The agent knows the connection. */
    boolean isKnownToAgent;
    /** Null until the node has offered datagrams. */
    PlayerDatagrams datagrams;
    /** The last input that the event loop has forwarded, and the mark of the agent's last message, or 0. */
    long inputSeq;
    long mark;
    /** Null unless the connection is lent. The worker never uses this field. */
    LentConnection lent;

    final Framing framing;
    private final FrameCapture capture;
    private final MemoryBudget memory;
    private final OutgoingBuffers buffers;
    /** Messages that the socket does not have yet. */
    private ByteBuf outgoing;
    private int outgoingBytes;
    /** Capacity of the buffers that the socket has, but has not accepted completely. */
    private int writtenBytes;
    /** Capacity of the buffers with incomplete messages of the player. */
    private int incompleteBytes;
    private long userId;

    /** @param buffers of the event loop. */
    Connection(
        final long id,
        final Channel channel,
        final InetAddress address,
        final Framing framing,
        final OutgoingBuffers buffers,
        final FrameCapture capture,
        final MemoryBudget memory)
    {
        this.id = id;
        this.channel = channel;
        identify(address);
        this.framing = framing;
        this.buffers = buffers;
        this.capture = capture;
        this.memory = memory;
    }

    /** Sets the address of the player, or null if a proxy will name it. */
    void identify(final InetAddress newAddress)
    {
        address = newAddress;
        network = newAddress == null ? 0 : ConnectionLimits.networkOf(newAddress);
    }

    /** Completes the handshakes. */
    void open(final long nowNs)
    {
        isOpen = true;
        receivedNs = nowNs;
        sentNs = nowNs;
        pingedNs = nowNs;
        capture.onConnected(id);
    }

    /** Captures a message that is forwarded next. */
    void onReceived(final DirectBuffer buffer, final int offset, final int length)
    {
        capture.onReceived(id, userId, buffer, offset, length);
    }

    /** The last message was forwarded. */
    void onAccepted()
    {
        capture.onAccepted();
    }

    /** Captures that a message was refused. */
    void onRefused(final DirectBuffer buffer, final int offset, final int length)
    {
        capture.onRefused(id, userId, buffer, offset, length);
    }

    /** Captures a message that the player gets by either path. */
    void onSent(final DirectBuffer buffer, final int offset, final int length)
    {
        userId = capture.onSent(id, userId, buffer, offset, length);
    }

    /**
     * Appends a message to the data that the next {@link #flush} writes.
     *
     * @throws OutOfMemoryError if there is no memory for it. The channel must be closed then.
     */
    void append(final DirectBuffer buffer, final int offset, final int length)
    {
        if (outgoing == null)
        {
            outgoing = buffers.take(channel.alloc());
        }
        framing.putHeader(outgoing, length);
        buffers.append(outgoing, buffer, offset, length);
        memory.replace(outgoingBytes, outgoing.capacity());
        outgoingBytes = outgoing.capacity();
    }

    /** True if the player has received Welcome. */
    boolean isLoggedIn()
    {
        return userId != 0;
    }

    long userId()
    {
        return userId;
    }

    SocketChannel socket()
    {
        return (SocketChannel)((AbstractNioChannel)channel).unsafe().ch();
    }

    /** Writes bytes that are framed and encrypted already. @param below the handler before that of TLS. */
    void writeRest(final ChannelHandlerContext below, final ByteBuf rest)
    {
        memory.replace(writtenBytes, writtenBytes + rest.capacity());
        writtenBytes += rest.capacity();
        below.writeAndFlush(rest, channel.voidPromise());
    }

    boolean hasOutgoing()
    {
        return outgoing != null;
    }

    /**
     * Writes the appended data to the socket. If the socket has not accepted the previous data yet, messages are
     * collected in one buffer until {@link #onDrained}.
     */
    void flush()
    {
        if (outgoing != null && isDrained())
        {
            channel.writeAndFlush(takeOutgoing(), channel.voidPromise());
        }
    }

    /** As {@link #flush}, but saves the way through the pipeline. Only for a connection without TLS. */
    void flushPlain()
    {
        if (outgoing != null && isDrained() && writeDirectly())
        {
            discardOutgoing();
        }
        flush();
    }

    /** Returns false if Netty must write the rest, or report an error. */
    private boolean writeDirectly()
    {
        try
        {
            outgoing.readBytes(socket(), outgoing.readableBytes());
            return !outgoing.isReadable();
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    /** The socket has accepted all data. */
    void onDrained()
    {
        memory.replace(writtenBytes, 0);
        writtenBytes = 0;
        flush();
    }

    /** Changes the capacity of the buffers with incomplete messages of the player. */
    void storeIncomplete(final int capacity)
    {
        final int stored = isClosed ? 0 : capacity;
        memory.replace(incompleteBytes, stored);
        incompleteBytes = stored;
    }

    /** True if the player reads so slowly that too much data is pending. */
    boolean isTooSlow()
    {
        return outgoingBytes + writtenBytes > memory.connectionLimit();
    }

    /** True if the incomplete messages of the player need more memory than there is for one connection. */
    boolean isIncompleteTooLarge()
    {
        return incompleteBytes > memory.share();
    }

    /** Drops the messages that the socket does not have yet. */
    void discardOutgoing()
    {
        if (outgoing != null)
        {
            buffers.release(outgoing);
            outgoing = null;
            memory.replace(outgoingBytes, 0);
            outgoingBytes = 0;
        }
    }

    /** Requests a sign of life from the player. */
    void ping(final long nowNs)
    {
        pingedNs = nowNs;
        framing.ping(channel);
    }

    /** Writes the appended data to the socket, and then closes the connection in the way of the transport. */
    void flushAndClose(final RefusalCode code)
    {
        channel.writeAndFlush(takeOutgoing()).addListener((written) ->
        {
            if (written.isSuccess())
            {
                framing.close(channel, code);
            }
            else
            {
                channel.close();
            }
        });
    }

    /** True if the socket has accepted all data, so the player is reading. */
    boolean isDrained()
    {
        final ChannelOutboundBuffer waiting = channel.unsafe().outboundBuffer();
        return waiting != null && waiting.totalPendingWriteBytes() == 0;
    }

    /** Pauses or resumes reading from the socket. */
    void pause(final boolean isPausing)
    {
        isPaused = isPausing;
        channel.config().setAutoRead(!isPausing);
    }

    /** Handles the end of the channel, and releases the data that was not written. */
    void release()
    {
        isClosed = true;
        if (datagrams != null)
        {
            datagrams.close();
        }
        if (isOpen)
        {
            capture.onDisconnected(id, userId);
        }
        discardOutgoing();
        onDrained();
        storeIncomplete(0);
    }

    private ByteBuf takeOutgoing()
    {
        final ByteBuf taken = outgoing;
        outgoing = null;
        writtenBytes += outgoingBytes;
        outgoingBytes = 0;
        return taken;
    }
}
