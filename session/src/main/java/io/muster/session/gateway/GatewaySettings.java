package io.muster.session.gateway;

import io.muster.node.link.NodeRegistration.SessionPart;
import io.muster.node.machine.Endpoint;
import io.muster.node.machine.Preflight;
import io.muster.node.play.TickPace;
import io.muster.node.settings.Settings;
import io.muster.node.tls.CertificateWatcher;
import io.muster.session.address.AdvertisedAddress;
import io.muster.session.address.TrustedProxies;
import io.muster.session.datagram.DatagramSettings;
import io.muster.session.lag.LagSettings;
import io.muster.session.limit.LimitSettings;
import io.muster.session.ring.ConnectionIds;
import io.muster.session.tls.TlsContexts;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The settings of the gateway: ports, limits and timeouts. */
public final class GatewaySettings
{
    /**
     * Connections above the limit that a loop informs of the reason at the same time. Further ones are closed at once.
     */
    static final int REFUSED_CONNECTIONS_MAX = 64;

    private static final int SWEEP_MS_MAX = 200;
    /** A loan adds at most 20 ms to the wait of a request. The last millisecond is for the timer of the worker. */
    private static final long LENT_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(19);

    public final String host;
    public final String tcpHost;
    public final AdvertisedAddress advertised;
    final TrustedProxies proxies;
    public final int tcpPort;
    public final int webSocketPort;
    public final int eventLoops;
    public final int connectionsMax;
    public final LimitSettings limits;
    final DatagramSettings datagrams;
    final LagSettings lag;
    final Path tlsCertFile;
    final Path tlsKeyFile;
    final int frameBytesMax;
    final int inboundRingBytes;
    final int outboundRingBytes;
    public final int heartbeatMs;
    final long heartbeatIntervalNs;
    final long silenceMaxNs;
    final long handshakeMaxNs;
    final long lingerNs;
    final long gatherNs;
    final long lateMaxNs;

    public GatewaySettings(final Settings settings)
    {
        host = Endpoint.withoutBrackets(
            settings.text("session.host", "127.0.0.1", "address of this machine to which players connect"));
        final String givenTcpHost = Endpoint.withoutBrackets(
            settings.text("session.tcpHost", "", "address of the TCP port; empty: session.host"));
        tcpHost = givenTcpHost.isEmpty() ? host : givenTcpHost;
        advertised = new AdvertisedAddress(settings, host);
        proxies = new TrustedProxies(settings);
        tcpPort = settings.count("session.tcpPort", 0, 0, 65_535, "TCP port for players; 0: any free one");
        webSocketPort = settings.count("session.webSocketPort", 0, 0, 65_535, "WebSocket port; 0: any free one");
        datagrams = new DatagramSettings(settings, advertised.hasWebSocketUrl());
        lag = new LagSettings(settings);
        eventLoops = settings.count("session.eventLoops", 1, 1, ConnectionIds.LOOPS_MAX, "threads for connections");
        gatherNs = settings.durationNs("session.gather", "4ms", "0ms", "20ms",
            "a busy event loop reads its connections once in this time; 0ms: each at once");
        lateMaxNs = settings.durationNs("session.lateMax", "6ms", "0ms", "1s",
            "mean delay of an event loop from which requests for seats wait; 0ms: never");
        connectionsMax = connectionsMaxOf(settings);
        limits = new LimitSettings(settings, connectionsMax);
        final String cert = settings.file(
            "session.tlsCertFile", "", "PEM file, read again when it changes; enables TLS");
        final String key = settings.file("session.tlsKeyFile", "", "PEM file with its key, without a password");
        final boolean plainAllowed = settings.flag(
            "session.plainAllowed", false, "allow connections without TLS from other machines");
        tlsCertFile = cert.isEmpty() ? null : Path.of(cert);
        tlsKeyFile = key.isEmpty() ? null : Path.of(key);

        frameBytesMax = (int)settings.bytes("session.frameMax", "16k", "2k", "64k", "maximum length of a message");
        inboundRingBytes = (int)settings.bytes(
            "session.inboundRing", "1m", "64k", "256m", "ring from event loops to the agent; a power of two");
        outboundRingBytes = (int)settings.bytes(
            "session.outboundRing", "4m", "1m", "256m", "ring from the agent to an event loop; a power of two");
        heartbeatMs = (int)TimeUnit.NANOSECONDS.toMillis(settings.durationNs(
            "session.heartbeat", "2s", "100ms", "60s", "heartbeat interval; three without a frame disconnect"));
        heartbeatIntervalNs = TimeUnit.MILLISECONDS.toNanos(heartbeatMs) / 2; // A late sweep is still in time then.
        silenceMaxNs = 3 * TimeUnit.MILLISECONDS.toNanos(heartbeatMs);
        handshakeMaxNs = settings.durationNs(
            "session.handshakeMax", "5s", "100ms", "60s", "time limit of the PROXY, TLS and WebSocket handshakes");
        lingerNs = settings.durationNs("session.linger", "1s", "10ms", "10s", "time to read the reason for closing");

        check(settings, plainAllowed);
    }

    /** Reads the limit of connections alone, for defaults that depend on that limit. */
    public static int connectionsMaxOf(final Settings settings)
    {
        return settings.count(
            "session.connectionsMax", 10_000, 1, ConnectionIds.CONNECTIONS_MAX, "limit of connections");
    }

    /**
     * Reads the certificate, and again when it changes.
     *
     * @param warnings receives an error code and a sentence for the operator.
     */
    public CertificateWatcher<TlsContexts> certificate(final Consumer<String> warnings)
    {
        return certificate(warnings, false);
    }

    /** @param isRenewedHere true if this process renews the files. */
    public CertificateWatcher<TlsContexts> certificate(final Consumer<String> warnings, final boolean isRenewedHere)
    {
        return tlsCertFile == null ? CertificateWatcher.disabled() :
            new CertificateWatcher<>(tlsCertFile, tlsKeyFile, TlsContexts::new, warnings, isRenewedHere)
            .start((any) -> {});
    }

    /** Returns the address that players receive. @param boundTcpPort the port that was opened, as is the next. */
    public SessionPart address(final int boundTcpPort, final int boundWebSocketPort)
    {
        return tlsCertFile == null ?
            advertised.of(boundTcpPort, boundWebSocketPort) : advertised.securedOf(boundTcpPort, boundWebSocketPort);
    }

    /** Returns the number of slots that one event loop needs, including those for refused connections. */
    public int slotsPerLoop()
    {
        return connectionsMax + REFUSED_CONNECTIONS_MAX;
    }

    /** Returns the rate of inputs from which sockets are lent: that at which an event loop begins to gather reads. */
    long lendingInputsPerSecond()
    {
        return gatherNs == 0 || lag.isEnabled() ? Long.MAX_VALUE :
            GatheringIoHandler.EAGER_READS * TimeUnit.SECONDS.toNanos(1) / gatherNs;
    }

    /** Returns the longest time between two reads of a lent socket. */
    long lentUnreadNsMax()
    {
        return TickPace.LOCAL_INTERVALS * gatherNs + LENT_WAIT_NS;
    }

    /** Returns the number of steps of a check of all connections, which takes at most a quarter of a heartbeat. */
    int sweepSteps(final int stepMs)
    {
        return Math.max(1, Math.min(SWEEP_MS_MAX, heartbeatMs / 4) / stepMs);
    }

    private void check(final Settings settings, final boolean plainAllowed)
    {
        settings.require(Integer.bitCount(inboundRingBytes) == 1, "session.inboundRing must be a power of two");
        settings.require(Integer.bitCount(outboundRingBytes) == 1, "session.outboundRing must be a power of two");
        settings.require(inboundRingBytes >= 8 * (frameBytesMax + 64), "session.inboundRing must hold eight frames");
        settings.require(limits.outboundBytesMax >= 2 * frameBytesMax, "session.outboundMax must hold two frames");
        settings.require(
            tlsCertFile == null == (tlsKeyFile == null), "session.tlsCertFile and session.tlsKeyFile need each other");
        settings.require(tlsCertFile != null || plainAllowed || Preflight.isLoopback(host),
            "without TLS, session.host must be a loopback address, or session.plainAllowed must be true");
        settings.require(tlsCertFile != null || plainAllowed || Preflight.isLoopback(tcpHost),
            "without TLS, session.tcpHost must be a loopback address, or session.plainAllowed must be true");
    }
}
