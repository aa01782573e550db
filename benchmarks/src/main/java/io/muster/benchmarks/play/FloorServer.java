package io.muster.benchmarks.play;

import io.muster.operations.local.JvmCommandLine;
import io.muster.operations.local.ProcessKind;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.util.ResourceLeakDetector;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The floor: the arena on one event loop of Netty, with no logins, numbers, limits or capture. The process prints its
 * port, and ends when its standard input is closed.
 */
public final class FloorServer
{
    private static final int REQUEST_BYTES_MAX = 4_096;

    private FloorServer()
    {
    }

    public static void main(final String[] args) throws IOException
    {
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED); // As in a session node.
        final Map<String, FloorRoom> rooms = new HashMap<>();
        final ServerBootstrap server = transport()
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
            .childHandler(new ChannelInitializer<>()
            {
                @Override
                protected void initChannel(final Channel channel)
                {
                    channel.pipeline().addLast(
                        new HttpServerCodec(), new HttpObjectAggregator(REQUEST_BYTES_MAX), new FloorSeat(rooms));
                }
            });
        try
        {
            final Channel listener = server.bind("127.0.0.1", 0).syncUninterruptibly().channel();
            System.out.println(((InetSocketAddress)listener.localAddress()).getPort());
            System.in.readAllBytes();
        }
        finally
        {
            server.config().group().shutdownGracefully(0, 0, TimeUnit.SECONDS);
        }
    }

    /** Chooses the transport, which must be that of a session node. */
    private static ServerBootstrap transport()
    {
        return new ServerBootstrap()
            .group(new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory()))
            .channel(NioServerSocketChannel.class);
    }

    /** Returns the command for a JVM with the flags of a session node. */
    static ProcessBuilder command()
    {
        return new ProcessBuilder(JvmCommandLine.command(FloorServer.class, ProcessKind.SESSION.jvmFlags()));
    }

    static URI reserve(final int port, final int room, final int seat)
    {
        return URI.create("ws://127.0.0.1:" + port + "/" + room + "/" + seat);
    }
}
