package io.muster.world.web;

import io.muster.node.time.RunClock;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.ScheduledFuture;
import org.agrona.concurrent.NanoClock;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Date;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/** One HTTP connection. Its requests are served one after another, so at most one reply waits for a slow reader. */
final class ReadConnection extends SimpleChannelInboundHandler<HttpObject>
{
    /** The time for the first request, and for each reply. A connection that sends or reads more slowly is closed. */
    private static final long SLOW_NS = TimeUnit.SECONDS.toNanos(20);
    /** Requests that wait for earlier ones. A further request closes the connection. */
    private static final int WAITING_MAX = 16;

    private final Queue<WaitingRequest> waiting = new ArrayDeque<>();
    private final ReadApi api;
    private final int proxies;
    private final long idleNs;
    private final NanoClock clock;

    private ScheduledFuture<?> deadline;
    private boolean isInputOver;

    private record WaitingRequest(ReadRequest request, boolean isKeptAlive)
    {
    }

    ReadConnection(final ReadApi api, final ReadApiSettings settings, final NanoClock clock)
    {
        this.api = api;
        proxies = settings.proxies;
        idleNs = settings.idleNs;
        this.clock = clock;
    }

    @Override
    public void handlerAdded(final ChannelHandlerContext context)
    {
        // A load balancer opens connections before it needs them.
        startDeadline(context, proxies > 0 ? idleNs : SLOW_NS);
    }

    private void startDeadline(final ChannelHandlerContext context, final long afterNs)
    {
        if (deadline != null)
        {
            deadline.cancel(false);
        }
        final long pausedNs = RunClock.INSTANCE.pausedNs();
        deadline = context.executor().schedule(() ->
        {
            if (RunClock.INSTANCE.wasHeldUp(pausedNs) && !waiting.isEmpty())
            {
                startDeadline(context, afterNs);
            }
            else
            {
                context.close();
            }
        }, afterNs, TimeUnit.NANOSECONDS);
    }

    @Override
    public void handlerRemoved(final ChannelHandlerContext context)
    {
        deadline.cancel(false);
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final HttpObject message)
    {
        if (waiting.size() == WAITING_MAX)
        {
            context.close();
        }
        else if (message instanceof HttpRequest head)
        {
            waiting.add(new WaitingRequest(requestOf(head, networkOf(context, head)),
                head.decoderResult().isSuccess() && HttpUtil.isKeepAlive(head)));
            if (waiting.size() == 1)
            {
                serveNext(context);
            }
        }
    }

    static ReadRequest requestOf(final HttpRequest head, final long network)
    {
        // Netty reads the target as Latin-1, but curl sends the UTF-8 of a name as it is.
        final String target = new String(head.uri().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        return new ReadRequest(head.method().name(), head.decoderResult().isSuccess() ? target : null,
            head.headers().get("Origin", ""), head.headers().get("If-None-Match", ""), network);
    }

    /** Each proxy appends the address of its peer. The addresses before those may be invented by the caller. */
    private long networkOf(final ChannelHandlerContext context, final HttpRequest head)
    {
        final String[] hops = String.join(",", head.headers().getAll("X-Forwarded-For")).split(",");
        final InetAddress named = proxies == 0 || hops.length < proxies ? null :
            NetUtil.createInetAddressFromIpAddressString(hops[hops.length - proxies].strip());
        return ReadRequest.networkOf(
            named != null ? named : ((InetSocketAddress)context.channel().remoteAddress()).getAddress());
    }

    private void serveNext(final ChannelHandlerContext context)
    {
        final WaitingRequest next = waiting.element();
        startDeadline(context, SLOW_NS);
        api.replyTo(next.request, clock.nanoTime()).thenAcceptAsync((reply) ->
            context.writeAndFlush(responseOf(reply, next.isKeptAlive))
            .addListener((written) -> onWritten(context, written.isSuccess() && next.isKeptAlive)), context.executor());
    }

    static FullHttpResponse responseOf(final ReadReply reply, final boolean isKeptAlive)
    {
        final FullHttpResponse response = new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(reply.status()), Unpooled.wrappedBuffer(reply.body()));
        reply.headers().forEach(response.headers()::set);
        response.headers().set("X-Content-Type-Options", "nosniff").set("Date", new Date())
            .set("Connection", isKeptAlive ? "keep-alive" : "close");
        if (reply.body().length > 0)
        {
            response.headers().setInt("Content-Length", reply.body().length);
        }
        return response;
    }

    private void onWritten(final ChannelHandlerContext context, final boolean staysOpen)
    {
        if (!staysOpen || isInputOver && waiting.size() == 1)
        {
            context.close();
            return;
        }
        waiting.remove();
        startDeadline(context, idleNs);
        if (!waiting.isEmpty())
        {
            serveNext(context);
        }
    }

    /** A caller may close its half of the connection, and still wait for its replies. */
    @Override
    public void userEventTriggered(final ChannelHandlerContext context, final Object event)
    {
        isInputOver |= event instanceof ChannelInputShutdownEvent;
        if (isInputOver && waiting.isEmpty())
        {
            context.close();
        }
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause)
    {
        context.close();
    }
}
