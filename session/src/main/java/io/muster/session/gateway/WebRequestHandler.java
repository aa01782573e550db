package io.muster.session.gateway;

import io.muster.session.address.ForwardedHeader;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Date;
import java.util.concurrent.TimeUnit;

/**
 * Passes the HTTP requests of one connection to the {@link WebSite}, until a request asks for a WebSocket. Until then
 * the connection counts as one whose handshakes are not complete: the limits of the gateway apply, and between
 * requests, or while it reads nothing, it is one of the {@link IdleConnections}. A request that arrives before the
 * previous reply is complete gets no reply, and the connection closes.
 */
final class WebRequestHandler extends ChannelInboundHandlerAdapter
{
    /** A connection is closed if the site takes so long to begin a reply. The site may read a large file first. */
    private static final long REPLY_NS = TimeUnit.SECONDS.toNanos(60);
    /** A connection is closed if it takes so long to make room for a part of a reply in the kernel's buffer. */
    private static final long PART_NS = TimeUnit.SECONDS.toNanos(60);

    private final GatewayEventLoop loop;
    private final Connection connection;
    private final WebSite site;
    private final ForwardedHeader forwardedHeader;

    private boolean isReplying;
    private volatile boolean isKeptAlive;

    WebRequestHandler(
        final GatewayEventLoop loop,
        final Connection connection,
        final WebSite site,
        final ForwardedHeader forwardedHeader)
    {
        this.loop = loop;
        this.connection = connection;
        this.site = site;
        this.forwardedHeader = forwardedHeader;
        connection.isUnused = true;
    }

    @Override
    public void channelRead(final ChannelHandlerContext context, final Object message)
    {
        final FullHttpRequest request = (FullHttpRequest)message;
        if (isReplying)
        {
            isKeptAlive = false;
            request.release();
        }
        else if (!loop.onRequest(connection))
        {
            request.release();
            context.close();
        }
        else if (!request.decoderResult().isSuccess() ||
            request.headers().containsValue(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true))
        {
            context.channel().config().setOption(ChannelOption.SO_SNDBUF, Gateway.SEND_BYTES);
            context.fireChannelRead(request);
            if (!context.isRemoved())
            {
                context.pipeline().remove(this);
            }
        }
        else
        {
            request.release();
            begin(context, new DefaultHttpRequest(
                request.protocolVersion(), request.method(), request.uri(), request.headers()));
        }
    }

    private void begin(final ChannelHandlerContext context, final HttpRequest request)
    {
        isReplying = true;
        connection.isOfSite = true;
        if (!connection.isCounted)
        {
            context.close();
            return;
        }

        isKeptAlive = HttpUtil.isKeepAlive(request);
        connection.handshakeBytes = 0;
        connection.storeIncomplete(0);
        loop.allow(connection, REPLY_NS);
        // A proxy may use one connection for several browsers, so each request names its own.
        final InetAddress caller = connection.address != null ? connection.address : forwardedHeader.playerOf(
            request.headers(), ((InetSocketAddress)context.channel().remoteAddress()).getAddress());
        site.reply(request, caller, (part) -> send(context, part));
    }

    private ChannelFuture send(final ChannelHandlerContext context, final HttpObject part)
    {
        if (part instanceof HttpResponse head)
        {
            head.headers().set(HttpHeaderNames.DATE, new Date())
                .set(HttpHeaderNames.CONNECTION, isKeptAlive ? HttpHeaderValues.KEEP_ALIVE : HttpHeaderValues.CLOSE);
        }
        // The listener is added before the write, so that it runs before the next request is read.
        return context.writeAndFlush(part, context.newPromise().addListener((written) ->
        {
            isReplying = !(part instanceof LastHttpContent && isKeptAlive);
            loop.allow(connection, isReplying ? PART_NS : site.idleNs());
            if (!loop.onPartSent(connection) || !written.isSuccess() || part instanceof LastHttpContent && !isKeptAlive)
            {
                context.close();
            }
            else if (!isReplying)
            {
                loop.onReplied(connection);
            }
        }));
    }
}
