package io.muster.session;

import io.aeron.Aeron;
import io.muster.codecs.NodeKind;
import io.muster.node.NodeResources;
import io.muster.node.alert.AlertKind;
import io.muster.node.alert.NodeAlerts;
import io.muster.node.capture.Capture;
import io.muster.node.capture.CaptureSettings;
import io.muster.node.capture.CaptureThread;
import io.muster.node.key.KeyFileWatcher;
import io.muster.node.link.LinkSettings;
import io.muster.node.link.NodeRegistration;
import io.muster.node.link.NodeRegistration.SessionPart;
import io.muster.node.machine.Endpoint;
import io.muster.node.machine.OpenFileLimit;
import io.muster.node.machine.Preflight;
import io.muster.node.metrics.NodeMetrics;
import io.muster.node.play.LocalPeers;
import io.muster.node.play.TickPace;
import io.muster.node.process.Node;
import io.muster.node.process.NodeProcess;
import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import io.muster.node.status.NodeProbes;
import io.muster.node.status.NodeProbes.Load;
import io.muster.node.status.StatusPage;
import io.muster.node.thread.NodeThreads;
import io.muster.node.thread.ThreadSource;
import io.muster.node.time.RunClock;
import io.muster.node.tls.CertificateWatcher;
import io.muster.node.version.VersionTransfer;
import io.muster.session.backend.AeronBackend;
import io.muster.session.feature.CycleClock;
import io.muster.session.gateway.Gateway;
import io.muster.session.gateway.GatewaySettings;
import io.muster.session.gateway.WebSite;
import io.muster.session.key.UserKeys;
import io.muster.session.player.SessionNodeList;
import io.muster.session.tls.TlsContexts;
import io.muster.session.version.PublicFileSource;
import io.muster.session.version.PublicFiles;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.SystemEpochClock;

/** A session node: connects players to the master and to their games. */
public final class SessionNode implements Node
{
    private final ThreadSource threadSource;
    private final NodeSettings node;
    private final LinkSettings link;
    private final CaptureSettings captured;
    private final SessionSettings session;
    private final WebSite siteOrNull;
    private final Counters counters = new Counters();
    private final NodeResources resources = new NodeResources();
    private final NodeAlerts alerts = new NodeAlerts();
    private boolean expectsRenewals;
    private Capture capture;
    private volatile PublicFiles versions;

    public SessionNode(final Settings settings)
    {
        this(settings, ThreadSource.OWN, null);
    }

    /** @param siteOrNull replies to the requests on the WebSocket port that do not ask for a WebSocket. */
    public SessionNode(final Settings settings, final ThreadSource threadSource, final WebSite siteOrNull)
    {
        this.threadSource = threadSource;
        this.siteOrNull = siteOrNull;
        node = new NodeSettings(settings, "session");
        link = new LinkSettings(settings, node);
        captured = new CaptureSettings(settings);
        session = new SessionSettings(settings);
    }

    public static void main(final String[] args)
    {
        // By default Netty records a stack trace for every 128th buffer.
        System.getProperties().putIfAbsent("io.netty.leakDetection.level", "disabled");
        NodeProcess.run(args, SessionNode::new);
    }

    @Override
    public OpenFileLimit.SocketDemand socketDemand()
    {
        return new OpenFileLimit.SocketDemand(session.gateway.connectionsMax, "players (session.connectionsMax)");
    }

    @Override
    public String start(final ErrorHandler onFailure)
    {
        final KeyFileWatcher keyFile = resources.add(new KeyFileWatcher(
            "session.keyFile", session.keyFile, SessionNode::warn)).start();
        final UserKeys keys = new UserKeys(keyFile::secrets, session.keyLifetimeMs);
        final String eventEndpoint = Endpoint.of(node.host, Preflight.resolveUdpPort(node.host, node.eventPort));
        final String playEndpoint = Endpoint.of(node.host, Preflight.resolveUdpPort(node.host, node.playPort));
        capture = resources.add(
            new CaptureThread(captured, NodeKind.SESSION, node.nodeId, counters, onFailure)).capture();
        final NodeThreads threads = threadSource.open(node, counters, resources, onFailure);
        final Aeron aeron = Aeron.connect(threads.clientContext());
        resources.add(threads.run(aeron.conductorAgentInvoker(), aeron));
        final CertificateWatcher<TlsContexts> certificate =
            session.gateway.certificate(SessionNode::warn, expectsRenewals);
        certificate.reportTo(alerts);
        alerts.watchFact("certificate", certificate::validity);
        alerts.watchFact("encryption", () -> TlsContexts.describe(certificate.context()));
        final LocalPeers local = threadSource.localPeers();
        local.setSessionNodeId(node.nodeId);
        final Gateway gateway = startGateway(certificate, threads, local.pace, onFailure);
        local.lendBy(gateway.rings().loans()::newLenderOrNull);

        final int tcpPort = gateway.tcpPort();
        final int webSocketPort = gateway.webSocketPort();
        final SessionPart address = session.gateway.address(tcpPort, webSocketPort);
        final NodeRegistration registration = new NodeRegistration(
            session.gateway.connectionsMax, eventEndpoint, playEndpoint, address);
        final SessionAgent agent = new SessionAgent(
            session,
            new CycleClock(RunClock.INSTANCE, SystemEpochClock.INSTANCE),
            gateway.rings(),
            new AeronBackend(node, link, aeron, registration, local, counters, capture.createRing())
                .limitedBy(gateway.rings().outbound()::hasRoom),
            new SessionNodeList(node.nodeId, address),
            keys,
            new SessionCounters(counters, gateway.refusals()));
        agent.features().region.logTo(SessionNode::warn);
        versions = agent.features().versions;
        versions.fetchFrom(resources.add(new PublicFileSource(
            new VersionTransfer(link.members.all(), node.status.tokenFile(), node.status.key()),
            SessionNode::warn))::fetch);
        resources.add(statusPage(agent, threads)).metrics(certificate::writeTo).alerts(alerts).start();
        resources.add(threads.run(agent));
        resources.add(threads.restWhile(agent::isVacant));
        // Closed first, so that no player connects while the agent notifies the connected ones that the node stops.
        resources.add(gateway::closePorts);
        return "session " + node.nodeId + " tcpPort=" + tcpPort + " webSocketPort=" + webSocketPort;
    }

    private Gateway startGateway(
        final CertificateWatcher<TlsContexts> certificate,
        final NodeThreads threads,
        final TickPace pace,
        final ErrorHandler onFailure)
    {
        final Gateway gateway = resources.add(new Gateway(session.gateway, certificate, RunClock.INSTANCE,
            pace, counters, capture, onFailure, (bug) -> warn("closed one connection because of a bug: " + bug)));
        alerts.watch(AlertKind.PROXY_UNLISTED, gateway::unlistedProxy);
        gateway.rings().inbound().onWritten(threads::wake);
        pace.wakeWorkersBy(threads::wakeWorkers);
        gateway.start(siteOrNull, SessionNode::warn);
        return gateway;
    }

    private StatusPage statusPage(final SessionAgent agent, final NodeThreads threads)
    {
        counters.sample("muster_session_connections_limit", "session.connectionsMax")
            .set(session.gateway.connectionsMax);
        counters.counter("newcomers_limit", "users from which only players with a key are accepted")
            .set(session.gateway.limits.guestsMax);
        return new StatusPage(node.status, counters, agent::isHealthy)
            .settings(node.all::describe).node(new NodeMetrics(node, threads.watch()))
            .text("region", () -> node.region)
            .probes(new NodeProbes(
                threads.watch(), counters, new Load("users", session.gateway.connectionsMax), () -> null));
    }

    private static void warn(final String sentence)
    {
        System.err.println("muster: " + sentence);
    }

    /** Declares that this process renews the certificate, which may then be short-lived. Call it before the start. */
    public void expectRenewals()
    {
        expectsRenewals = true;
    }

    /** Returns the settings of the ports for players. */
    public GatewaySettings gatewaySettings()
    {
        return session.gateway;
    }

    /** Returns the capture of this node, for a process that embeds it; null before the start. */
    public Capture capture()
    {
        return capture;
    }

    /** Returns the counters of this node, for the same. */
    public Counters counters()
    {
        return counters;
    }

    /** Returns the versions of the games that this node knows, for a process that embeds it; null before the start. */
    public PublicFiles versions()
    {
        return versions;
    }

    @Override
    public void close()
    {
        resources.close();
    }
}
