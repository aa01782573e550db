package io.muster.session.gateway;

import io.muster.codecs.RefusalCode;
import io.muster.session.address.ForwardedHeader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocketHandshakeException;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker13;
import io.netty.util.ReferenceCountUtil;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

/**
 * Receives the messages of one WebSocket connection, each of which is one binary message. Any path is accepted. The
 * origin is not checked, since there are no cookies and the keys of users are sufficient proof.
 */
final class WebSocketMessageHandler extends ChannelInboundHandlerAdapter
{
    private final GatewayEventLoop loop;
    private final Connection connection;
    private final WebSocketDecoderConfig decoding;
    private final ForwardedHeader forwardedHeader;
    private boolean isUpgrading;
    private WebSocketDecoder decoder;
    /** The beginning of a fragmented message, or null. */
    private ByteBuf fragments;
    /** The content of the last ping without a reply, or null. */
    private ByteBuf ping;

    /** @param forwardedHeader reads the address of a player behind a proxy. */
    WebSocketMessageHandler(
        final GatewayEventLoop loop,
        final Connection connection,
        final int frameBytesMax,
        final ForwardedHeader forwardedHeader)
    {
        this.forwardedHeader = forwardedHeader;
        this.loop = loop;
        this.connection = connection;
        decoding = WebSocketDecoderConfig.newBuilder()
            .maxFramePayloadLength(frameBytesMax)
            .allowExtensions(false)
            .withUTF8Validator(false)
            .closeOnProtocolViolation(false) // We send Closing first.
            .build();
    }

    @Override
    public void channelRead(final ChannelHandlerContext context, final Object message)
    {
        try
        {
            if (message instanceof WebSocketFrame frame)
            {
                loop.onFrame(connection);
                onFrame(context, frame);
            }
            else if (message instanceof FullHttpRequest request)
            {
                shakeHands(context, request);
            }
        }
        finally
        {
            ReferenceCountUtil.release(message);
        }
    }

    @Override
    public void channelReadComplete(final ChannelHandlerContext context)
    {
        if (ping != null)
        {
            replyToPing(context);
        }
        if (decoder != null)
        {
            connection.storeIncomplete(decoder.bufferedBytes() + (fragments == null ? 0 : fragments.capacity()));
        }
        loop.flush();
    }

    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext context)
    {
        if (context.channel().isWritable())
        {
            loop.onDrained(connection);
        }
    }

    @Override
    public void channelInactive(final ChannelHandlerContext context)
    {
        ReferenceCountUtil.release(ping);
        ReferenceCountUtil.release(fragments);
        ping = null;
        fragments = null;
        loop.onChannelClosed(connection);
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause)
    {
        loop.onError(connection, cause);
    }

    private void onFrame(final ChannelHandlerContext context, final WebSocketFrame frame)
    {
        if (frame instanceof BinaryWebSocketFrame && frame.isFinalFragment())
        {
            onMessage(frame.content());
        }
        else if (frame instanceof BinaryWebSocketFrame || frame instanceof ContinuationWebSocketFrame)
        {
            onFragment(context, frame);
        }
        else if (frame instanceof PingWebSocketFrame)
        {
            ReferenceCountUtil.release(ping);
            ping = frame.content().retain();
        }
        else if (frame instanceof CloseWebSocketFrame close)
        {
            onClose(context, close);
        }
        else if (!(frame instanceof PongWebSocketFrame) && connection.isOpen)
        {
            loop.close(connection, RefusalCode.FRAME_MALFORMED); // Text.
        }
    }

    private void onMessage(final ByteBuf content)
    {
        loop.onMessage(connection, content, content.readerIndex(), content.readableBytes(), Framing.NO_MASK);
    }

    /** Appends a fragment of a message. The decoder has checked that fragments of two messages do not mix. */
    private void onFragment(final ChannelHandlerContext context, final WebSocketFrame frame)
    {
        if (connection.isClosing)
        {
            return;
        }
        final int bytes = frame.content().readableBytes();
        if ((fragments == null ? 0 : fragments.readableBytes()) + bytes > decoding.maxFramePayloadLength())
        {
            loop.close(connection, RefusalCode.FRAME_TOO_LARGE);
            return;
        }
        fragments = fragments == null ? context.alloc().buffer(Math.max(bytes, 1)) : fragments;
        fragments.writeBytes(frame.content());
        if (frame.isFinalFragment())
        {
            final ByteBuf message = fragments;
            fragments = null;
            try
            {
                onMessage(message);
            }
            finally
            {
                message.release();
            }
        }
    }

    /** Replies to the last ping of a batch, as RFC 6455 allows, unless the player has not read its data yet. */
    private void replyToPing(final ChannelHandlerContext context)
    {
        final ByteBuf content = ping;
        ping = null;
        if (connection.isDrained() && !connection.isClosing)
        {
            context.writeAndFlush(new PongWebSocketFrame(content));
        }
        else
        {
            content.release();
        }
    }

    /** Replies to a close frame, unless it is the reply to ours; the socket can be closed then. No status logs out. */
    private void onClose(final ChannelHandlerContext context, final CloseWebSocketFrame close)
    {
        if (connection.isClosing)
        {
            context.close();
        }
        else
        {
            context.writeAndFlush(close.retain()).addListener(ChannelFutureListener.CLOSE);
        }
    }

    private void shakeHands(final ChannelHandlerContext context, final FullHttpRequest request)
    {
        if (!request.decoderResult().isSuccess() || isUpgrading ||
            !"13".equals(request.headers().get(HttpHeaderNames.SEC_WEBSOCKET_VERSION)))
        {
            refuse(context);
            return;
        }
        try
        {
            isUpgrading = true;
            if (connection.address == null)
            {
                final InetAddress proxy = ((InetSocketAddress)context.channel().remoteAddress()).getAddress();
                loop.identify(connection, forwardedHeader.playerOf(request.headers(), proxy));
            }
            decoder = new WebSocketDecoder(decoding, loop, connection);
            new Handshaker(decoding, decoder).handshake(context.channel(), request)
                .addListener((shaken) ->
                {
                    if (shaken.isSuccess())
                    {
                        loop.opened(connection);
                    }
                    else
                    {
                        context.close();
                    }
                });
        }
        catch (final WebSocketHandshakeException ex)
        {
            refuse(context);
        }
    }

    private static void refuse(final ChannelHandlerContext context)
    {
        final DefaultFullHttpResponse response = new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.BAD_REQUEST,
            Unpooled.copiedBuffer("This port accepts WebSocket connections, version 13.\n", StandardCharsets.US_ASCII));
        response.headers()
            .set(HttpHeaderNames.CONTENT_LENGTH, response.content().readableBytes())
            .set(HttpHeaderNames.CONTENT_TYPE, "text/plain");
        context.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
    }

    /** The handshake of RFC 6455, which installs the given decoder. */
    private static final class Handshaker extends WebSocketServerHandshaker13
    {
        private final WebSocketFrameDecoder decoder;

        Handshaker(final WebSocketDecoderConfig config, final WebSocketFrameDecoder decoder)
        {
            super("", null, config);
            this.decoder = decoder;
        }

        @Override
        protected WebSocketFrameDecoder newWebsocketDecoder()
        {
            return decoder;
        }
    }
}
