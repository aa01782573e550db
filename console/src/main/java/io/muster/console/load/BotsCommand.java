package io.muster.console.load;

import io.muster.bots.PlayerSimulation;
import io.muster.bots.PlayerSimulationResult;
import io.muster.bots.PlayerSimulationSettings;
import io.muster.client.SessionNode;
import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.GameJarsOption;
import io.muster.console.command.JsonFileOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.console.crash.CrashesCommand;
import io.muster.console.load.run.ConcurrentRecorder;
import io.muster.console.load.run.LoadSource;
import io.muster.console.report.ScriptSummary;
import io.muster.console.report.SocialSummary;
import io.muster.console.report.StatusLine;
import io.muster.console.report.Verdict;
import io.muster.node.alert.NodeAlerts;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Endpoint;
import io.muster.node.machine.OpenFileLimit;
import io.muster.node.text.JarList;
import io.muster.operations.find.CrashReader;
import io.muster.operations.host.ClusterFile.ServerEntry;
import io.muster.operations.local.BackgroundCluster;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.progress.ProgressLine;
import io.muster.server.project.JarGameNames;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Runs simulated players against a running cluster. */
@Command(
    name = "bots",
    abbreviateSynopsis = true,
    header = "Run simulated players against a running cluster.",
    description = {
        "They log in, find or create instances and play them to the end, repeatedly. At the end the command prints" +
            " losses, duplicates and latencies."
    },
    footer = {
        "  ./muster bots --players 50 --seconds 20 --json bots.json",
        "  ./muster bots --script my-game/src/test/java/games/mygame/Adventurer.java --seconds 120",
        "  ./muster bots --game arena --rate 20 --profile spike --report report.html",
        "  ./muster bots --profile social --report social.html     guilds, parties, chat and scores",
        "  ./muster bots --from-capture data/session-1,data/session-2 --speed 2",
        "  ./muster bots --nodes play.example.com:7000 --tls     session nodes of any cluster",
        "  ./muster bots --nodes wss://play.example.com/           a server, from another machine"
    })
public final class BotsCommand implements MusterCommand
{
    private static final int PLAYERS_MAX = 100_000;
    private static final String CERTIFICATE = NodeAlerts.FACT_KEY + "certificate";
    private static final int FINISH_S = 30;
    private static final int SCRIPT_FINISH_S = 120;
    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Option(
        names = "--players",
        paramLabel = "N",
        defaultValue = "100",
        description = "number of simulated players")
    @OptionRange(min = 1, max = PLAYERS_MAX)
    private int players;

    @Mixin
    private LoadOptions load;

    @Option(
        names = "--script",
        paramLabel = "FILE",
        description = "the Java source of a BotScript, which each player follows")
    private Path script;

    @Option(
        names = "--game",
        paramLabel = "GAME",
        description = "a game to play; may be repeated (default: all games of the cluster)")
    private List<String> games = List.of();

    @Option(
        names = "--games",
        paramLabel = "JAR",
        split = ",",
        description = "play the games in these jars, which the cluster must run")
    private List<Path> jars = List.of();

    @Option(
        names = "--input",
        paramLabel = "TEXT",
        description = "an input for games of your own, whose rules the players do not know; may be repeated" +
            " (default: numbers from 0 to 99)")
    private List<String> inputs = List.of();

    @Option(
        names = "--nodes",
        paramLabel = "HOST:PORT",
        split = ",",
        description = "session nodes to connect to (default: those of the cluster)")
    private List<String> nodes;

    @Mixin
    private TlsOptions tls;

    @Option(names = "--match", description = "get seats by tickets, in the queues that are named like the games")
    private boolean isMatched;

    @Option(names = "--accounts", description = "log in to new guest accounts, which stay, and check their coins")
    private boolean hasAccounts;

    @Mixin
    private JsonFileOption json;

    @Mixin
    private ReportOption report;

    @Override
    public Integer call()
    {
        report.check(json);
        jars = JarList.rejoined(jars);
        if (script != null)
        {
            load.rejectBesideScript();
        }
        final List<String> ofJars = jars.stream().flatMap((jar) -> JarGameNames.of(jar).stream()).toList();
        // Games that --game names within the jars are a selection.
        games = !games.isEmpty() && ofJars.containsAll(games) ? games :
            Stream.concat(games.stream(), ofJars.stream()).toList();
        jars.forEach((jar) -> GameJarsOption.warnOfMissingClasses(jar, spec.commandLine().getOut()));
        final PlayerSimulationSettings settings = new PlayerSimulationSettings();
        settings.players = players;
        settings.games = games;
        settings.tls = tls.context();
        load.applyTo(settings);
        OpenFileLimit.ofThisProcess().require(settings.players + settings.channelReaders);
        final LocalCluster cluster = nodes == null ? options.data().map(BackgroundCluster::find).orElse(null) : null;
        settings.games = gamesOf(cluster, settings.games);
        settings.inputs = inputs;
        settings.hasAccounts = hasAccounts || settings.isSocial;
        settings.queues =
            !isMatched && !settings.isSocial ? List.of() : games.isEmpty() ? PlayerSimulation.KNOWN_GAMES : games;
        // Only for these games the players know when one is finished.
        settings.gamesMin = settings.scripts.isEmpty() && script == null &&
            settings.games.stream().anyMatch(PlayerSimulation.KNOWN_GAMES::contains) ? 1 : 0;
        settings.sessionNodes = sessionNodes(cluster);
        settings.finishMaxNs = TimeUnit.SECONDS.toNanos(script == null ? FINISH_S : SCRIPT_FINISH_S);
        settings.seed = System.nanoTime();
        final LocalCluster observed =
            options.data().isPresent() || options.isRemote() ? cluster : options.direct().processes();
        try (BotScriptFile file = script == null ? null : new BotScriptFile(script))
        {
            settings.bots = file == null ? null : file.load(spec.commandLine().getOut());
            return run(settings, observed);
        }
    }

    private int run(final PlayerSimulationSettings settings, final LocalCluster observed)
    {
        final long startMs = System.currentTimeMillis();
        final Verdict verdict = play(settings, observed);
        if (!verdict.isOk() && observed != null)
        {
            printCrash(observed, startMs);
        }
        if (!settings.scripts.isEmpty())
        {
            spec.commandLine().getOut().println(
                "With a capture, finished games, lost or doubled inputs and gaps are not measured, and show as 0.");
        }
        spec.commandLine().getOut().println(verdict.summary(null, ""));
        return verdict.isOk() ? 0 : 1;
    }

    /** Prints the latest crash of a game during the run, since players receive no exception. */
    private void printCrash(final LocalCluster cluster, final long startMs)
    {
        final PrintWriter out = spec.commandLine().getOut();
        try
        {
            new CrashReader(cluster).newest("time-ms>" + startMs, 1).forEach((crash) -> out.println(
                "A game has crashed (./muster crashes lists all): " + CrashesCommand.textOf(crash)));
        }
        catch (final CodedException ex)
        {
            out.println("The list of crashes cannot be read: " + ex.getMessage());
        }
    }

    /** @param cluster on this machine, or null: then its games are unknown. */
    private List<String> gamesOf(final LocalCluster cluster, final List<String> wanted)
    {
        if (cluster == null)
        {
            return wanted.isEmpty() ? PlayerSimulation.KNOWN_GAMES : wanted;
        }
        final List<String> running = cluster.gameTypes();
        if (!running.containsAll(wanted))
        {
            final String option = games.isEmpty() ? "--from-capture" : jars.isEmpty() ? "--game" : "--games";
            throw new ParameterException(spec.commandLine(), option +
                ": the cluster runs " + String.join(", ", running) + ", not " + String.join(", ", wanted));
        }
        return !wanted.isEmpty() ? wanted :
            running.stream().filter((game) -> !PlayerSimulation.UNPLAYED_SAMPLES.contains(game)).toList();
    }

    private List<SessionNode> sessionNodes(final LocalCluster cluster)
    {
        final List<String> endpoints = nodes != null ? nodes : cluster != null ? endpointsOf(cluster) :
            options.cluster().rows("nodes", "kind=session up=yes", null, Integer.MAX_VALUE).stream()
                .map((row) -> Endpoint.of(row.path("playerHost").asText(), row.path("tcpPort").asInt())).toList();
        if (endpoints.isEmpty())
        {
            throw ErrorCode.NOT_UP.exception("no session node is up");
        }
        try
        {
            return endpoints.stream().map(SessionNode::of).toList();
        }
        catch (final IllegalArgumentException ex)
        {
            throw new ParameterException(spec.commandLine(), "--nodes: " + ex.getMessage());
        }
    }

    /** The TCP port of a server is on loopback, which its certificate does not name. So players take its URL. */
    private List<String> endpointsOf(final LocalCluster cluster)
    {
        final ServerEntry server = BackgroundCluster.file(options.data().orElseThrow()).server();
        final List<LocalNode> sessions = cluster.nodes(ProcessKind.SESSION);
        final boolean needsUrl = server != null && sessions.size() == 1 &&
            !server.url().startsWith("wss://" + sessions.get(0).spec().host() + ":") &&
            cluster.status(sessions.get(0)).filter((it) -> it.values().has(CERTIFICATE)).isPresent();
        return needsUrl ? List.of(server.url()) : cluster.playerEndpoints();
    }

    private Verdict play(final PlayerSimulationSettings settings, final LocalCluster observed)
    {
        try (ConcurrentRecorder recorder = new ConcurrentRecorder())
        {
            report.start(recorder, settings, observed);
            final PlayerSimulationResult result = simulate(settings);
            final Verdict verdict = new Verdict(result, List.of());
            verdict.setScript(settings.bots);
            json.write(verdict.json());
            final String facts = (load.describe(settings) + " " + (settings.bots == null ?
                SocialSummary.textOf(result.social()) : ScriptSummary.textOf(settings.bots))).strip();
            report.add(recorder.finish("bots", LoadSource.of(facts, verdict.text(), result)));
            return verdict;
        }
    }

    private PlayerSimulationResult simulate(final PlayerSimulationSettings settings)
    {
        try (PlayerSimulationThread simulation = new PlayerSimulationThread(settings))
        {
            final ProgressLine progress = new ProgressLine(spec.commandLine().getOut());
            simulation.startForPlannedTime();
            while (!simulation.isDone())
            {
                LockSupport.parkNanos(CHECK_INTERVAL_NS);
                progress.update(() -> StatusLine.of(simulation.live()));
            }
            progress.clear();
            return simulation.result();
        }
    }
}
