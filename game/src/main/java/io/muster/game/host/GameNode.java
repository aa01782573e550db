package io.muster.game.host;

import io.aeron.Aeron;
import io.muster.codecs.NodeKind;
import io.muster.codecs.StreamIds;
import io.muster.game.GameType;
import io.muster.game.call.ServiceTools;
import io.muster.game.crash.CrashQueue;
import io.muster.game.crash.FatalFaults;
import io.muster.game.engine.BuildCache;
import io.muster.game.engine.EngineFile;
import io.muster.game.engine.EngineHosting;
import io.muster.game.engine.EngineServers;
import io.muster.game.guard.GameThread;
import io.muster.game.instance.RestoreChecks;
import io.muster.game.jar.JarVersion;
import io.muster.game.jar.LibraryWarnings;
import io.muster.game.journal.Journal;
import io.muster.game.log.LogWriter;
import io.muster.game.report.HostLog;
import io.muster.game.report.TickReport;
import io.muster.game.runner.ServiceSet;
import io.muster.game.saved.SaveChannel;
import io.muster.game.saved.SaveThread;
import io.muster.game.spool.SpoolDirectory;
import io.muster.game.store.SpoolThread;
import io.muster.game.store.StoreEnvironment;
import io.muster.game.store.StorePages;
import io.muster.game.stream.EventSender;
import io.muster.game.version.CapturedVersions;
import io.muster.game.version.LoadedVersion;
import io.muster.game.version.MasterFiles;
import io.muster.game.version.VersionLibrary;
import io.muster.game.version.VersionReports;
import io.muster.game.worker.WorkerAgent;
import io.muster.node.Await;
import io.muster.node.NodeResources;
import io.muster.node.alert.NodeAlerts;
import io.muster.node.capture.Capture;
import io.muster.node.capture.CaptureSettings;
import io.muster.node.capture.CaptureThread;
import io.muster.node.disk.OpenFileWatch;
import io.muster.node.disk.ScratchDirectory;
import io.muster.node.link.LinkSettings;
import io.muster.node.link.MasterLink;
import io.muster.node.link.NodeRegistration;
import io.muster.node.link.NodeRegistration.GamePart;
import io.muster.node.machine.Endpoint;
import io.muster.node.machine.Preflight;
import io.muster.node.metrics.NodeMetrics;
import io.muster.node.play.LocalPeers;
import io.muster.node.play.PlayPeers;
import io.muster.node.process.Node;
import io.muster.node.process.NodeProcess;
import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import io.muster.node.status.NodeProbes;
import io.muster.node.status.NodeProbes.Load;
import io.muster.node.status.StatusPage;
import io.muster.node.text.JarList;
import io.muster.node.thread.NodeThreads;
import io.muster.node.thread.ThreadSource;
import io.muster.node.time.RunClock;
import io.muster.node.version.VersionTransfer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.SystemEpochClock;

import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;

/** A game node: a media driver, the game agent, workers for instances, threads that load games, and the spool. */
public final class GameNode implements Node
{
    /** Longer than all waits of a planned stop together. */
    private static final long SAVE_WAIT_MS = 19_000;
    private static final int CLOSE_LIMIT_S = 28;

    private final ThreadSource threadSource;
    private final NodeSettings node;
    private final LinkSettings link;
    private final CaptureSettings captureSettings;
    private final GameSettings game;
    private final GameTypeRegistry gameTypes;
    private final Counters counters = new Counters();
    private final NodeResources resources = new NodeResources();
    /** Exists before the jars are loaded, whose static initializers may log. */
    private final LogWriter gameLog =
        resources.add(LogWriter.ofProcess((line) -> System.out.println(line), (line) -> System.err.println(line)));
    private EngineHosting engineSettings;
    private Capture capture;
    private boolean checksRestores;
    private volatile FatalFaults fatalFaults;
    private volatile boolean hasFailed;

    public GameNode(final Settings settings)
    {
        this(settings, ThreadSource.OWN);
    }

    public GameNode(final Settings settings, final ThreadSource threadSource)
    {
        this.threadSource = threadSource;
        node = new NodeSettings(settings, "game");
        link = new LinkSettings(settings, node);
        captureSettings = new CaptureSettings(settings);
        game = new GameSettings(settings, Preflight.isLoopback(node.host));
        engineSettings = EngineHosting.of(settings, node);
        ScratchDirectory.keepIn(game.spoolDir(node.nodeId).resolve("tmp"));
        gameTypes = GameTypeRegistry.withJars(game.types, game.jars);
        settings.require(game.savesGames || game.durableTypes.equals(Set.of("")), "game.durable needs game.savedGames");
    }

    /**
     * Lets the games try a restore now and then, as {@code muster dev} does. There a new version also does not wait
     * for its first engine server, since the next save must not wait either. To be called before the start.
     */
    public void checkRestores()
    {
        checksRestores = true;
    }

    /** Sets the default of {@code game.playerHost}. To be called before the start. */
    public void offerPlayerHost(final String host)
    {
        engineSettings = engineSettings.orHost(host);
    }

    public static void main(final String[] args)
    {
        NodeProcess.run(args, GameNode::new);
    }

    @Override
    public String start(final ErrorHandler onProcessFailure)
    {
        final ErrorHandler onFailure = (failure) ->
        {
            hasFailed = true;
            onProcessFailure.onError(failure);
        };
        final String eventEndpoint = Endpoint.of(node.host, Preflight.resolveUdpPort(node.host, node.eventPort));
        final String playEndpoint = Endpoint.of(node.host, Preflight.resolveUdpPort(node.host, node.playPort));
        final NodeRegistration registration = new NodeRegistration(
            game.instancesMax, eventEndpoint, playEndpoint, new GamePart(gameTypes.offers()));

        gameLog.start();
        ScratchDirectory.deleteLeftovers();
        if (threadSource == ThreadSource.OWN)
        {
            // A server has printed these warnings with its build.
            JarList.of(game.jars).forEach((jar) -> LibraryWarnings.of(jar).forEach(GameNode::warn));
        }
        gameTypes.requireAll("game.durable", game.durableTypes);
        engineSettings.check(gameTypes.types());
        final VersionLibrary library = openLibrary();
        capture = resources.add(
            new CaptureThread(captureSettings, NodeKind.GAME, node.nodeId, counters, onFailure)).capture();
        final NodeThreads threads = threadSource.open(node, counters, resources, onFailure);
        watchJars(library, threads);
        final Aeron aeron = Aeron.connect(threads.clientContext());
        resources.add(threads.run(aeron.conductorAgentInvoker(), aeron));
        final SaveThread saves = startSaves(threads, onFailure);
        final SpoolThread spool = startSpool(threads, saves.channel().hasRecovered(), onFailure);
        final CrashQueue crashes = new CrashQueue(RunClock.INSTANCE, captureSettings.dir, game.jars);
        final HostLog log = new HostLog(System.err, game.dumpDir, "game-" + node.nodeId, crashes);
        final LoaderThreads loaders = resources.add(new LoaderThreads(game.loaders, game.instancesMax));
        final EventSender events = new EventSender(node.nodeId, game.eventRingBytes, SystemEpochClock.INSTANCE);
        final LocalPeers local = threadSource.localPeers();
        final VersionTransfer masters =
            new VersionTransfer(link.members.all(), node.status.tokenFile(), node.status.key());
        final EngineServers engines = new EngineServers(engineSettings.orHost(node.host), node.nodeId,
            new BuildCache(game.spoolDir(node.nodeId).resolve(EngineFile.FOLDER), masters::copy), log::onServerFailed,
            GameNode::warn, threads::wake);
        final HostEnvironment environment = new HostEnvironment(
            (listener) -> MasterPort.of(
                new MasterLink(link, aeron, registration, listener, counters, capture.createRing())),
            PlayPort.of(new PlayPeers(node, aeron, playEndpoint, local, counters), local.pace),
            loaders,
            () -> new Journal(capture.createRing(), captureSettings.stateIntervalNs),
            spool.channel(),
            saves.channel(),
            events,
            new SecureRandom(),
            log,
            engines);
        saves.loadVersions(library);
        final GameHost host = new GameHost(game, gameTypes.types(), library,
            masterFiles(masters, spool, engines, threads), RunClock.INSTANCE, counters, environment,
            serviceTools(threads));
        host.checkRestores(checksRestores ? new RestoreChecks(RunClock.INSTANCE, loaders, log) : null);
        fatalFaults = new FatalFaults(crashes, (thread) -> host.workers().stream()
            .filter((worker) -> worker.roleName().equals(thread.getName()))
            .mapToLong(WorkerAgent::calledInstanceId).findFirst().orElse(loaders.instanceOf(thread)),
            (instanceId) -> endFatal(instanceId, host.agent(), saves.channel()));

        host.workers().forEach((worker) -> connect(worker, local, threads));
        // These close in the reverse order: games save as they end, and the game agent still carries their writes.
        resources.add(threads.run(host.agent(), onFailure));
        resources.add(threads.restWhile(() -> counters.value("instances") == 0));
        if (threadSource == ThreadSource.OWN)
        {
            // A shared driver receives the outputs of games on this stream too, and these must not wait.
            threads.deferReceiving(StreamIds.PLAY, host.agent()::deferNs);
        }
        resources.add(events::awaitSettled);
        resources.add(spool::awaitSettled);
        host.workers().forEach((worker) ->
            resources.runAbandonable(worker, threads.idleStrategy(worker::timerNs, worker::hasUrgent), onFailure,
                (work) -> new GameThread(work, host.stepLimits())));
        resources.add(host.agent()::beginStop);
        resources.add(() -> saveGames(host.agent(), saves, threads));
        resources.add(engines);
        final TickReport ticks = new TickReport(host.workers().stream().map(WorkerAgent::slowest).toList());
        final NodeAlerts alerts = new NodeAlerts();
        alerts.watchDisk(game.spoolDir(node.nodeId), node.diskBytesMin);
        new StorePages(spool.channel())
            .addTo(engines.addTo(resources.add(new StatusPage(node.status, counters, host.agent()::isRegistered))))
            .settings(node.all::describe).node(new NodeMetrics(node, threads.watch())).alerts(alerts)
            .text("region", () -> node.region)
            .problem(log::problem).probes(probes(threads, log, host.agent().versions()))
            .text("game_types", () -> runningTypes(host.agent()).names())
            .text("game_seats", () -> runningTypes(host.agent()).seats())
            .text("stop_saves_all", () -> String.valueOf(
                host.agent().maySaveGames() && host.counted().instancesWithoutSnapshot.get() == 0))
            .text("saves_games", () -> String.valueOf(host.agent().maySaveGames()))
            .text("games_without_snapshot", host.counted()::gamesWithoutSnapshot)
            .text("slowest_instances", ticks::status)
            .metrics((text) -> text.metric("muster_game_instances_limit", "game.instancesMax").add(game.instancesMax))
            .metrics((text) -> text.metric("muster_game_events_lost_total", "events of games that were dropped")
                .add(events.lostCount()))
            .start();
        return "game " + node.nodeId + " play=" + playEndpoint + " types=" +
            gameTypes.only((type) -> !isForbiddenSample(type)).names();
    }

    /** The master needs a game in each registration, so the node registers such a sample all the same. */
    private boolean isForbiddenSample(final GameType type)
    {
        return !game.runsSamples && SampleSwitch.isSample(type);
    }

    private VersionLibrary openLibrary()
    {
        final VersionLibrary library = resources.add(new VersionLibrary(gameTypes.types()));
        gameTypes.types().stream().filter(this::isForbiddenSample).forEach((type) -> library.withdraw(type.name()));
        JarVersion.preloadLibraries(gameTypes.types());
        if (captureSettings.dir != null)
        {
            library.onFirstUse(resources.add(new CapturedVersions(captureSettings.dir, GameNode::warn))::add);
        }
        return library;
    }

    /** The master selects the replaced jar for new instances until the agent has reported the new jar. */
    private void watchJars(final VersionLibrary library, final NodeThreads threads)
    {
        resources.add(gameTypes.watch((types) ->
        {
            JarVersion.preloadLibraries(types);
            library.addOwn(LoadedVersion.of(types));
            threads.wake();
        }, GameNode::warn));
    }

    private MasterFiles masterFiles(
        final VersionTransfer masters, final SpoolThread spool, final EngineServers engines, final NodeThreads threads)
    {
        final UnaryOperator<List<GameType>> taken = (types) -> types.stream().filter((type) ->
            game.types.isBlank() || gameTypes.types().stream().anyMatch((it) -> it.name().equals(type.name())))
            .toList();
        return new MasterFiles(masters, (types) ->
        {
            gameTypes.checkVersion(types, spool.channel().isServed);
            engineSettings.check(taken.apply(types));
        }, (types) -> engines.tryOut(checksRestores ? List.of() : taken.apply(types)), threads::wake);
    }

    private static void connect(final WorkerAgent worker, final LocalPeers local, final NodeThreads threads)
    {
        worker.join(local);
        worker.watchPorts(threads::isPortClosed);
        worker.waitForAgentWith(() ->
        {
            threads.wake();
            LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(200));
        });
    }

    private ServiceTools serviceTools(final NodeThreads threads)
    {
        final ExecutorService methods = ServiceTools.newThreads();
        resources.add(methods::shutdownNow);
        return new ServiceTools(node.nodeId, methods, threads::wake, capture.createRing(), ServiceSet.NONE);
    }

    private GameTypeRegistry runningTypes(final GameAgent agent)
    {
        return gameTypes.only(agent::runs).with(agent.versions().deployed());
    }

    @Override
    public int closeLimitS()
    {
        return CLOSE_LIMIT_S;
    }

    @Override
    public Throwable explain(final Thread thread, final Throwable failure)
    {
        return fatalFaults == null ? failure : fatalFaults.explain(thread, failure);
    }

    /** No standby and no later start shall repeat the step that ends this node. */
    private void endFatal(final long instanceId, final GameAgent agent, final SaveChannel saves)
    {
        hasFailed = true;
        agent.endFatal(instanceId);
        saves.remove(instanceId, () -> {});
    }

    /** A node that has failed cannot rely on its agent and workers, so only its durable games survive. */
    private void saveGames(final GameAgent agent, final SaveThread saves, final NodeThreads threads)
    {
        if (!hasFailed)
        {
            saves.onStop(agent.maySaveGames() ? 0 : counters.value("instances"));
            agent.saveGames();
            threads.wake();
            Await.within(SAVE_WAIT_MS, () -> agent.areGamesSaved() || hasFailed);
        }
    }

    private SaveThread startSaves(final NodeThreads threads, final ErrorHandler onFailure)
    {
        final SaveThread saves =
            resources.add(new SaveThread(game.spoolDir(node.nodeId), game.durableTypes, GameNode::warn));
        if (game.savesGames)
        {
            saves.start(counters, threads::wake, onFailure);
        }
        return saves;
    }

    /** A node whose games never store has no such thread, unless an earlier process has left a spool. */
    private SpoolThread startSpool(final NodeThreads threads, final boolean isResuming, final ErrorHandler onFailure)
    {
        final SpoolThread spool = resources.add(new SpoolThread());
        final SpoolDirectory disk = new SpoolDirectory(game.spoolDir(node.nodeId));
        if (isResuming)
        {
            spool.channel().beginResume();
        }
        if (disk.exists() || gameTypes.types().stream().anyMatch(GameType::usesStore))
        {
            spool.start(new StoreEnvironment(node.nodeId, disk, game.spoolBytesMax, RunClock.INSTANCE,
                SystemEpochClock.INSTANCE, GameNode::warn), counters, threads::wake, onFailure);
            resources.add(OpenFileWatch.start(List.of(disk.lockFile()), onFailure));
        }
        return spool;
    }

    private NodeProbes probes(final NodeThreads threads, final HostLog log, final VersionReports versions)
    {
        return new NodeProbes(threads.watch(), counters, new Load("instances", game.instancesMax),
            () -> versions.isLoading() ? "loading the current version of the games" : log.problem());
    }

    private static void warn(final String sentence)
    {
        System.err.println("muster: " + sentence);
    }

    /** Returns the capture of this node, for a process that embeds it; null before the start. */
    public Capture capture()
    {
        return capture;
    }

    /** Returns the counters of this node, for a process that embeds it. */
    public Counters counters()
    {
        return counters;
    }

    @Override
    public void close()
    {
        resources.close();
    }
}
