package io.muster.session.gateway;

import io.muster.node.capture.Capture;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Preflight;
import io.muster.node.play.TickPace;
import io.muster.node.status.Counters;
import io.muster.node.time.RunClock;
import io.muster.node.tls.CertificateWatcher;
import io.muster.session.address.UnlistedProxyWatch;
import io.muster.session.datagram.DatagramPort;
import io.muster.session.frame.BatchClock;
import io.muster.session.frame.FrameCapture;
import io.muster.session.frame.RefusalCounters;
import io.muster.session.frame.RefusalPublisher;
import io.muster.session.limit.ConnectionLimits;
import io.muster.session.loan.SocketAccess;
import io.muster.session.loan.SocketLoans;
import io.muster.session.overload.LoopLateness;
import io.muster.session.overload.Overload;
import io.muster.session.ring.EventLoopWaker;
import io.muster.session.ring.FrameRings;
import io.muster.session.ring.InboundRing;
import io.muster.session.ring.OutboundRing;
import io.muster.session.ring.OutboundRings;
import io.muster.session.tls.TlsContexts;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.EventExecutor;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.NanoClock;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The sockets for players, over TCP and WebSocket, with or without TLS. Converts received bytes to messages in {@link
 * InboundRing}, and messages in {@link OutboundRings} to bytes. The main thread creates, starts and closes it.
 */
public final class Gateway implements AutoCloseable
{
    private static final int SWEEP_MS = 20;
    private static final int BACKLOG = 16_384;
    /**
     * Connections that one pass of an event loop accepts. With thousands of players a pass takes so long that Netty's
     * 16 let a returning crowd time out in the kernel's queue.
     */
    private static final int ACCEPTS_MAX = 256;
    /** The kernel's buffer for data that a player has not read. Without a limit it grows to megabytes for each. */
    static final int SEND_BYTES = 128 * 1024;
    private static final long CLOSE_MS = 2_000;

    private final GatewaySettings settings;
    private final GatewayCounters gatewayCounters;
    private final RefusalCounters refusals;
    private final FrameRings frameRings;
    private final MultiThreadIoEventLoopGroup eventLoops;
    private final List<GatewayEventLoop> loops = new ArrayList<>();
    private final List<GatheringIoHandler> readers = new ArrayList<>();
    private final DatagramPort datagrams;
    private final CertificateWatcher<TlsContexts> certificate;
    private final UnlistedProxyWatch proxyWatch;
    private Channel tcp;
    private Channel webSocket;

    /**
     * @param certificate closed with this object.
     * @param nanoClock   the time of all deadlines and rates; every event loop reads it.
     * @param pace        has the ticks of this process, for which a busy event loop reads.
     * @param capture     records the frames of players.
     * @param onFailure   ends the process because an event loop cannot continue. Any event loop may call it, as the
     *                    next.
     * @param onBug       receives errors that no player should be able to cause; only that player's connection is
     *                    closed.
     */
    public Gateway(
        final GatewaySettings settings,
        final CertificateWatcher<TlsContexts> certificate,
        final NanoClock nanoClock,
        final TickPace pace,
        final Counters counters,
        final Capture capture,
        final ErrorHandler onFailure,
        final ErrorHandler onBug)
    {
        this.settings = settings;
        gatewayCounters = new GatewayCounters(counters);
        this.certificate = certificate;
        proxyWatch = new UnlistedProxyWatch(settings.proxies, settings.advertised.hasWebSocketUrl(), nanoClock);
        refusals = new RefusalCounters(counters);
        final InboundRing inbound = new InboundRing(settings.inboundRingBytes);
        final Overload overload = new Overload(settings.lateMaxNs > 0);
        eventLoops = new FairEventLoops(settings.eventLoops,
            (executor) -> addReader(new GatheringIoHandler(NioIoHandler.newFactory().newHandler(executor),
            RunClock.INSTANCE, settings.gatherNs, pace.addReader(), inbound, overload)));
        pace.setInbound(inbound::isEmpty);
        final GatewayErrorHandler errors = new GatewayErrorHandler(gatewayCounters, onFailure, onBug);
        datagrams =
            new DatagramPort(settings.datagrams, settings.lag, settings.advertised.host, counters, errors::codeOf);
        final ConnectionLimits limits = new ConnectionLimits(settings.limits, gatewayCounters.bufferedBytes);
        final IdleConnections idle = new IdleConnections(limits);
        final Supplier<SocketAccess<LentConnection>> workerSockets = () -> new WorkerSockets(
            nanoClock, settings, limits, new FrameCapture(capture.createRing()), gatewayCounters, overload.workers);
        final SocketLoans<LentConnection> loans =
            new SocketLoans<>(settings.lendingInputsPerSecond(), settings.lentUnreadNsMax(), workerSockets, counters);
        final OutboundRing[] rings = new OutboundRing[settings.eventLoops];
        final EventLoopWaker[] wakers = new EventLoopWaker[settings.eventLoops];
        for (final EventExecutor eventLoop : eventLoops)
        {
            final int index = loops.size();
            rings[index] = new OutboundRing(settings.outboundRingBytes);
            final FrameCapture frameCapture = new FrameCapture(capture.createRing());
            final BatchClock clock = new BatchClock(nanoClock, frameCapture);
            final ConnectionWriter writer = new ConnectionWriter(clock, settings.lingerNs,
                certificate.isEnabled() || settings.lag.isEnabled(), gatewayCounters,
                new RefusalPublisher(refusals), inbound);
            final GatewayEventLoop loop = new GatewayEventLoop(
                eventLoop,
                clock,
                new ConnectionTable(
                    index, settings.slotsPerLoop(), limits, idle, gatewayCounters, frameCapture, writer),
                new FrameFilter(clock, settings, limits, gatewayCounters, writer, inbound),
                writer,
                rings[index],
                errors);
            loop.join(datagrams, loans,
                new LoopLateness(settings.gatherNs, settings.lateMaxNs, overload, gatewayCounters.lateUs),
                () -> inbound.wakeAgent(true));
            wakers[index] = loop.wakeUp();
            loops.add(loop);
        }
        frameRings = new FrameRings(inbound, new OutboundRings(rings, wakers), overload, limits.spare(), loans);
    }

    private GatheringIoHandler addReader(final GatheringIoHandler reader)
    {
        readers.add(reader);
        return reader;
    }

    /** Binds the ports, and accepts connections from then on. */
    public void start()
    {
        start(null, (warning) -> {});
    }

    /**
     * @param siteOrNull replies to the requests on the WebSocket port that do not ask for a WebSocket.
     * @param warnings   receives an error code and a sentence for the operator.
     */
    public void start(final WebSite siteOrNull, final Consumer<String> warnings)
    {
        for (final GatewayEventLoop loop : loops)
        {
            loop.start(SWEEP_MS, settings.sweepSteps(SWEEP_MS));
        }
        tcp = bind(Framing.TCP, settings.tcpHost, settings.tcpPort, null);
        webSocket = bind(Framing.WEB_SOCKET, settings.host, settings.webSocketPort, siteOrNull);
        datagrams.open(
            (EventLoop)loops.get(0).executor(), settings.host, webSocketPort(), readers.get(0)::onDatagram, warnings);
    }

    public int tcpPort()
    {
        return ((InetSocketAddress)tcp.localAddress()).getPort();
    }

    public int webSocketPort()
    {
        return ((InetSocketAddress)webSocket.localAddress()).getPort();
    }

    /** Returns the rings with the messages from and to players, for the agent's thread. */
    public FrameRings rings()
    {
        return frameRings;
    }

    /** Returns the counters of refusals, which the agent shares. */
    public RefusalCounters refusals()
    {
        return refusals;
    }

    /** Returns a sentence about a proxy whose players count as one address, or null. Any thread may call this. */
    public String unlistedProxy()
    {
        return proxyWatch.finding();
    }

    /** Refuses new connections; existing ones stay open. */
    public void closePorts()
    {
        close(tcp);
        close(webSocket);
    }

    /**
     * Closes the ports, waits until the players have read the reason for closing or a timeout passes, and closes the
     * rest.
     */
    @Override
    public void close()
    {
        closePorts();
        CloseHelper.close(certificate);
        final long deadlineNs = RunClock.INSTANCE.nanoTime() + settings.lingerNs;
        while (gatewayCounters.connections.get() > 0 && RunClock.INSTANCE.nanoTime() - deadlineNs < 0)
        {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
        if (eventLoops.shutdownGracefully(SWEEP_MS, CLOSE_MS, TimeUnit.MILLISECONDS).awaitUninterruptibly(2 * CLOSE_MS))
        {
            loops.forEach(GatewayEventLoop::freeBuffers);
        }
    }

    private Channel bind(final Framing framing, final String host, final int port, final WebSite siteOrNull)
    {
        Preflight.checkTcpPort(host, port);
        final ChannelFuture bound = new ServerBootstrap()
            .group(eventLoops)
            .channelFactory(PlayerChannel.Port::new)
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .option(ChannelOption.RECVBUF_ALLOCATOR,
                new ServerChannelRecvByteBufAllocator().maxMessagesPerRead(ACCEPTS_MAX))
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            // A download gets at most one buffer in each round trip, so the kernel sizes the buffers of the site.
            .childOption(ChannelOption.SO_SNDBUF, siteOrNull == null ? SEND_BYTES : null)
            .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
            .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK,
                new WriteBufferWaterMark(1, 1)) // The pipeline is notified when the socket has accepted all data.
            .childHandler(new GatewayChannelInitializer(loops, settings, framing, certificate, siteOrNull, proxyWatch))
            .bind(host, port)
            .awaitUninterruptibly();
        if (!bound.isSuccess())
        {
            throw new CodedException(ErrorCode.PORT_IN_USE,
                "cannot bind " + host + ":" + port + " for players: " + bound.cause().getMessage(),
                bound.cause());
        }
        return bound.channel();
    }

    private static void close(final Channel channel)
    {
        if (channel != null)
        {
            channel.close().awaitUninterruptibly(CLOSE_MS);
        }
    }
}
