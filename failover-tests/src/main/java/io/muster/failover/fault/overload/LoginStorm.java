package io.muster.failover.fault.overload;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.bots.PlayerSimulationSettings;
import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.PlayerState;
import io.muster.client.Refusal;
import io.muster.client.SessionNode;
import io.muster.codecs.RefusalCode;
import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.game.LoseServer;
import io.muster.node.Await;
import io.muster.node.machine.OpenFileLimit;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Restarts a server with ten thousand connected players, which all return at once. Each must keep its user. */
public final class LoginStorm implements Fault
{
    private static final int PLAYERS = 10_000;
    private static final int LOGINS_OPEN_MAX = 200;
    private static final long WAIT_MAX_MS = 180_000;
    private static final long RETURN_MS_MAX = 15_000;
    private static final long DOWN_MS = 3_000;

    private final ObjectNode figures = JsonNodeFactory.instance.objectNode();

    /** Counts what happens to all players of the storm. */
    private static final class Crowd implements PlayerListener
    {
        int welcomes;
        int replaced;
        int closed;

        @Override
        public void onWelcome(final Player player, final boolean resumed)
        {
            welcomes++;
        }

        @Override
        public void onUserReplaced(final Player player, final RefusalCode code, final String sentence)
        {
            replaced++;
        }

        @Override
        public void onClosed(final Player player, final Refusal cause)
        {
            closed++;
        }
    }

    @Override
    public String name()
    {
        return "login-storm";
    }

    @Override
    public String description()
    {
        return PLAYERS + " players return at once after the restart of a server";
    }

    @Override
    public boolean isOfServer()
    {
        return true;
    }

    @Override
    public int injectionsMax()
    {
        return 1;
    }

    @Override
    public List<String> expectedLogLines()
    {
        return LoseServer.stopped().expectedLogLines();
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        plan.with(ProcessKind.SESSION, "session.connectionsMax", "12000")
            .with(ProcessKind.SESSION, "session.addressConnectionsMax", "10000");
    }

    @Override
    public void preparePlayers(final PlayerSimulationSettings players)
    {
        LoseServer.stopped().preparePlayers(players);
        players.timeoutNs = TimeUnit.MILLISECONDS.toNanos(WAIT_MAX_MS);
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final LocalNode session = cluster.sessions().get(0);
        final int count = PLAYERS - (int)cluster.counter(session, "connections");
        OpenFileLimit.ofThisProcess().require(PLAYERS);
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = cluster.processes().playerEndpoints().stream().map(SessionNode::of).toList();
        final Crowd crowd = new Crowd();
        final List<Player> players = new ArrayList<>();
        try (Client client = new Client(settings))
        {
            IneffectiveFaultException.unless(pollUntil(client, () ->
            {
                while (players.size() < count && players.size() - crowd.welcomes < LOGINS_OPEN_MAX)
                {
                    players.add(client.player(crowd));
                    players.get(players.size() - 1).login("storm-" + players.size());
                }
                return crowd.welcomes >= count;
            }), "only " + crowd.welcomes + " players have logged in");

            final CompletableFuture<Long> readyNs = CompletableFuture.supplyAsync(() -> restart(cluster, session));
            final boolean areBack = pollUntil(client, () -> readyNs.isDone() &&
                players.stream().allMatch((player) -> player.state() == PlayerState.ATTACHED ||
                    player.state() == PlayerState.CLOSED));
            final long returnMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - readyNs.join());
            if (!areBack || crowd.replaced + crowd.closed > 0)
            {
                cluster.addViolation(players.stream().filter((player) -> player.state() != PlayerState.ATTACHED)
                    .count() + " players are not back, " + crowd.closed + " of them logged out, and " + crowd.replaced +
                    " have lost their users");
            }
            if (returnMs > RETURN_MS_MAX)
            {
                cluster.addMissedBound("the players needed " + returnMs + " ms to return");
            }
            figures.put("playersReturned", PLAYERS).put("returnMs", returnMs);
            return "the last of " + PLAYERS + " players was back " + returnMs + " ms after the server was ready";
        }
    }

    private static long restart(final FaultyCluster cluster, final LocalNode node)
    {
        cluster.stop(node);
        Await.delay(DOWN_MS);
        cluster.awaitAllHealthy();
        return System.nanoTime();
    }

    private static boolean pollUntil(final Client client, final BooleanSupplier condition)
    {
        final long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(WAIT_MAX_MS);
        while (!condition.getAsBoolean())
        {
            if (System.nanoTime() - endNs >= 0)
            {
                return false;
            }
            client.await(1);
            client.poll(System.nanoTime());
        }
        return true;
    }

    @Override
    public String end(final FaultyCluster cluster, final ObjectNode json)
    {
        json.setAll(figures);
        return "";
    }
}
