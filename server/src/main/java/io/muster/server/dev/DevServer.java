package io.muster.server.dev;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.RefusalCode;
import io.muster.game.GameType;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.process.Node;
import io.muster.node.settings.Settings;
import io.muster.node.time.RunClock;
import io.muster.node.version.VersionFile;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.PageUpload;
import io.muster.operations.cluster.VersionParts;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeSpec;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.progress.ProgressLine;
import io.muster.server.Server;
import io.muster.server.ServerOptions;
import io.muster.server.acme.AcmeSettings;
import io.muster.server.page.ManualServer;
import io.muster.server.project.ClientLanguage;
import io.muster.server.project.PageTools;
import io.muster.server.project.Project;
import io.muster.server.release.Release;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** A server with a thread that builds the project after each change, and deploys it. */
public final class DevServer implements Node
{
    private static final long LOOK_MS = 200;
    private static final long BREAKPOINT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long READY_MS = 120_000;
    /** A saved game would resume with its old code, which does not fit the page that reloads. */
    private static final Map<String, String> WITHOUT_SAVED_GAMES =
        Map.of("game.savedGames", "false", "game.durable", "");

    private final Server server;
    private final Project project;
    private final Clients clients;
    private final PageTools page;
    private final ManualServer manual;
    private final boolean servesPage;
    private final Set<String> warnings = new HashSet<>();

    private String builtSources;
    private Release first;
    /** The types of the last build for its clients, by their files. */
    private Map<String, String> typeScript;
    private Map<String, String> cSharp;
    private Map<String, String> gdScript;
    private volatile boolean isReady;

    /**
     * The clients of the project.
     *
     * @param pagePort     0 if the page is not served.
     * @param cSharpFolder receives the classes for C#; may be null.
     * @param godotFolder  receives the scripts for Godot; may be null.
     * @param debugger     the address for a debugger; may be null.
     */
    public record Clients(Path pageFolder, int pagePort, Path cSharpFolder, Path godotFolder, String debugger)
    {
    }

    public DevServer(
        final Settings settings, final ServerOptions options, final Clients clients, final ManualServer manual)
    {
        settings.rejectGiven(AcmeSettings.DOMAIN, "dev gets no certificate; give the domain only to serve");
        server = new Server(settings, options);
        project = options.project();
        this.clients = clients;
        this.manual = manual;
        page = new PageTools(clients.pageFolder);
        servesPage = page.exists() && clients.pagePort != 0;
    }

    @Override
    public String start(final ErrorHandler onFailure)
    {
        server.open(onFailure);
        manual.start(this::warn).ifPresent((url) -> System.out.println("Manual: " + url));
        System.out.println("Building the project and starting its server ...");
        server.startNodes();
        final Thread watcher = new Thread(this::watch, "watcher");
        watcher.setUncaughtExceptionHandler((thread, thrown) -> onFailure.onError(thrown));
        watcher.start();
        return server.description();
    }

    private void watch()
    {
        begin();
        while (true)
        {
            awaitChange();
            final long beginMs = uptimeMs();
            // The game node watches the jar of its start, so a later version gets a file of its own.
            if (VersionFile.withScratch((bundle) -> attempt(() -> deploy(build(bundle)))))
            {
                System.out.println("Rebuilt after " + seconds(uptimeMs() - beginMs) + ".");
            }
        }
    }

    private void begin()
    {
        if (servesPage)
        {
            page.install();
        }
        while (!attempt(() -> first = build(project.bundle())))
        {
            awaitChange();
        }
        server.startGameNode(List.of(project.bundle()), WITHOUT_SAVED_GAMES, true);
        writeTypes();
        if (servesPage)
        {
            page.start(clients.pagePort, server.url());
        }
        awaitServer();
        finalizeUpgrade();
        attempt(() -> makeCurrent(first));
        final String open = servesPage ? "Open " + page.awaitUrl() + " in two tabs. " : "";
        isReady = true;
        final NodeSpec session = server.node(ProcessKind.SESSION).spec();
        System.out.println("Ready after " + seconds(uptimeMs()) + " with " + String.join(", ", first.gameNames()) +
            ". Clients connect to " + server.url() + " or tcp://" + session.host() + ":" + session.tcpPort() + ".");
        System.out.println("Web console: " + server.consoleUrl() + ", with the token in .muster/conf/admin.token.");
        if (clients.debugger != null)
        {
            System.out.println("A debugger can attach to " + clients.debugger + ". Breakpoints stop the game's time.");
        }
        System.out.println(open + "A saved file is built at once. Ctrl-C stops.");
    }

    /** Returns false if the project has a mistake. The server then keeps the last version. */
    private static boolean attempt(final Runnable step)
    {
        final long pausedNs = RunClock.INSTANCE.pausedNs();
        try
        {
            step.run();
            return true;
        }
        catch (final CodedException ex)
        {
            if (RunClock.INSTANCE.pausedNs() - pausedNs >= BREAKPOINT_NS)
            {
                // The requests of a deployment have timed out at a breakpoint.
                Await.within(LOOK_MS, () -> false);
                return attempt(step);
            }
            System.out.println(ex.getMessage() + ". Correct it and save.");
            return false;
        }
    }

    private Release build(final Path bundle)
    {
        builtSources = project.fingerprint();
        return new Release(project.again().build("", bundle, this::warn), this::readTypes).warn(this::warn);
    }

    /** Each saved file begins a build, which would repeat all warnings. */
    private void warn(final String warning)
    {
        if (warnings.add(warning))
        {
            Settings.printWarning(warning);
        }
    }

    private void makeCurrent(final Release release)
    {
        final Cluster cluster = server.direct();
        PageUpload.sendBuilds(cluster, release.bundle, project.again().buildFiles(), new ProgressLine());
        VersionParts.reportDeletions(cluster, System.out::println, () -> release.deploy(cluster, "dev"));
    }

    /** An author wants to see the change, so the instances of other versions end. */
    private void deploy(final Release release)
    {
        final Cluster cluster = server.direct();
        makeCurrent(release);
        for (final ObjectNode instance : cluster.rows("instances", "", null, Integer.MAX_VALUE))
        {
            try
            {
                if (!instance.path("version").asText().equals(release.name()))
                {
                    cluster.begin(Cluster.change("close-instance", instance.path("id").asText(), "dev"));
                }
            }
            catch (final CodedException hasEnded)
            {
                // The instance has ended by itself meanwhile.
            }
        }
        writeTypes();
    }

    private void readTypes(final List<GameType> games)
    {
        typeScript = page.exists() ? ClientLanguage.TYPESCRIPT.sources(games) : Map.of();
        cSharp = clients.cSharpFolder != null ? ClientLanguage.CSHARP.sources(games) : Map.of();
        gdScript = clients.godotFolder != null ? ClientLanguage.GDSCRIPT.sources(games) : Map.of();
    }

    private void writeTypes()
    {
        ClientLanguage.write(typeScript, page.typesFolder());
        ClientLanguage.write(cSharp, clients.cSharpFolder);
        ClientLanguage.write(gdScript, clients.godotFolder);
    }

    private void awaitServer()
    {
        if (!Await.within(READY_MS, server::isReady))
        {
            throw ErrorCode.NODE_START_TIMEOUT.exception("the nodes have not become ready");
        }
    }

    /** Raises the feature level of data from an earlier release, so that the project runs as on a new server. */
    private void finalizeUpgrade()
    {
        final LocalNode master = server.node(ProcessKind.MASTER);
        if (server.cluster().status(master)
            .filter((it) -> it.number(NodeStatus.FEATURE_LEVEL) < FeatureLevel.NEWEST).isPresent())
        {
            final String reply = server.cluster()
                .command(master, "/settings/feature-level?level=" + FeatureLevel.NEWEST).orElse("no reply");
            if (!reply.equals(RefusalCode.NONE.name()))
            {
                throw ErrorCode.CHANGE_REFUSED.exception("the master has not raised the feature level: " + reply);
            }
        }
    }

    /** Another build takes some time to write its jar, so that jar must be the same in two looks. */
    private void awaitChange()
    {
        String last;
        String now = builtSources;
        do
        {
            // Unlike a delay, this lasts as long as a breakpoint.
            Await.within(LOOK_MS, () -> false);
            if (servesPage && page.needsInstall())
            {
                attempt(page::install);
            }
            last = now;
            now = project.fingerprint();
        }
        while (now.equals(builtSources) || !project.hasSources() && (now.isEmpty() || !now.equals(last)));
    }

    private static long uptimeMs()
    {
        return ManagementFactory.getRuntimeMXBean().getUptime();
    }

    private static String seconds(final long ms)
    {
        return String.format(Locale.ROOT, "%.1f s", ms / 1e3);
    }

    @Override
    public boolean hasStarted()
    {
        return isReady && server.hasStarted();
    }

    @Override
    public Throwable explain(final Thread thread, final Throwable failure)
    {
        return server.explain(thread, failure);
    }

    @Override
    public boolean outlastsPauses()
    {
        return server.outlastsPauses();
    }

    @Override
    public int closeLimitS()
    {
        return server.closeLimitS();
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(page, manual, server);
    }
}
