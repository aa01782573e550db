package io.muster.console.demo;

import io.muster.bots.PlayerSimulation;
import io.muster.bots.PlayerSimulationResult;
import io.muster.bots.PlayerSimulationSettings;
import io.muster.client.SessionNode;
import io.muster.console.command.JsonFileOption;
import io.muster.console.load.PlayerSimulationThread;
import io.muster.console.load.ReportOption;
import io.muster.console.load.run.ConcurrentRecorder;
import io.muster.console.load.run.LoadSource;
import io.muster.console.report.LeaderTracker;
import io.muster.console.report.LedgerCheck;
import io.muster.console.report.StatusLine;
import io.muster.console.report.Verdict;
import io.muster.operations.host.ClusterFile;
import io.muster.operations.local.BackgroundCluster;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.progress.ProgressLine;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * The demo: starts a cluster, kills and restarts a world node, a game node and the leader, and reports what simulated
 * players observed. The main thread runs the schedule and prints; {@link PlayerSimulationThread} runs the players.
 */
final class Demo
{
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int RESTART_AFTER_S = 5;
    /** A starting JVM takes a whole core, so by default the other nodes return after the last failover. */
    private static final int NODE_RESTART_AFTER_S = 27;
    /** A restarted node gets as much time as at the start of the cluster. */
    private static final int SETTLE_S = 120;
    private static final int FINISH_S = 30;

    private final PrintWriter out;
    private final ReportOption report;
    private final ConcurrentRecorder recorder = new ConcurrentRecorder();
    private final DemoSettings settings;
    private final int players;
    private final int seconds;
    private final int killAt;
    private final int promoteAt;
    private final String games;

    private LocalCluster cluster;
    private LeaderTracker tracker;
    private PlayerSimulationThread simulation;
    private boolean isSupervised;
    private LocalNode killed;
    private boolean isRestarted;
    private DemoNodeKill worldKill;
    private DemoNodeKill gameKill;
    /** The indexes of two kills in the players' arrays of gaps, or -1. */
    private int leaderKillIndex = -1;
    private int gameKillIndex = -1;
    private DemoPromotion promotion;
    private long startNs;
    private ProgressLine progress;

    Demo(final PrintWriter out, final DemoSettings settings, final ReportOption report)
    {
        this.out = out;
        this.report = report;
        this.settings = settings;
        players = settings.players();
        seconds = settings.seconds();
        killAt = settings.killAt();
        promoteAt = settings.promoteAt();
        games = settings.games();
    }

    /** Runs the demo. Returns true if the verdict is ok. */
    boolean run(final JsonFileOption json)
    {
        final ClusterPlan plan = ClusterPlan.temporary().withAllKinds().games(games);
        try (LocalCluster local = new LocalCluster(plan, true); recorder)
        {
            BackgroundCluster.requireMemory(plan);
            print("Starting " + ClusterPlan.describeAllKinds() + ", as " + plan.nodes().size() + " processes ...");
            cluster = local;
            final long clusterStartNs = System.nanoTime();
            cluster.start();
            print("Ready after " + tenths(System.nanoTime() - clusterStartNs) + " s. " + players + " players play for" +
                " " + seconds + " s" +
                (settings.killWorldAt() == 0 ? "" : "; a world node is killed at second " + settings.killWorldAt()) +
                (killAt == 0 ? "" : "; the leader is killed at second " + killAt) +
                (promoteAt == 0 ? "" : "; a follower is promoted at second " + promoteAt) +
                (settings.killGameAt() == 0 ? "" : "; a game node is killed at second " + settings.killGameAt()) + ".");
            play();
            return conclude(json);
        }
    }

    /** Runs the demo with the web console. Then new players play until this process is stopped. */
    boolean runWithConsole(final JsonFileOption json)
    {
        final ClusterPlan plan = ClusterPlan.temporary();
        print("Starting a cluster and its web console, with --data " + plan.data() + " ...");
        cluster = DemoConsole.start(plan, games);
        isSupervised = true;
        print("Open " + DemoConsole.url(plan));
        final boolean isOk;
        try (recorder)
        {
            play();
            isOk = conclude(json);
        }
        try (PlayerSimulationThread next = new PlayerSimulationThread(playerSettings()))
        {
            next.start();
            print("Players continue until you press Ctrl-C. The web console: " + DemoConsole.url(plan));
            while (ClusterFile.read(plan.data()).isPresent())
            {
                LockSupport.parkNanos(SECOND_NS);
            }
        }
        return isOk;
    }

    private void play()
    {
        print("Read API for web sites: " + cluster.nodes(ProcessKind.WORLD).stream()
            .map((node) -> node.spec().readApiUrl()).collect(Collectors.joining(" and ")));
        // The first world node is the one that is killed.
        print("The leaderboard, while the demo runs: curl '" +
            cluster.nodes(ProcessKind.WORLD).get(1).spec().readApiUrl() + "/v1/leaderboards/arena/entries?limit=5'");
        tracker = new LeaderTracker(cluster, cluster.awaitLeader());
        worldKill = killOf(ProcessKind.WORLD, settings.killWorldAt());
        gameKill = killOf(ProcessKind.GAME, settings.killGameAt());
        final PlayerSimulationSettings playerSettings = playerSettings();
        report.start(recorder, playerSettings, cluster);
        simulation = new PlayerSimulationThread(playerSettings);
        progress = new ProgressLine(out);
        startNs = System.nanoTime();
        simulation.start();
        while (!isOver() && elapsedS() < seconds + FINISH_S + SETTLE_S)
        {
            runSchedule(elapsedS());
            LockSupport.parkNanos(STEP_NS);
            tracker.poll();
            show();
        }
        progress.clear();
    }

    private DemoNodeKill killOf(final ProcessKind kind, final int second)
    {
        final int restartAt = Math.min(second + NODE_RESTART_AFTER_S, seconds);
        return new DemoNodeKill(cluster, kind, second, restartAt, isSupervised, (event) ->
        {
            recorder.mark(event);
            progress.printLine(status() + "   <- " + event);
        });
    }

    /** Performs the actions that are due at this second. */
    private void runSchedule(final int elapsedS)
    {
        worldKill.poll(elapsedS);
        if (gameKill.poll(elapsedS))
        {
            gameKillIndex = simulation.recordKill();
        }
        if (killAt > 0 && killed == null && elapsedS >= killAt)
        {
            killLeader();
        }
        if (killed != null && !isRestarted && (isSupervised ? killed.isAlive() : elapsedS >= killAt + RESTART_AFTER_S))
        {
            isRestarted = true;
            recorder.mark(killed + " is restarted");
            if (!isSupervised)
            {
                cluster.restart(killed);
            }
            tracker.onRestarted(killed);
        }
        if (isPromotionPending() && elapsedS >= promoteAt && isWhole())
        {
            promotion = DemoPromotion.begin(cluster, simulation);
            tracker.onPromoted(promotion.target());
        }
        // On a slow machine the steps are late, and the players must still play then.
        if (elapsedS >= seconds && !gameKill.isPending() && (!isPromotionPending() || elapsedS >= seconds + SETTLE_S))
        {
            simulation.stopPlaying();
        }
    }

    private boolean isPromotionPending()
    {
        return promoteAt > 0 && promotion == null;
    }

    private boolean isOver()
    {
        return simulation.isDone() && isWhole() && worldKill.isBack() && gameKill.isBack();
    }

    /** True if there is a leader, and no killed master is missing. */
    private boolean isWhole()
    {
        return tracker.isSettled() && (killed == null || isRestarted);
    }

    private void killLeader()
    {
        killed = cluster.awaitLeader();
        recorder.mark(killed + ", the leader, is killed");
        cluster.kill(killed);
        leaderKillIndex = simulation.recordKill();
        tracker.onKilled(killed);
    }

    /** Prints the status line. One with an update is not overwritten. */
    private void show()
    {
        final String updates = tracker.takeUpdates();
        if (!updates.isEmpty())
        {
            progress.printLine(status() + "   <- " + updates);
        }
        progress.update(this::status);
    }

    private String status()
    {
        return StatusLine.of(simulation.live()) + "  leader " + tracker.leaderText();
    }

    private PlayerSimulationSettings playerSettings()
    {
        final PlayerSimulationSettings settings = new PlayerSimulationSettings();
        settings.sessionNodes = cluster.playerEndpoints().stream().map(SessionNode::of).toList();
        settings.players = players;
        settings.hasAccounts = true;
        if (games.isEmpty())
        {
            settings.isSocial = true;
            settings.queues = PlayerSimulation.KNOWN_GAMES;
            // Three in ten players play Connect Four.
            settings.games = new ArrayList<>(List.of("connect-four", "arena", "arena", "connect-four", "arena",
                "arena", "connect-four", "arena", "arena", "arena"));
        }
        else
        {
            // The samples and their queues are off beside own games, whose ends the players do not recognize.
            settings.games = new ArrayList<>();
            settings.gamesMin = 0;
        }
        cluster.gameTypes().stream().filter((name) -> !settings.queues.contains(name))
            .filter((name) -> !games.isEmpty() || !PlayerSimulation.UNPLAYED_SAMPLES.contains(name))
            .forEach(settings.games::add);
        settings.finishMaxNs = TimeUnit.SECONDS.toNanos(FINISH_S);
        settings.seed = System.nanoTime();
        return settings;
    }

    /** Prints the verdict: the players' own, and failures that they cannot observe. */
    private boolean conclude(final JsonFileOption json)
    {
        final List<String> failures = new ArrayList<>();
        tracker.exitedNodes().forEach((node) -> failures.add(node + " ended unexpectedly"));
        if (!tracker.isSettled())
        {
            failures.add("the killed master did not rejoin as a follower");
        }
        if (!worldKill.isBack() || !gameKill.isBack())
        {
            failures.add("the killed " + (worldKill.isBack() ? "game" : "world") + " node did not return");
        }
        if (!simulation.isDone())
        {
            failures.add("the players did not finish in time");
        }
        simulation.close();
        if (isPromotionPending())
        {
            failures.add("no master was promoted");
        }
        if (promotion != null)
        {
            promotion.failure().ifPresent(failures::add);
        }
        final PlayerSimulationResult result = simulation.result();
        final LedgerCheck ledger = LedgerCheck.of(cluster, result.coins());
        failures.addAll(ledger.failures());
        if (result.gamesLost() > 0)
        {
            failures.add(result.gamesLost() + " games were lost with their node");
        }
        final long gameKillGapMs = gameKillIndex < 0 ? 0 : simulation.playGapsMs()[gameKillIndex];
        final Verdict verdict = new Verdict(result, failures);
        if (leaderKillIndex >= 0)
        {
            verdict.setControlGapMs(simulation.controlGapsMs()[leaderKillIndex]);
        }
        json.write(verdict.json().put("gameKillGapMs", gameKillGapMs));
        report.add(recorder.finish("demo", LoadSource.of("Matched players on one machine.", verdict.text(), result)));
        final String takeover = gameKillIndex < 0 ? "" : String.format(Locale.ROOT,
            "Longest gap in an arena after a game node was killed: %,d ms. Games lost: %d.%n",
            gameKillGapMs, result.gamesLost());
        print(verdict.summary(killed, takeover + (promotion == null ? "" : promotion.summary()) + ledger.summary()));
        if (!verdict.isOk())
        {
            print("The logs of the nodes are in " + cluster.keepFiles() + ".");
        }
        return verdict.isOk();
    }

    private int elapsedS()
    {
        return (int)((System.nanoTime() - startNs) / SECOND_NS);
    }

    private static String tenths(final long ns)
    {
        final long tenths = TimeUnit.NANOSECONDS.toMillis(ns) / 100;
        return tenths / 10 + "." + tenths % 10;
    }

    private void print(final String line)
    {
        out.println(line);
        out.flush();
    }
}
