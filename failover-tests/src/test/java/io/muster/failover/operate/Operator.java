package io.muster.failover.operate;

import io.muster.bots.PlayerSimulationSettings;
import io.muster.client.SessionNode;
import io.muster.console.Muster;
import io.muster.console.load.PlayerSimulationThread;
import io.muster.console.local.LocalAdminApi;
import io.muster.failover.MusterProcess;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.AdminClient;
import io.muster.operations.host.ClusterFile;
import io.muster.operations.host.ClusterFile.ProcessEntry;
import io.muster.operations.local.BackgroundCluster;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.PortBlock;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationClient;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.muster.failover.operate.Operator.COMMAND_S;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Runs commands on a cluster of {@code up}. Most run in this process, since a JVM takes longer to start than they take.
 *
 * @param folder in which it was started, and against which relative paths are resolved.
 */
public record Operator(Path folder)
{
    public static final int COMMAND_S = 240;

    /** Options of the commands that stop nodes, so that they do not wait for games to end. */
    static final String QUICKLY = " --settle 0s --grace 3s --yes";

    /** With these settings, a pause of a busy machine starts no election and declares no node or player lost. */
    static final List<String> PATIENT = List.of(
        "master.leaderTimeout=3s", "master.canvassTimeout=6s", "master.diskStall=30s", "master.lease=30s",
        "master.sessionTimeout=30s", "master.startTimeout=30s", "link.newLeaderTimeout=10s", "queries.timeout=10s",
        "session.heartbeat=10s");
    private static final Pattern NOTICE = Pattern.compile(
        "(?m)^( *\\d+ s  |\\S+ op-\\d+ waits: |Restarted during |No reply since |(up|down)loading ).*\\R");
    /** The names of simulated players follow from their seed, so each group of them needs another seed. */
    private static final AtomicLong SEEDS = new AtomicLong(Long.getLong("seed", 1));
    private static final int PLAYERS = 20;
    /** Commands that get a process of their own. */
    private static final Pattern AS_PROCESS =
        Pattern.compile("(up|down|bots|roll|leave|backup|restore|match rerun)\\b.*");

    /** Starts the cluster with {@link #PATIENT} timeouts. Returns the output. */
    String up(final PortBlock ports)
    {
        return up(ports, PATIENT);
    }

    /** Starts the cluster with settings of the form NAME=VALUE. Returns the output. */
    public String up(final PortBlock ports, final List<String> settings)
    {
        return run(upCommand(ports, settings));
    }

    /** Starts the cluster with settings, and with the games of jars in its folder. Returns the output. */
    public String up(final PortBlock ports, final List<String> settings, final Path... games)
    {
        return run(upCommand(ports, settings) +
            Stream.of(games).map((jar) -> " --games " + folder.relativize(jar)).collect(Collectors.joining()));
    }

    static String upCommand(final PortBlock ports, final List<String> settings)
    {
        return "up --first-port " + ports.port(0) + " --set " + String.join(" --set ", settings);
    }

    /** Stops whatever runs of the cluster. No process may outlast the command. */
    public void downIfUp()
    {
        final List<ProcessEntry> processes = ClusterFile.read(data()).map(ClusterFile::nodes).orElse(List.of());
        if (start("down").awaitEnd(COMMAND_S).exitStatus() == 0)
        {
            assertEquals(List.of(), processes.stream().filter((it) -> it.process().isPresent()).toList());
        }
    }

    /** Waits until a master leads, and every node runs and accepts work. */
    public void awaitReady()
    {
        final LocalCluster cluster = cluster();
        cluster.nodes().forEach((node) ->
            Await.until(COMMAND_S, () -> node + " is ready", () -> cluster.probe(node, "/readyz")));
        cluster.awaitLeader();
    }

    /** Returns a client of the admin API, as soon as the API replies. */
    public AdminClient awaitApi()
    {
        final AdminClient api = new AdminClient(LocalAdminApi.url(data()), LocalAdminApi.tokenFile(data()), null);
        Await.until(COMMAND_S, () -> "a reply of the admin API", () ->
        {
            try
            {
                return api.get("/v1/cluster").path("leader").isTextual();
            }
            catch (final CodedException ex)
            {
                return false;
            }
        });
        return api;
    }

    Path data()
    {
        return folder.resolve("data");
    }

    public LocalCluster cluster()
    {
        return BackgroundCluster.find(data());
    }

    /** Returns a master that does not lead. */
    public LocalNode follower()
    {
        final LocalNode leader = cluster().awaitLeader();
        return cluster().nodes(ProcessKind.MASTER).stream()
            .filter((master) -> !master.name().equals(leader.name())).findFirst().orElseThrow();
    }

    /** Returns the ids of the running processes by the names of their nodes. */
    Map<String, Long> processes()
    {
        final Map<String, Long> processes = new TreeMap<>();
        cluster().nodes().stream().filter(LocalNode::isAlive)
            .forEach((node) -> processes.put(node.name(), node.process().orElseThrow().pid()));
        return processes;
    }

    /** Returns how often the host agent has restarted a process that had stopped by itself. */
    public int restarts(final String name)
    {
        return BackgroundCluster.file(data()).node(name).restarts();
    }

    Operation lastRoll()
    {
        return new OperationClient(cluster()).find("kind=roll", 1).get(0);
    }

    /** Runs a command that promotes a follower, as soon as that is possible. Returns its output. */
    String promote(final LocalNode target, final String command)
    {
        awaitReady();
        run("promote " + target + " --dry-run --wait 2m");
        return run(command);
    }

    /** Runs a command that must succeed, and returns its output. @param command words, separated by spaces. */
    public String run(final String command)
    {
        return expect(0, command).out();
    }

    /** Runs a command that must succeed with the {@code muster} of another build. Returns the output. */
    String runWith(final Path muster, final String command)
    {
        final List<String> words = Stream.concat(Stream.of(muster.toString()), Stream.of(command.split(" "))).toList();
        final MusterProcess run = MusterProcess.start(folder, words).awaitEnd(COMMAND_S);
        return require(0, command, new CommandOutput(run.exitStatus(), run.out(), run.err())).out();
    }

    /** Runs a command that must fail with an error that begins with a text. Returns the error. */
    String expectError(final int exitStatus, final String beginning, final String command)
    {
        final CommandOutput output = expect(exitStatus, command);
        assertTrue(output.error().startsWith("muster: " + beginning), output::toString);
        return output.error();
    }

    /** Runs a command as on another machine. */
    public String runRemote(final String command)
    {
        return run(remote(command));
    }

    /** Adds the options of the admin API to a command. */
    public String remote(final String command)
    {
        return command + " --server " + LocalAdminApi.url(data()) +
            " --token-file " + folder.relativize(LocalAdminApi.tokenFile(data()));
    }

    public MusterProcess start(final String command)
    {
        return MusterProcess.start(folder, command.split(" "));
    }

    public record CommandOutput(int exitStatus, String out, String err)
    {
        public boolean hasError(final ErrorCode error)
        {
            return error().startsWith("muster: " + error.code());
        }

        /** Returns standard error without the lines about long waits and restarts, which precede an error. */
        String error()
        {
            return NOTICE.matcher(err).replaceAll("");
        }
    }

    private CommandOutput expect(final int exitStatus, final String command)
    {
        return require(exitStatus, command, execute(command));
    }

    private static CommandOutput require(final int exitStatus, final String command, final CommandOutput output)
    {
        assertEquals(exitStatus, output.exitStatus(), () -> command + ": " + output);
        return output;
    }

    /** Runs a command that may fail. */
    public CommandOutput execute(final String command)
    {
        if (AS_PROCESS.matcher(command).matches())
        {
            return runProcess(command);
        }
        final CompletableFuture<CommandOutput> output = CompletableFuture.supplyAsync(() -> runHere(command), (task) ->
        {
            final Thread thread = new Thread(task, command);
            thread.setDaemon(true);
            thread.start();
        });
        Await.until(COMMAND_S, () -> "the end of " + command, output::isDone);
        return output.join();
    }

    private CommandOutput runProcess(final String command)
    {
        final MusterProcess run = start(command).awaitEnd(COMMAND_S);
        return new CommandOutput(run.exitStatus(), run.out(), run.err());
    }

    private CommandOutput runHere(final String command)
    {
        final String[] words = command.split(" ");
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final int exitStatus = Muster.commandLine(true, words).registerConverter(Path.class, folder::resolve)
            .setOut(new PrintWriter(out)).setErr(new PrintWriter(err)).execute(words);
        return new CommandOutput(exitStatus, out.toString(), err.toString());
    }

    /** Carries out steps while simulated players play. They must lose nothing, and receive nothing twice. */
    public void whilePlayersPlay(final Runnable steps)
    {
        whilePlayersPlay(PLAYERS, List.of(), steps);
    }

    /** @param queues of the games that the players enter by tickets. */
    public void whilePlayersPlay(final int count, final List<String> queues, final Runnable steps)
    {
        final PlayerSimulationSettings settings = new PlayerSimulationSettings();
        settings.sessionNodes = cluster().playerEndpoints().stream().map(SessionNode::of).toList();
        settings.players = count;
        settings.queues = queues;
        settings.thinkMinNs = TimeUnit.MILLISECONDS.toNanos(20);
        settings.thinkMaxNs = TimeUnit.MILLISECONDS.toNanos(100);
        settings.seed = SEEDS.getAndIncrement();
        settings.finishMaxNs = TimeUnit.SECONDS.toNanos(2);
        try (PlayerSimulationThread players = new PlayerSimulationThread(settings))
        {
            players.start();
            awaitAFinishedGame(players);
            steps.run();
            awaitAFinishedGame(players);
            players.stopPlaying();
            Await.until(COMMAND_S, () -> "the players' end: " + players.live(), players::isDone);
            assertTrue(players.result().passed(), () -> "seed " + settings.seed + ": " + players.result().verdict());
        }
    }

    private static void awaitAFinishedGame(final PlayerSimulationThread players)
    {
        final long before = players.live().gamesFinished();
        Await.until(COMMAND_S, () -> "a finished game: " + players.live(),
            () -> players.isDone() || players.live().gamesFinished() > before);
    }
}
