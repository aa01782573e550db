package io.muster.session.datagram;

import io.muster.codecs.datagram.DatagramFormat;
import io.muster.codecs.datagram.UdpEnvelope;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http3.DefaultHttp3HeadersFrame;
import io.netty.handler.codec.http3.Http3DataFrame;
import io.netty.handler.codec.http3.Http3Headers;
import io.netty.handler.codec.http3.Http3HeadersFrame;
import io.netty.handler.codec.http3.Http3RequestStreamInboundHandler;
import io.netty.handler.codec.quic.QuicChannel;
import io.netty.handler.codec.quic.QuicStreamChannel;
import org.agrona.DirectBuffer;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * The WebTransport session of one browser. Its path is the secret of DatagramsOffered in hexadecimal. Any thread may
 * call {@link #reply}, {@link #transmit} and {@link #close}.
 */
final class WebTransportSession extends SimpleChannelInboundHandler<ByteBuf>
{
    /** The time from the handshake until a connection must have shown a secret. */
    private static final int ANONYMOUS_S = 5;
    private static final Pattern PATH = Pattern.compile("/[0-9a-f]{" + 2 * UdpEnvelope.SECRET_BYTES + "}");
    /** A datagram begins with a quarter of the id of its request's stream, and only the first stream may ask. */
    private static final byte FIRST_STREAM = 0;

    private final DatagramPort port;
    private final QuicChannel channel;
    private Channel request;
    private long connectionId;
    private volatile boolean isAccepted;

    WebTransportSession(final DatagramPort port, final QuicChannel channel)
    {
        this.port = port;
        this.channel = channel;
        channel.eventLoop().schedule(this::closeIfAnonymous, ANONYMOUS_S, TimeUnit.SECONDS);
    }

    private void closeIfAnonymous()
    {
        if (!isAccepted)
        {
            close();
        }
    }

    /** Returns the handler for the streams of requests. */
    ChannelHandler requests()
    {
        return new ChannelInitializer<QuicStreamChannel>()
        {
            @Override
            protected void initChannel(final QuicStreamChannel stream)
            {
                stream.pipeline().addLast(new RequestHandler());
            }
        };
    }

    private void onRequest(final QuicStreamChannel stream, final Http3Headers headers)
    {
        final String path = String.valueOf(headers.path());
        if (request != null || stream.streamId() != FIRST_STREAM || !PATH.matcher(path).matches() ||
            !"webtransport".equals(String.valueOf(headers.protocol())))
        {
            port.counters.forged.increment();
            close();
            return;
        }
        request = stream;
        final byte[] secret = HexFormat.of().parseHex(path.substring(1));
        connectionId = ByteBuffer.wrap(secret).order(ByteOrder.LITTLE_ENDIAN).getLong();
        port.loopOf(connectionId).onSession(this, connectionId, secret);
    }

    void reply(final boolean isKnown)
    {
        isAccepted = isKnown;
        if (isKnown)
        {
            final Http3HeadersFrame reply = new DefaultHttp3HeadersFrame();
            reply.headers().status("200");
            request.writeAndFlush(reply);
        }
        else
        {
            port.counters.forged.increment();
            close();
        }
    }

    /** @param body wraps an array from its beginning. */
    void transmit(final DirectBuffer body, final int length)
    {
        if (channel.isWritable())
        {
            channel.writeAndFlush(channel.alloc().directBuffer(1 + length)
                .writeByte(FIRST_STREAM).writeBytes(body.byteArray(), 0, length));
        }
    }

    void close()
    {
        channel.close();
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final ByteBuf datagram)
    {
        if (isAccepted && datagram.isReadable() && datagram.readByte() == FIRST_STREAM &&
            datagram.readableBytes() <= DatagramFormat.BODY_BYTES_MAX)
        {
            port.loopOf(connectionId).onDatagram(connectionId, datagram, null);
        }
        else
        {
            port.counters.malformed.increment();
        }
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause)
    {
        close();
    }

    private final class RequestHandler extends Http3RequestStreamInboundHandler
    {
        @Override
        protected void channelRead(final ChannelHandlerContext context, final Http3HeadersFrame frame)
        {
            onRequest((QuicStreamChannel)context.channel(), frame.headers());
        }

        /** A browser sends only the capsule that ends its session. */
        @Override
        protected void channelRead(final ChannelHandlerContext context, final Http3DataFrame frame)
        {
            frame.release();
        }

        @Override
        protected void channelInputClosed(final ChannelHandlerContext context)
        {
            close();
        }

        @Override
        public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause)
        {
            close();
        }
    }
}
