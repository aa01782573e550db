package io.muster.failover.drill;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.bots.PlayerSimulation;
import io.muster.bots.PlayerSimulationResult;
import io.muster.bots.PlayerSimulationSettings;
import io.muster.bots.phase.FaultPhase;
import io.muster.client.SessionNode;
import io.muster.console.load.PlayerSimulationThread;
import io.muster.console.load.ReportOption;
import io.muster.console.load.run.ConcurrentRecorder;
import io.muster.console.load.run.LoadRun;
import io.muster.console.load.run.LoadSource;
import io.muster.console.report.LedgerCheck;
import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.ErrorLogCheck;
import io.muster.failover.fault.environment.FaultEnvironment;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.environment.ReplicaAgreementCheck;
import io.muster.failover.fault.environment.SystemToolException;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.operations.local.BackgroundCluster;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.ProcessKind;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Injects one fault into one cluster, again and again while players play, and checks the result. */
final class FaultRun
{
    private static final int PLAYERS_PER_REQUEST_LOAD = 4;
    private static final long FINISH_S = 30;
    private static final long END_MS = 90_000;
    private static final long FIRST_GAMES_MS = 60_000;
    private static final long RECOVERY_MS = 2_000;
    private static final int GAMES_BEFORE = 2;
    private static final long COMPARISON_MS = 10_000;
    private static final long USUAL_REQUEST_PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    private final DrillSettings settings;
    private final Fault fault;
    private final DrillProgress progress;
    private final ReportOption report;
    private final ConcurrentRecorder recorder = new ConcurrentRecorder();
    private final ObjectNode details = JsonNodeFactory.instance.objectNode();
    private final List<String> violations = new ArrayList<>();
    private final List<String> missedBounds = new ArrayList<>();
    /** For each injection, the number of disturbances before it. */
    private final List<Integer> starts = new ArrayList<>();
    private PlayerSimulationThread players;
    private LoadRun recorded;
    private DrillResult finished;
    private int disturbances;

    FaultRun(final DrillSettings settings, final Fault fault, final DrillProgress progress, final ReportOption report)
    {
        this.settings = settings;
        this.fault = fault;
        this.progress = progress;
        this.report = report;
    }

    /** Runs the fault. Failures of the cluster are the verdict, not an exception. */
    DrillResult run()
    {
        try (recorder; FaultEnvironment environment = new FaultEnvironment(fault.requirements()))
        {
            return run(environment);
        }
        catch (final SystemToolException ex)
        {
            // A tool can also fail in the clean-up, which must not turn a loss into a skipped fault.
            return finished != null && !finished.isOk() ? finished :
                DrillResult.impossible(fault.name(), ex.getMessage());
        }
    }

    /** Returns the run for a report. It has only the verdict if no player was started. */
    LoadRun recorded(final DrillResult row)
    {
        return recorded != null ? recorded : LoadRun.unmeasured("drill " + fault.name(), row.verdict());
    }

    private DrillResult run(final FaultEnvironment environment)
    {
        final ClusterPlan plan = ClusterPlan.temporary(environment).with(ProcessKind.GAME, "game.samples", "true");
        if (fault.isCompared())
        {
            plan.capturing();
        }
        else
        {
            // Rate limits must not hide the capacity of the master.
            plan.with(ProcessKind.MASTER, "master.createInterval", "0s");
            plan.with(ProcessKind.SESSION, "session.requestRate", "500");
            plan.with(ProcessKind.SESSION, "session.queryRate", "500");
        }
        if (settings.masters() > ProcessKind.MASTER.count())
        {
            plan.withFiveMasters();
        }
        fault.prepare(plan);
        if (settings.hasFronts())
        {
            plan.withFronts();
        }
        environment.prepare(plan);
        settings.overrides().forEach((name, value) -> plan.with(ProcessKind.MASTER, name, value));
        BackgroundCluster.requireMemory(plan);
        try (FaultyCluster cluster = new FaultyCluster(
            plan, fault.servers(), environment, this::notifyPlayers, (phase) -> players.startPhase(phase)))
        {
            progress.begin(fault.name(),
                fault.servers() > 0 ? "starting the server" : "starting " + plan.nodes().size() + " nodes");
            cluster.start();
            fault.setUp(cluster);
            finished = run(cluster);
            recorded = recorder.finish("drill " + fault.name(),
                LoadSource.of("Fault: " + fault.description() + ".", finished.summary(), players.result()));
            return finished;
        }
        catch (final CodedException ex)
        {
            return DrillResult.voided(fault.name(), ex.getMessage());
        }
        finally
        {
            fault.release();
        }
    }

    private DrillResult run(final FaultyCluster cluster)
    {
        final ErrorLogCheck logs = cluster.checkLogs(fault.expectedLogLines());
        final PlayerSimulationSettings playerSettings = playerSettings(cluster);
        players = new PlayerSimulationThread(playerSettings);
        progress.showPlayers(players);
        try
        {
            players.start();
            tryToInject(cluster);
            players.stopPlaying();
            if (!Await.within(END_MS, this::isDone))
            {
                violations.add("the players did not finish in time");
            }
            else if (playerSettings.hasAccounts)
            {
                final LedgerCheck ledger = LedgerCheck.of(cluster.processes(), players.result().coins());
                progress.print(ledger.summary().strip());
                violations.addAll(ledger.failures());
            }
            violations.addAll(cluster.violations());
            new ReplicaAgreementCheck(cluster, fault.mayDiverge()).violation().ifPresent(violations::add);
            logs.violation().ifPresent(violations::add);
        }
        catch (final IneffectiveFaultException ex)
        {
            violations.add("void: " + ex.getMessage());
        }
        catch (final CodedException | SystemToolException | IllegalStateException ex)
        {
            violations.add(ex.getMessage());
        }
        finally
        {
            players.close();
        }
        if (!violations.isEmpty() || !players.result().passed())
        {
            progress.print("the logs of the nodes for " + fault.name() + " are in " + cluster.keepFiles());
        }
        missedBounds.addAll(cluster.missedBounds());
        return row(players.result());
    }

    /** The players also finish after a failure, since a balance that they have not read would count as lost. */
    private void tryToInject(final FaultyCluster cluster)
    {
        try
        {
            injectRepeatedly(cluster);
        }
        catch (final IneffectiveFaultException | CodedException | IllegalStateException ex)
        {
            violations.add((ex instanceof IneffectiveFaultException ? "void: " : "") + ex.getMessage());
        }
    }

    /** Starts only once players play, since otherwise they could not notice the fault. */
    private void injectRepeatedly(final FaultyCluster cluster)
    {
        IneffectiveFaultException.unless(
            Await.within(FIRST_GAMES_MS, () -> isDone() || players.live().gamesFinished() >= GAMES_BEFORE),
            "the players did not start to play");
        if (fault.isCompared())
        {
            players.startPhase(FaultPhase.BEFORE);
            Await.within(COMPARISON_MS, this::isDone);
        }
        fault.begin(cluster, recorder);
        final long untilNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(settings.seconds());
        final int injectionsMin = Math.max(settings.injections(), fault.injectionsMin());
        do
        {
            inject(cluster);
            cluster.awaitAllHealthy();
            awaitPlayers();
            compareAfterwards();
        }
        while (starts.size() < fault.injectionsMax() &&
            (starts.size() < injectionsMin || System.nanoTime() - untilNs < 0));
        progress.check(() -> fault.end(cluster, details));
    }

    private void awaitPlayers()
    {
        final long finished = players.live().gamesFinished();
        Await.within(RECOVERY_MS, this::isDone);
        if (fault.awaitsPlayers() && !Await.within(FIRST_GAMES_MS, () -> isDone() ||
            players.live().playersAttached() == settings.players() && players.live().gamesFinished() > finished))
        {
            throw new IllegalStateException("not all players play again after injection " + starts.size());
        }
    }

    /** Measures the inputs after a fault that players may notice. The others are measured while it lasts. */
    private void compareAfterwards()
    {
        if (fault.isCompared() && !fault.isUnnoticeable())
        {
            players.startPhase(FaultPhase.DURING);
            Await.within(COMPARISON_MS, this::isDone);
            players.startPhase(FaultPhase.UNDEFINED);
        }
    }

    private void inject(final FaultyCluster cluster)
    {
        starts.add(disturbances);
        final StableNodesCheck nodes = new StableNodesCheck(cluster);
        recorder.mark(fault.name() + ", injection " + starts.size());
        players.startPhase(fault.isUnnoticeable() ? FaultPhase.DURING : FaultPhase.UNDEFINED);
        if (fault.isUnnoticeable())
        {
            notifyPlayers(); // Otherwise only a change of the cluster starts the measurement of a control gap.
        }
        try
        {
            progress.inject(starts.size(), () -> fault.inject(cluster));
        }
        finally
        {
            players.startPhase(FaultPhase.UNDEFINED);
            if (!fault.mayStopNodes())
            {
                violations.addAll(nodes.violations());
            }
        }
    }

    private boolean isDone()
    {
        progress.show();
        return players.isDone();
    }

    private synchronized void notifyPlayers()
    {
        if (players != null)
        {
            disturbances++;
            players.recordKill();
        }
    }

    private PlayerSimulationSettings playerSettings(final FaultyCluster cluster)
    {
        final PlayerSimulationSettings playerSettings = new PlayerSimulationSettings();
        playerSettings.sessionNodes =
            fault.playerEndpoints(cluster.processes().playerEndpoints()).stream().map(SessionNode::of).toList();
        playerSettings.players = settings.players();
        playerSettings.queues = cluster.processes().nodes(ProcessKind.MATCH).isEmpty() ? List.of() :
            PlayerSimulation.KNOWN_GAMES;
        playerSettings.requestLoadPlayers = settings.players() / PLAYERS_PER_REQUEST_LOAD;
        if (fault.isCompared())
        {
            playerSettings.requestPauseNs = USUAL_REQUEST_PAUSE_NS;
        }
        if (fault.endsUsers())
        {
            playerSettings.graceNs = 0;
        }
        playerSettings.finishMaxNs = TimeUnit.SECONDS.toNanos(FINISH_S);
        playerSettings.gapsSpanReconnects =
            cluster.processes().nodes().stream().anyMatch((it) -> it.spec().isOfFront());
        playerSettings.seed = System.nanoTime();
        fault.preparePlayers(playerSettings);
        report.start(recorder, playerSettings, cluster.processes());
        return playerSettings;
    }

    private DrillResult row(final PlayerSimulationResult result)
    {
        if (!result.passed())
        {
            violations.add(result.verdict());
        }
        if (fault.keepsGames() && !fault.endsUsers() && result.gamesLost() > 0)
        {
            violations.add(result.gamesLost() + " games were lost with their node");
        }
        final Slowdown slowdown = fault.isCompared() ? new Slowdown(
            players.inputLatency(FaultPhase.BEFORE), players.inputLatency(FaultPhase.DURING)) : Slowdown.NOT_MEASURED;
        if (fault.isCompared())
        {
            slowdown.violation().ifPresent(missedBounds::add);
        }
        if (fault.inputWaitMsMax() != 0)
        {
            checkInputWait();
        }
        if (result.social() != null && result.social().chatTimedOut > 0)
        {
            missedBounds.add(result.social().chatTimedOut + " chat messages timed out");
        }
        final long[] gaps = gapsOfInjections(players.controlGapsMs());
        final long[] playGaps = gapsOfInjections(players.playGapsMs());
        return new DrillResult(
            fault.name(),
            gaps.length,
            gaps.length == 0 ? 0 : gaps[gaps.length / 2],
            gaps.length == 0 ? 0 : gaps[gaps.length - 1],
            playGaps.length == 0 ? 0 : playGaps[playGaps.length / 2],
            result.playGapMs(),
            result.gamesLost(),
            result.commandsAcknowledged(),
            result.lost(),
            result.duplicated(),
            slowdown,
            details,
            verdictOf(missedBounds),
            verdictOf(violations));
    }

    private static String verdictOf(final List<String> sentences)
    {
        return sentences.isEmpty() ? PlayerSimulationResult.OK : String.join("; ", sentences);
    }

    private void checkInputWait()
    {
        final long waitMs = TimeUnit.NANOSECONDS.toMillis(players.longestStallNs());
        final long inputs = players.inputLatency(FaultPhase.DURING).inputs();
        details.put("inputWaitMaxMs", waitMs);
        progress.print("the longest wait among " + inputs + " inputs was " + waitMs + " ms");
        if (inputs == 0)
        {
            violations.add("void: no input was measured");
        }
        else if (waitMs > fault.inputWaitMsMax())
        {
            missedBounds.add("an input waited for " + waitMs + " ms, more than " + fault.inputWaitMsMax());
        }
    }

    /**
     * Sorted. A fault may disturb the players several times, such as a partition and its end: the longest gap counts.
     */
    private long[] gapsOfInjections(final long[] all)
    {
        final int injections = progress.injections();
        final long[] gaps = new long[injections];
        for (int i = 0; i < injections; i++)
        {
            final int from = Math.min(starts.get(i), all.length);
            final int to = i + 1 < starts.size() ? Math.min(starts.get(i + 1), all.length) : all.length;
            gaps[i] = Arrays.stream(all, from, to).max().orElse(0);
        }
        Arrays.sort(gaps);
        return gaps;
    }
}
