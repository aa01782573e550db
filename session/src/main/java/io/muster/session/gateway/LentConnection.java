package io.muster.session.gateway;

import io.muster.session.datagram.LentDatagrams;
import io.muster.session.loan.Loan;
import io.muster.session.tls.TlsHandler;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.unix.Socket;
import org.agrona.concurrent.UnsafeBuffer;

import javax.net.ssl.SSLEngine;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.function.Consumer;

/**
 * A connection during one loan, with the bytes that its worker leaves to the event loop. The lock of the {@link Loan}
 * passes this object between the two threads. Of a player with datagrams only those are lent, and the event loop keeps
 * the socket.
 */
final class LentConnection
{
    final Connection connection;
    /** Null if the socket is lent. */
    final LentDatagrams datagrams;
    /** Null without TLS. */
    final SSLEngine tls;
    /** Lets the event loop take the connection back. Any thread may call it. */
    final Consumer<LentConnection> onGivenBack;
    Loan<LentConnection> loan;

    /** Frames that the worker has not handled, and records that it has not decrypted; or null. */
    ByteBuf unread;
    ByteBuf undecrypted;
    /** Bytes that the socket has not accepted; or null. */
    ByteBuf unwritten;
    /** True if TLS has failed, so that the connection must be closed. */
    boolean isBroken;

    private final SocketChannel socket;
    private final Socket nativeSocket;

    private LentConnection(
        final Connection connection, final LentDatagrams datagrams, final Consumer<LentConnection> onGivenBack)
    {
        this.connection = connection;
        this.datagrams = datagrams;
        this.onGivenBack = onGivenBack;
        socket = connection.socket();
        nativeSocket = ((PlayerChannel)connection.channel).nativeSocketOrNull();
        final TlsHandler handler = connection.channel.pipeline().get(TlsHandler.class);
        tls = handler == null ? null : handler.engine();
    }

    /** Returns the descriptor of the native socket, or -1. */
    int descriptor()
    {
        return nativeSocket == null ? -1 : nativeSocket.intValue();
    }

    /** Returns null unless a worker can continue with the socket or the datagrams of a connection. */
    static LentConnection of(final Connection connection, final Consumer<LentConnection> onGivenBack)
    {
        if (connection.isPaused || connection.isClosing || connection.isClosed)
        {
            return null;
        }
        if (connection.datagrams == null || !connection.datagrams.isAccepted())
        {
            return isAtRest(connection) ? new LentConnection(connection, null, onGivenBack) : null;
        }
        final LentDatagrams datagrams = connection.datagrams.lendableOrNull();
        return datagrams == null ? null : new LentConnection(connection, datagrams, onGivenBack);
    }

    /** True if the pipeline has no bytes of a connection in either direction. */
    private static boolean isAtRest(final Connection connection)
    {
        final ChannelPipeline pipeline = connection.channel.pipeline();
        final TlsHandler tls = pipeline.get(TlsHandler.class);
        return !connection.hasOutgoing() && connection.isDrained() && (tls == null || tls.isBetweenRecords()) &&
            (connection.framing == Framing.TCP ?
            pipeline.get(TcpMessageHandler.class).isBetweenMessages() :
            pipeline.get(WebSocketDecoder.class).isBetweenMessages());
    }

    /** Keeps the event loop from what it has offered. Called by that loop. */
    void begin(final Loan<LentConnection> offered)
    {
        loan = offered;
        ((PlayerChannel)connection.channel).loan = offered;
        if (datagrams == null)
        {
            connection.channel.config().setAutoRead(false);
        }
        else
        {
            connection.datagrams.onLent(offered);
        }
    }

    /** Reads to the beginning of a direct buffer. Returns the number of bytes, or -1 at the end of the stream. */
    int read(final UnsafeBuffer into) throws IOException
    {
        return nativeSocket == null ? socket.read(into.byteBuffer().clear()) :
            nativeSocket.recvAddress(into.addressOffset(), 0, into.capacity());
    }

    /** Writes the beginning of a direct buffer. Returns the number of bytes that the socket has accepted. */
    int write(final UnsafeBuffer from, final int length) throws IOException
    {
        return nativeSocket == null ? socket.write(from.byteBuffer().limit(length).position(0)) :
            nativeSocket.sendAddress(from.addressOffset(), 0, length);
    }

    /** Passes the rest to the pipeline, behind the handler that charges reads. Called by the event loop. */
    void resume()
    {
        if (datagrams != null)
        {
            connection.datagrams.onTakenBack();
            return;
        }
        if (!connection.channel.isActive())
        {
            return;
        }
        final ChannelPipeline pipeline = connection.channel.pipeline();
        final ChannelHandlerContext meter = pipeline.firstContext();
        connection.channel.config().setAutoRead(true);
        if (unwritten != null)
        {
            connection.writeRest(meter, unwritten);
        }
        if (unread != null)
        {
            (tls == null ? meter : pipeline.context(TlsHandler.class)).fireChannelRead(unread);
        }
        if (undecrypted != null)
        {
            meter.fireChannelRead(undecrypted);
            // The engine may have an alert or a reply to close_notify, of which the handler has seen no sign.
            connection.channel.flush();
        }
        if (unread != null || undecrypted != null)
        {
            meter.fireChannelReadComplete();
        }
        if (isBroken)
        {
            connection.channel.close();
        }
    }
}
