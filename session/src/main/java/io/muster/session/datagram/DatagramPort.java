package io.muster.session.datagram;

import io.muster.codecs.datagram.UdpEnvelope;
import io.muster.node.error.ErrorCode;
import io.muster.node.status.Counters;
import io.muster.session.frame.BatchClock;
import io.muster.session.lag.LagSettings;
import io.muster.session.ring.ConnectionIds;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.nio.AbstractNioChannel;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.util.concurrent.EventExecutor;
import org.agrona.ErrorHandler;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The UDP port for players. Passes each datagram to QUIC, or to the event loop that has its connection. */
public final class DatagramPort extends ChannelInboundHandlerAdapter
{
    /** Longer than any valid datagram, so that the length shows one that is too long. */
    private static final int READ_BYTES = 2_048;
    /** Datagrams in one read, after which the event loop serves the connections. */
    private static final int READS_MAX = 512;
    /** Further datagrams for each player. A loop that reads less than it sends would leave inputs in the socket. */
    private static final int READS_PER_PLAYER = 4;
    /** The kernel grants at most net.core.rmem_max and net.core.wmem_max. */
    private static final int SOCKET_BYTES = 4 << 20;

    final DatagramCounters counters;
    final String playerHost;

    private final List<DatagramLoop> loops = new ArrayList<>();
    private final FixedRecvByteBufAllocator reads = new FixedRecvByteBufAllocator(READ_BYTES);
    private final DatagramSettings settings;
    private final LagSettings lag;
    private final ErrorHandler onError;
    private Runnable onRead;
    private volatile WebTransportServer webTransport;
    private volatile Channel channel;

    /** @param onError receives what a read has thrown. The port stays open. */
    public DatagramPort(
        final DatagramSettings settings, final LagSettings lag, final String playerHost, final Counters counters,
        final ErrorHandler onError)
    {
        this.settings = settings;
        this.lag = lag;
        this.playerHost = playerHost;
        this.counters = new DatagramCounters(counters);
        this.onError = onError;
    }

    /** Adds the next event loop. @param flushAll sends its datagrams, and flushes its connections. */
    public DatagramLoop addLoop(final EventExecutor executor, final BatchClock clock, final Runnable flushAll)
    {
        loops.add(new DatagramLoop(this, executor, clock, flushAll));
        return loops.get(loops.size() - 1);
    }

    /**
     * Opens the port if the settings ask for it. A failure is only a warning, since players have their connections. The
     * port closes with its event loop.
     *
     * @param onEachRead runs on that event loop for each datagram.
     */
    public void open(
        final EventLoop eventLoop, final String host, final int webSocketPort, final Runnable onEachRead,
        final Consumer<String> warnings)
    {
        if (!settings.isEnabled)
        {
            return;
        }
        onRead = onEachRead;
        final int port = settings.port == 0 ? webSocketPort : settings.port;
        final ChannelFuture bound = new Bootstrap().group(eventLoop).channel(NioDatagramChannel.class)
            .option(ChannelOption.SO_RCVBUF, SOCKET_BYTES).option(ChannelOption.SO_SNDBUF, SOCKET_BYTES)
            .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
            .option(ChannelOption.RECVBUF_ALLOCATOR, reads.maxMessagesPerRead(READS_MAX))
            .handler(this).bind(host, port).awaitUninterruptibly();
        if (!bound.isSuccess())
        {
            warn(warnings, "cannot bind the UDP port " + port + " of " + host + ": " + bound.cause().getMessage());
            return;
        }
        lag.addTo(bound.channel().pipeline());
        try
        {
            webTransport = new WebTransportServer(this, bound.channel());
        }
        catch (final LinkageError ex)
        {
            warn(warnings, "browsers stay on WebSocket, because the native library of QUIC does not load: " + ex);
        }
        channel = bound.channel();
    }

    private static void warn(final Consumer<String> warnings, final String sentence)
    {
        warnings.accept(ErrorCode.DATAGRAMS_UNAVAILABLE.exception(sentence).getMessage());
    }

    boolean isOpen()
    {
        return channel != null;
    }

    int playerPort()
    {
        return settings.playerPort != 0 ? settings.playerPort : ((InetSocketAddress)channel.localAddress()).getPort();
    }

    byte[] certificateHashes()
    {
        return webTransport == null ? new byte[0] : webTransport.certificates.hashes();
    }

    /** Returns the event loop that an id names, whether it has that connection or not. */
    DatagramLoop loopOf(final long connectionId)
    {
        return loops.get(ConnectionIds.loopOf(connectionId) % loops.size());
    }

    /** Sends a datagram past the pipeline, or drops it if the socket is full. Any thread may call it. */
    void send(final ByteBuffer datagram, final InetSocketAddress to)
    {
        counters.sent.increment();
        try
        {
            if (lag.isEnabled())
            {
                channel.writeAndFlush(new DatagramPacket(Unpooled.copiedBuffer(datagram), to));
            }
            else if (((DatagramChannel)((AbstractNioChannel)channel).unsafe().ch()).send(datagram, to) == 0)
            {
                counters.shed.increment();
            }
        }
        catch (final IOException ex)
        {
            counters.shed.increment(); // A firewall or a missing route. The connection takes over.
        }
    }

    @Override
    public void channelRead(final ChannelHandlerContext context, final Object message)
    {
        final DatagramPacket packet = (DatagramPacket)message;
        final ByteBuf bytes = packet.content();
        final int length = bytes.readableBytes();
        onRead.run();
        if (length > 0 && webTransport != null &&
            WebTransportServer.isQuic(bytes.getByte(bytes.readerIndex()), length))
        {
            context.fireChannelRead(packet);
            return;
        }
        try
        {
            if (length < UdpEnvelope.BYTES_MIN || length > UdpEnvelope.BYTES_MAX)
            {
                counters.malformed.increment();
                return;
            }
            final long connectionId = bytes.getLongLE(bytes.readerIndex() + UdpEnvelope.CONNECTION_ID_OFFSET);
            loopOf(connectionId).onDatagram(connectionId, bytes, packet.sender());
        }
        finally
        {
            packet.release();
        }
    }

    @Override
    public void channelReadComplete(final ChannelHandlerContext context)
    {
        context.fireChannelReadComplete();
        reads.maxMessagesPerRead(
            READS_MAX + READS_PER_PLAYER * (int)(counters.udpPlayers.get() + counters.webTransportPlayers.get()));
        for (int i = 0; i < loops.size(); i++)
        {
            loops.get(i).onReadComplete();
        }
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause)
    {
        onError.onError(cause);
    }
}
