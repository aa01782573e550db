package io.muster.server;

import io.muster.admin.AdminNode;
import io.muster.game.host.GameNode;
import io.muster.master.MasterNode;
import io.muster.master.conversion.DataCopy;
import io.muster.match.MatchNode;
import io.muster.node.NodeResources;
import io.muster.node.alert.AlertKind;
import io.muster.node.alert.NodeAlerts;
import io.muster.node.capture.CaptureSettings;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.link.NodeRegistration;
import io.muster.node.machine.Endpoint;
import io.muster.node.machine.OpenFileLimit;
import io.muster.node.machine.Preflight;
import io.muster.node.metrics.MetricsText;
import io.muster.node.process.Node;
import io.muster.node.settings.Settings;
import io.muster.node.status.OwnPages;
import io.muster.node.status.StatusPage;
import io.muster.node.thread.SharedThreads;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.DirectCluster;
import io.muster.operations.host.ClusterFile;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeSpec;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.local.ServerPlan;
import io.muster.operations.progress.WaitNotice;
import io.muster.replay.restore.AsideDirectories;
import io.muster.server.acme.AcmeSettings;
import io.muster.server.acme.DomainCertificate;
import io.muster.server.alert.AlertSender;
import io.muster.server.alert.AlertSettings;
import io.muster.server.alert.MetricAlerts;
import io.muster.server.disk.BudgetSettings;
import io.muster.server.page.PublicSite;
import io.muster.server.page.VersionPages;
import io.muster.server.project.Project;
import io.muster.server.upgrade.UpgradeWatch;
import io.muster.session.SessionNode;
import io.muster.session.gateway.GatewaySettings;
import io.muster.session.version.PublicFiles;
import io.muster.world.WorldNode;
import io.muster.world.web.ReadApiSettings;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A whole server in one process: a node of each kind, the admin API, the page, the probes and the backups. */
public final class Server implements Node
{
    /** A higher feature level is rare, and the master refuses an older build until the stamp has it too. */
    private static final long STAMP_INTERVAL_MS = 60_000;

    private final NodeResources resources = new NodeResources();
    private final SharedThreads threads = new SharedThreads(true);
    private final List<StartingNode> nodes = new ArrayList<>();
    private final NodeAlerts alerts = new NodeAlerts();
    private final Project project;
    private final ServedProject served;
    private final ServerSettings settings;
    private final ServerPlan plan;
    private final Settings masterSettings;
    private final Settings adminSettings;
    private final MasterNode master;
    private final WorldNode world;
    private final MatchNode match;
    private final SessionNode session;
    private final AdminNode admin;
    private final PublicSite site;
    private final BackupSchedule backups;
    private final AlertSender notifications;
    private final ServerDirectory directory;
    private final UpgradeWatch upgrade;
    private final Optional<DomainCertificate> certificate;

    private ErrorHandler onFailure;
    private LocalCluster cluster;
    private volatile StartingNode game;
    private volatile boolean wasReady;
    private volatile boolean hasStarted;
    private boolean isClosed;

    /** Reads the settings of all nodes, and changes nothing. */
    public Server(final Settings given, final ServerOptions options)
    {
        // By default Netty records a stack trace for every 128th buffer.
        System.getProperties().putIfAbsent("io.netty.leakDetection.level", "disabled");
        project = options.project();
        served = new ServedProject(project, Settings::printWarning);
        settings = new ServerSettings(given, options);
        plan = settings.plan;
        masterSettings = settings.of(ProcessKind.MASTER);
        adminSettings = settings.ofAdmin();
        master = new MasterNode(masterSettings, alerts);
        world = new WorldNode(settings.of(ProcessKind.WORLD), threads);
        match = new MatchNode(settings.of(ProcessKind.MATCH), threads);
        site = new PublicSite(settings.ofServer(), project.page(),
            new VersionPages(plan.masterDir(), plan.data().resolve("pages"), this::versions, served::versionOfFolder,
                () -> wasReady),
            plan.data().resolve("page-cache"), world::readApi,
            new ReadApiSettings(settings.of(ProcessKind.WORLD)).idleNs);
        session = new SessionNode(settings.of(ProcessKind.SESSION), threads, site);
        new GameNode(settings.ofGameWithoutJars()).close();
        admin = new AdminNode(adminSettings, options.auditOut(), alerts);
        backups = new BackupSchedule(settings.ofServer(), plan, Path.of(admin.backupDir()), budgetSettings(), alerts,
            options.launcher(), world::usesDatabaseServer);
        master.versionRoom().useBudget(backups.budget::makeRoomForUpload);
        admin.limitUploads(master.versionRoom()::forScratch);
        notifications = new AlertSender(new AlertSettings(settings.ofServer(), () -> settings.of(ProcessKind.WORLD)),
            plan.data().resolve("alerts.json"), alerts, Settings::printWarning);
        directory = new ServerDirectory(plan);
        upgrade = new UpgradeWatch(new ServerUpgrade(this, plan.data(), admin, world, backups), alerts, plan.data());
        given.require(session.gatewaySettings().webSocketPort != 0 && admin.port() != 0,
            "commands must find a server, so session.webSocketPort and admin.port cannot be 0");
        certificate =
            settings.acme.map((acme) -> new DomainCertificate(acme, session.gatewaySettings().host, url(), alerts));
        certificate.ifPresent((any) -> session.expectRenewals());
        rejectSharedPorts(given);
    }

    private BudgetSettings budgetSettings()
    {
        return new BudgetSettings(settings.ofServer(), plan.data(),
            Stream.of(ProcessKind.SESSION, ProcessKind.GAME, ProcessKind.MATCH)
                .map((kind) -> plan.data().resolve(plan.node(kind).name())).toList(),
            world::databaseFiles, master.diskBytesMin(),
            new CaptureSettings(settings.of(ProcessKind.SESSION)).diskBytesMin);
    }

    private void rejectSharedPorts(final Settings given)
    {
        final GatewaySettings gateway = session.gatewaySettings();
        final Set<Integer> ports = new HashSet<>();
        IntStream.concat(Stream.of(ProcessKind.values()).mapToInt((kind) -> plan.node(kind).statusPort()),
            IntStream.of(gateway.webSocketPort, gateway.tcpPort, admin.port(), settings.status.port(),
            settings.acme.map(AcmeSettings::httpPort).orElse(0)))
            .forEach((port) -> given.require(port <= 0 || ports.add(port),
                "two services of the server have the TCP port " + port + "; give each a port of its own"));
    }

    @Override
    public OpenFileLimit.SocketDemand socketDemand()
    {
        return session.socketDemand();
    }

    @Override
    public String start(final ErrorHandler onAnyFailure)
    {
        open(onAnyFailure);
        final List<Path> jars = served.build(url(), settings.furtherJars, directory.isNew());
        certificate.map(resources::add).ifPresent(DomainCertificate::start);
        // With this fact, the monitor leaves the alert about the upgrade to the server.
        alerts.fact(AlertKind.UPGRADE_FACT, directory.isNew() ? null : "not checked yet");
        startNodes();
        startGameNode(jars, Map.of(), false);
        notifications.start(url().replaceAll("^\\w+://|/$", ""), plan.node(ProcessKind.MASTER).name(),
            () -> hasStarted ? admin.state() : null);
        resources.add(new MetricAlerts(alerts)).start(this::metrics);
        return description();
    }

    /** Checks the directory and the ports before it changes anything, and then locks the directory. */
    public void open(final ErrorHandler onAnyFailure)
    {
        onFailure = onAnyFailure;
        try
        {
            resources.add(directory).check();
            checkPorts();
            directory.open(settings.ownDefaults);
            backups.budget.open();
            plan.write(masterSettings, adminSettings, url());
            resources.add(() -> ClusterFile.delete(plan.data()));
        }
        catch (final IOException ex)
        {
            throw (CodedException.isDiskFull(ex) ? ErrorCode.DISK_FULL : ErrorCode.DIRECTORY_UNWRITABLE)
                .exception("cannot use " + plan.data() + ": " + ex, ex);
        }
        cluster = plan.cluster();
    }

    private void checkPorts()
    {
        final GatewaySettings gateway = session.gatewaySettings();
        Preflight.checkTcpPort(gateway.host, gateway.webSocketPort);
        certificate.ifPresent(DomainCertificate::checkPort);
        Preflight.checkTcpPort(gateway.tcpHost, gateway.tcpPort);
        Preflight.checkTcpPort(admin.host(), admin.port());
        Preflight.checkTcpPort(settings.status.host(), settings.status.port());
        final ReadApiSettings readApi = new ReadApiSettings(settings.of(ProcessKind.WORLD));
        Preflight.checkTcpPort(readApi.host, readApi.port);
        for (final ProcessKind kind : ProcessKind.values())
        {
            final NodeSpec node = plan.node(kind);
            IntStream.range(node.firstPort(), node.statusPort())
                .forEach((port) -> Preflight.checkUdpPort(node.host(), port));
            Preflight.checkTcpPort(node.host(), node.statusPort());
        }
    }

    /** Begins the start of all nodes but the game node. They close in the reverse order. */
    public void startNodes()
    {
        resources.add(OwnPages.call());
        final ServerStatus status = new ServerStatus(plan, () -> hasStarted);
        resources.add(new StatusPage(settings.status, threads.counters, () -> status.readinessProblem() == null))
            .probes(status).metrics(status::writeTo).metrics(this::writeAdminMetrics).start();
        startMaster();
        resources.add(this::stamp);
        resources.add(threads);
        resources.add(site);
        Stream.of(world, match, session, admin)
            .forEach((node) -> nodes.add(resources.add(new StartingNode(node, null, onFailure))));
    }

    /** An exception that ends a thread of the master ends the process. One of a game or a library must not. */
    private void startMaster()
    {
        if (Files.exists(DataCopy.in(plan.data())))
        {
            master.skipCopyOfOldData();
        }
        final Thread.UncaughtExceptionHandler ofMaster = master.takeThreadFailureHandler(onFailure);
        nodes.add(resources.add(new StartingNode(master, new ThreadGroup("master")
        {
            @Override
            public void uncaughtException(final Thread thread, final Throwable thrown)
            {
                ofMaster.uncaughtException(thread, thrown);
            }
        }, onFailure)));
    }

    /**
     * Begins the start of the game node, whose jars must exist now. Any thread may call this.
     *
     * @param jars           of the project.
     * @param overrides      settings of the game node that take precedence over all others.
     * @param checksRestores true if its games shall try a restore now and then.
     */
    public synchronized void startGameNode(
        final List<Path> jars, final Map<String, String> overrides, final boolean checksRestores)
    {
        if (!isClosed)
        {
            final GameNode node = new GameNode(settings.ofGame(jars, overrides), threads);
            node.offerPlayerHost(Endpoint.withoutBrackets(url().replaceFirst("^\\w+://(.*?)(:\\d+)?([/?].*)?$", "$1")));
            if (checksRestores)
            {
                node.checkRestores();
            }
            game = new StartingNode(node, null, onFailure);
        }
    }

    @Override
    public boolean hasStarted()
    {
        final boolean isDue = !hasStarted && isReady();
        wasReady |= isDue;
        if (isDue && served.deploy(direct(), settings.deployments(), () -> versions().current()))
        {
            // The start leaves more garbage than hours of play, and the heap would keep that size.
            System.gc();
            stamp();
            final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
            timer.scheduleWithFixedDelay(this::stamp, STAMP_INTERVAL_MS, STAMP_INTERVAL_MS, TimeUnit.MILLISECONDS);
            timer.scheduleWithFixedDelay(
                () -> AsideDirectories.deleteExpired(plan.data(), Instant.now(), System.out::println),
                0, 1, TimeUnit.HOURS);
            resources.add(timer::shutdown);
            resources.add(backups).start();
            upgrade.start();
            hasStarted = true;
        }
        return hasStarted;
    }

    /** Returns the cluster as commands reach it, once the directory is open. */
    public Cluster direct()
    {
        return new DirectCluster(cluster, () -> cluster, WaitNotice.NONE);
    }

    private PublicFiles versions()
    {
        return session.versions();
    }

    /** True if each node is ready for work. */
    public boolean isReady()
    {
        final StartingNode gameNode = game;
        return gameNode != null && gameNode.hasStarted() && nodes.stream().allMatch(StartingNode::hasStarted) &&
            Stream.of(ProcessKind.values()).map(this::node)
            .allMatch((node) -> cluster.probe(node, "/readyz"));
    }

    /** Returns the nodes of all servers, once the directory is open. */
    public LocalCluster cluster()
    {
        return cluster;
    }

    /** Returns this server's node of a kind. */
    public LocalNode node(final ProcessKind kind)
    {
        return cluster.node(kind, plan.node(kind).number());
    }

    /** Records the feature level of the master, and returns the highest one that it has reported. */
    int stamp()
    {
        return directory.stamp(cluster.status(node(ProcessKind.MASTER))
            .map((status) -> (int)status.number(NodeStatus.FEATURE_LEVEL)).orElse(0));
    }

    private String metrics()
    {
        final MetricsText text = new MetricsText();
        new ServerStatus(plan, () -> hasStarted).writeTo(text);
        writeAdminMetrics(text);
        return text.toString();
    }

    private void writeAdminMetrics(final MetricsText text)
    {
        if (hasStarted)
        {
            ServerStatus.include(text, admin.metrics(), "admin", "admin");
        }
    }

    /** Returns the address at which players connect. The page and the read API have the same host and port. */
    public String url()
    {
        final GatewaySettings gateway = session.gatewaySettings();
        final NodeRegistration.SessionPart address = gateway.address(gateway.tcpPort, gateway.webSocketPort);
        return !address.webSocketUrl().isEmpty() ? address.webSocketUrl() :
            "ws://" + Endpoint.of(address.playerHost(), address.webSocketPort()) + "/";
    }

    /** Returns the address of the web console and the admin API. */
    public String consoleUrl()
    {
        return admin.url();
    }

    /** Returns the text of the ready line. */
    public String description()
    {
        return "server " + plan.node(ProcessKind.MASTER).number() + " url=" + url().replaceFirst("ws", "http") +
            " console=" + admin.url() + " status=" + Endpoint.of(settings.status.host(), settings.status.port());
    }

    @Override
    public Throwable explain(final Thread thread, final Throwable failure)
    {
        // Each failure of the process passes through here.
        upgrade.onFailure();
        final StartingNode gameNode = game;
        return gameNode == null ? failure : gameNode.node().explain(thread, failure);
    }

    @Override
    public boolean outlastsPauses()
    {
        return plan.serverCount() == 1;
    }

    @Override
    public int closeLimitS()
    {
        return ServerPlan.STOP_S;
    }

    /** The game node stops first, since its games save through the other nodes. The master stops last. */
    @Override
    public synchronized void close()
    {
        isClosed = true;
        CloseHelper.closeAll(upgrade, notifications, served, game, resources);
    }
}
