package io.muster.session.datagram;

import io.muster.codecs.datagram.DatagramFormat;
import io.muster.codecs.datagram.UdpEnvelope;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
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

import java.util.concurrent.TimeUnit;

/**
 * The WebTransport session of one browser. The browser shows the secret of DatagramsOffered in a datagram, because it
 * would print a URL in its console. Any thread may call {@link #onChecked}, {@link #transmit} and {@link #close}.
 */
final class WebTransportSession extends SimpleChannelInboundHandler<ByteBuf>
{
    /** The time from the handshake until a connection must have shown a secret. */
    private static final int ANONYMOUS_S = 5;
    /** A datagram begins with a quarter of the id of its request's stream, and only the first stream may ask. */
    private static final byte FIRST_STREAM = 0;

    private final DatagramPort port;
    private final QuicChannel channel;
    private boolean isSecretShown;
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
        if (stream.streamId() == FIRST_STREAM && String.valueOf(headers.protocol()).matches("webtransport(-h3)?"))
        {
            final Http3HeadersFrame reply = new DefaultHttp3HeadersFrame();
            reply.headers().status("200");
            stream.writeAndFlush(reply);
        }
        else
        {
            onChecked(false);
        }
    }

    void onChecked(final boolean isKnown)
    {
        isAccepted = isKnown;
        if (!isKnown)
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
        if (!datagram.isReadable() || datagram.readByte() != FIRST_STREAM ||
            datagram.readableBytes() > DatagramFormat.BODY_BYTES_MAX)
        {
            port.counters.malformed.increment();
        }
        else if (datagram.readableBytes() == UdpEnvelope.SECRET_BYTES)
        {
            onSecret(datagram);
        }
        else if (isAccepted)
        {
            port.loopOf(connectionId).onDatagram(connectionId, datagram, null, null);
        }
        else
        {
            port.counters.shed.increment();
        }
    }

    /** The browser repeats its secret until it receives a datagram. A connection has one attempt. */
    private void onSecret(final ByteBuf secret)
    {
        if (!isSecretShown)
        {
            isSecretShown = true;
            connectionId = secret.getLongLE(secret.readerIndex());
            port.loopOf(connectionId).onSession(this, connectionId, ByteBufUtil.getBytes(secret));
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
