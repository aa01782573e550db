package io.muster.failover.fault.overload;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.bots.PlayerSimulationSettings;
import io.muster.bots.phase.FaultPhase;
import io.muster.client.SessionNode;
import io.muster.console.load.PlayerSimulationThread;
import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Adds crowds of players to a server until they are twice as many as it has ever seated. */
public final class CrowdedServer implements Fault
{
    private static final int CROWD = 200;
    private static final int CROWDS_MAX = 24;
    /** Steps in a row in which the server has seated at most half of the players. */
    private static final int FULL_STEPS = 4;
    private static final int PEAK_STEPS = 8;
    private static final long STEP_MS = 4_000;
    private static final long USUAL_MS = 15_000;
    private static final long RECOVERY_MS = 10_000;
    private static final String WAITS = "seat_waits_total";

    private final List<PlayerSimulationThread> crowds = new ArrayList<>();
    private final ObjectNode figures = JsonNodeFactory.instance.objectNode();

    private long seatedMax;

    @Override
    public String name()
    {
        return "overload";
    }

    @Override
    public String description()
    {
        return "twice as many players as a server can carry ask for seats";
    }

    @Override
    public boolean isOfServer()
    {
        return true;
    }

    @Override
    public boolean mayStopNodes()
    {
        return false;
    }

    @Override
    public int injectionsMax()
    {
        return 1;
    }

    @Override
    public List<String> expectedLogLines()
    {
        return List.of("muster: slow \\w+ of owner .*");
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        plan.with(ProcessKind.SESSION, "session.addressConnectionsMax", "10000");
    }

    @Override
    public void preparePlayers(final PlayerSimulationSettings players)
    {
        players.requestLoadPlayers = 0;
        players.queues = List.of();
        players.games = List.of("arena");
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final LocalNode session = cluster.sessions().get(0);
        final long term = cluster.counter(cluster.awaitLeader(), NodeStatus.TERM);
        final PlayerSimulationThread observers = addCrowd(cluster, CROWD / 2);
        measureUsual(observers);
        final LocalNode game = cluster.processes().nodes(ProcessKind.GAME).get(0);
        offerTwice(cluster, game, FULL_STEPS);
        observers.startPhase(FaultPhase.DURING);
        offerTwice(cluster, game, PEAK_STEPS);
        observers.startPhase(FaultPhase.UNDEFINED);
        final long seated = cluster.counter(game, "seats_taken");
        final long offered = cluster.counter(session, "users");
        end(cluster, crowds.subList(1, crowds.size()));
        Await.delay(RECOVERY_MS);
        final long waits = cluster.counter(session, WAITS);
        final PlayerSimulationThread later = addCrowd(cluster, CROWD / 2);
        end(cluster, List.of(observers));
        measureUsual(later);
        end(cluster, List.of(later));

        final double usualMs = p99Ms(observers, FaultPhase.BEFORE);
        figures.put("playersOffered", offered).put("playersSeatedMax", seatedMax).put("playersSeated", seated)
            .put("usualP99Ms", usualMs)
            .put("overloadP99Ms", p99Ms(observers, FaultPhase.DURING))
            .put("afterwardsP99Ms", p99Ms(later, FaultPhase.BEFORE));
        for (final String phase : List.of("overload", "afterwards"))
        {
            final double p99Ms = figures.get(phase + "P99Ms").asDouble();
            if (p99Ms > 2 * usualMs)
            {
                cluster.addMissedBound(String.format(Locale.ROOT,
                    "the slowest hundredth of inputs took %.0f ms instead of %.0f ms (%s)", p99Ms, usualMs, phase));
            }
        }
        if (cluster.counter(session, WAITS) != waits)
        {
            cluster.addMissedBound("newcomers still wait after the overload");
        }
        require(cluster, cluster.counter(cluster.awaitLeader(), NodeStatus.TERM) == term, "the leader was lost");
        return String.format(Locale.ROOT, "%,d of %,d players had seats; p99 of inputs: %.0f ms, then %.0f ms, and " +
            "%.0f ms afterwards", seated, offered, usualMs, figures.get("overloadP99Ms").asDouble(),
            figures.get("afterwardsP99Ms").asDouble());
    }

    /** Adds crowds while the limit of seats rises, and returns after so many steps in a row without a new crowd. */
    private void offerTwice(final FaultyCluster cluster, final LocalNode game, final int steps)
    {
        for (int fullSteps = 0; fullSteps < steps; )
        {
            Await.delay(STEP_MS);
            seatedMax = Math.max(seatedMax, cluster.counter(game, "seats_taken"));
            final long missing = 2 * seatedMax - cluster.counter(cluster.sessions().get(0), "users");
            fullSteps = missing > 0 ? 0 : fullSteps + 1;
            if (missing > 0)
            {
                addCrowd(cluster, (int)Math.max(CROWD, Math.min(missing, 2 * CROWD)));
            }
            IneffectiveFaultException.unless(crowds.size() < CROWDS_MAX, "the server carries all crowds");
        }
    }

    private PlayerSimulationThread addCrowd(final FaultyCluster cluster, final int count)
    {
        final PlayerSimulationSettings settings = new PlayerSimulationSettings();
        settings.sessionNodes = cluster.processes().playerEndpoints().stream().map(SessionNode::of).toList();
        settings.players = count;
        settings.games = List.of("arena");
        settings.gamesMin = 0;
        // Only observers use datagrams, whose encryption by all bots would take a core from the server.
        settings.datagrams = count < CROWD;
        settings.finishMaxNs = 0;
        settings.seed = crowds.size() + 1;
        final PlayerSimulationThread crowd = new PlayerSimulationThread(settings);
        crowds.add(crowd);
        crowd.start();
        return crowd;
    }

    /** The first seconds of a crowd are those of its logins. */
    private static void measureUsual(final PlayerSimulationThread crowd)
    {
        Await.delay(STEP_MS);
        crowd.startPhase(FaultPhase.BEFORE);
        Await.delay(USUAL_MS);
        crowd.startPhase(FaultPhase.UNDEFINED);
    }

    private static void end(final FaultyCluster cluster, final List<PlayerSimulationThread> leaving)
    {
        leaving.forEach(PlayerSimulationThread::stopPlaying);
        for (final PlayerSimulationThread crowd : leaving)
        {
            final boolean isDone = Await.within(TimeUnit.MINUTES.toMillis(2), crowd::isDone);
            require(cluster, isDone && crowd.result().passed(), isDone ? crowd.result().verdict() : "a crowd is stuck");
        }
    }

    private static double p99Ms(final PlayerSimulationThread crowd, final FaultPhase phase)
    {
        IneffectiveFaultException.unless(crowd.inputLatency(phase).inputs() > 0, "a crowd has sent no input");
        return Math.round(crowd.inputLatency(phase).p99Us() / 100.0) / 10.0;
    }

    private static void require(final FaultyCluster cluster, final boolean holds, final String violation)
    {
        if (!holds)
        {
            cluster.addViolation(violation);
        }
    }

    @Override
    public String end(final FaultyCluster cluster, final ObjectNode json)
    {
        json.setAll(figures);
        return "";
    }

    @Override
    public void release()
    {
        crowds.forEach(PlayerSimulationThread::close);
    }
}
