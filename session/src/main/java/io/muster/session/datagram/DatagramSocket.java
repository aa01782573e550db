package io.muster.session.datagram;

import io.muster.codecs.datagram.UdpEnvelope;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.util.ReferenceCountUtil;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;

/** One socket of the UDP port. Passes each datagram to QUIC, or to the event loop that has its connection. */
final class DatagramSocket extends ChannelInboundHandlerAdapter
{
    /** Longer than any valid datagram, so that the length shows one that is too long. */
    private static final int READ_BYTES = 2_048;
    /** Datagrams in one read, after which the event loop serves the connections. */
    private static final int READS_MAX = 512;
    /** Further datagrams for each player. A loop that reads less than it sends would leave inputs in the socket. */
    private static final int READS_PER_PLAYER = 4;
    /** The kernel grants at most net.core.rmem_max and net.core.wmem_max. */
    private static final int SOCKET_BYTES = 4 << 20;

    private final DatagramPort port;
    private final DatagramCounters counters;
    private final DatagramChannel socket;
    private final Channel channel;
    /** Receives all datagrams of a read but the first; null before that. */
    private ByteBuf buffer;

    /** Begins to read a bound socket, which closes with the event loop. */
    DatagramSocket(final DatagramPort port, final DatagramChannel socket, final EventLoop eventLoop)
    {
        this.port = port;
        this.socket = socket;
        counters = port.counters;
        channel = new NioDatagramChannel(socket);
        port.lag.addTo(channel.pipeline().addLast(this));
        if (port.certificates != null)
        {
            WebTransportServer.addTo(channel, port);
        }
        channel.config().setOption(ChannelOption.SO_RCVBUF, SOCKET_BYTES);
        channel.config().setOption(ChannelOption.SO_SNDBUF, SOCKET_BYTES);
        channel.config().setAllocator(PooledByteBufAllocator.DEFAULT)
            .setRecvByteBufAllocator(
                new FixedRecvByteBufAllocator(READ_BYTES).maxMessagesPerRead(port.lag.isEnabled() ? READS_MAX : 1));
        eventLoop.register(channel);
    }

    /** Sends a datagram past the pipeline, or drops it if the socket is full. Any thread may call it. */
    void send(final ByteBuffer datagram, final InetSocketAddress to)
    {
        counters.sent.increment();
        try
        {
            if (port.lag.isEnabled())
            {
                channel.writeAndFlush(new DatagramPacket(Unpooled.copiedBuffer(datagram), to));
            }
            else if (socket.send(datagram, to) == 0)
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
        port.onRead.run();
        if (length > 0 && port.certificates != null &&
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
            port.loopOf(connectionId).onDatagram(connectionId, bytes, packet.sender(), this);
        }
        finally
        {
            packet.release();
        }
    }

    @Override
    public void channelReadComplete(final ChannelHandlerContext context) throws IOException
    {
        try
        {
            if (!port.lag.isEnabled())
            {
                readRest(context);
            }
        }
        finally
        {
            context.fireChannelReadComplete();
            port.onReadComplete();
        }
    }

    /** Netty would read each datagram into a buffer of its own before it passes on any. One buffer stays cached. */
    private void readRest(final ChannelHandlerContext context) throws IOException
    {
        final InetSocketAddress local = (InetSocketAddress)channel.localAddress();
        final long players = counters.udpPlayers.get() + counters.webTransportPlayers.get();
        for (long left = READS_MAX + READS_PER_PLAYER * players; left > 0; left--)
        {
            if (buffer == null || buffer.refCnt() > 1)
            {
                final ByteBuf kept = buffer; // Another event loop may still have its datagram.
                buffer = context.alloc().directBuffer(READ_BYTES, READ_BYTES);
                ReferenceCountUtil.release(kept);
            }
            final ByteBuffer bytes = buffer.internalNioBuffer(0, READ_BYTES);
            if (!(socket.receive(bytes) instanceof InetSocketAddress sender))
            {
                return;
            }
            buffer.setIndex(0, READ_BYTES - bytes.remaining());
            channelRead(context, new DatagramPacket(buffer.retain(), local, sender));
        }
    }

    @Override
    public void handlerRemoved(final ChannelHandlerContext context)
    {
        ReferenceCountUtil.release(buffer);
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause)
    {
        port.onError.onError(cause);
    }
}
