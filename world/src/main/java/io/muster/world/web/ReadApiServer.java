package io.muster.world.web;

import io.muster.node.error.CodedException;
import io.muster.node.machine.Preflight;
import io.muster.node.status.Counters;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.util.concurrent.DefaultThreadFactory;
import org.agrona.concurrent.NanoClock;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The HTTP server of the read API. It closes a new connection at once if there are too many. */
public final class ReadApiServer implements AutoCloseable
{
    private static final int LINE_BYTES_MAX = 4 << 10;
    private static final int HEADER_BYTES_MAX = 16 << 10;

    private final Map<Long, Integer> connectionsByNetwork = new HashMap<>();
    private final ReadApiSettings settings;
    private final NanoClock clock;
    private final ReadApi api;
    private final EventLoopGroup loop;

    private int connections;

    /**
     * Binds the port, and serves requests.
     *
     * @param isServing true when the master has accepted the databases of this node.
     * @param clock     of the rates and the cache.
     * @throws CodedException PORT_IN_USE, HOST_UNKNOWN or PORT_FORBIDDEN.
     */
    public ReadApiServer(
        final ReadApiSettings settings,
        final ReadSources sources,
        final BooleanSupplier isServing,
        final Counters counters,
        final NanoClock clock)
    {
        Preflight.checkTcpPort(settings.host, settings.port);
        this.settings = settings;
        this.clock = clock;
        api = new ReadApi(settings, sources, isServing, counters);
        loop = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("read-api", true), NioIoHandler.newFactory());
        final ChannelFuture bound = new ServerBootstrap().group(loop).channel(NioServerSocketChannel.class)
            .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true).childHandler(new ConnectionAcceptor())
            .bind(settings.host, settings.port).awaitUninterruptibly();
        if (!bound.isSuccess())
        {
            close();
            throw Preflight.notBound("TCP", settings.host, settings.port, bound.cause());
        }
    }

    /** Returns the reply to a request that has arrived at another port of this process. Any thread may call this. */
    public CompletableFuture<FullHttpResponse> replyTo(final HttpRequest request, final InetAddress caller)
    {
        return CompletableFuture.completedFuture(ReadConnection.requestOf(request, ReadRequest.networkOf(caller)))
            .thenComposeAsync((read) -> api.replyTo(read, clock.nanoTime()), loop)
            .thenApply((reply) -> ReadConnection.responseOf(reply, true));
    }

    @Override
    public void close()
    {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    private final class ConnectionAcceptor extends ChannelInitializer<SocketChannel>
    {
        @Override
        protected void initChannel(final SocketChannel channel)
        {
            final long network = ReadRequest.networkOf(channel.remoteAddress().getAddress());
            final int ofNetwork = connectionsByNetwork.getOrDefault(network, 0);
            if (connections == settings.connectionsMax ||
                settings.proxies == 0 && ofNetwork == settings.addressConnectionsMax)
            {
                channel.close();
                return;
            }
            connections++;
            connectionsByNetwork.put(network, ofNetwork + 1);
            channel.closeFuture().addListener((closed) ->
            {
                connections--;
                connectionsByNetwork.compute(network, (key, count) -> count == 1 ? null : count - 1);
            });
            channel.pipeline().addLast(new HttpServerCodec(LINE_BYTES_MAX, HEADER_BYTES_MAX, HEADER_BYTES_MAX),
                new ReadConnection(api, settings, clock));
        }
    }
}
