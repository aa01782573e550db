package io.muster.failover.fault.game;

import io.muster.bots.PlayerSimulationSettings;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.environment.ProcessorQuota;
import io.muster.failover.fault.store.StoreFault;
import io.muster.node.Await;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;

import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/** Keeps a lone server from running while players play and chat. No node, user, game or message may be lost. */
public final class StallServer implements StoreFault
{
    /** Longer than each watchdog, lease and grace time of a server. */
    private static final long PAUSED_MS = TimeUnit.SECONDS.toMillis(70);
    private static final long STARVED_MS = TimeUnit.SECONDS.toMillis(90);
    private static final double STARVED_CORES = 0.1;
    /** Longer than either fault, so that a deleted user always counts as lost. */
    private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(4);

    private final String name;
    private final String sentence;
    private final BiFunction<FaultyCluster, LocalNode, String> stall;

    private StallServer(
        final String name, final String sentence, final BiFunction<FaultyCluster, LocalNode, String> stall)
    {
        this.name = name;
        this.sentence = sentence;
        this.stall = stall;
    }

    public static StallServer paused()
    {
        return new StallServer(
            "serve-paused", "SIGSTOP of a server for 70 s, then SIGCONT", StallServer::pause);
    }

    public static StallServer starved()
    {
        return new StallServer("serve-starved", "a tenth of a core for a server, for 90 s", StallServer::starve);
    }

    private static String pause(final FaultyCluster cluster, final LocalNode node)
    {
        try
        {
            IneffectiveFaultException.unless(cluster.pause(node), "the server was not suspended");
            Await.delay(PAUSED_MS);
        }
        finally
        {
            cluster.resume(node);
        }
        return "the server was suspended and resumed";
    }

    private static String starve(final FaultyCluster cluster, final LocalNode node)
    {
        cluster.notifyPlayers();
        final long stoppedMs = ProcessorQuota.impose(node.process().orElseThrow(), STARVED_CORES, STARVED_MS);
        IneffectiveFaultException.unless(stoppedMs > 0, "the server needed less than its share");
        return "the server was stopped for " + 100 * stoppedMs / STARVED_MS + " % of the time";
    }

    @Override
    public String name()
    {
        return name;
    }

    @Override
    public String description()
    {
        return sentence;
    }

    @Override
    public boolean isOfServer()
    {
        return true;
    }

    @Override
    public boolean takesDatabaseAway()
    {
        return false;
    }

    @Override
    public boolean mayStopNodes()
    {
        return false;
    }

    @Override
    public boolean awaitsPlayers()
    {
        return true;
    }

    @Override
    public void preparePlayers(final PlayerSimulationSettings players)
    {
        StoreFault.super.preparePlayers(players);
        players.isSocial = true;
        players.mayTimeOutCalls = true;
        players.graceNs = PATIENCE_NS;
        players.timeoutNs = PATIENCE_NS;
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final LocalNode node = cluster.processes().nodes(ProcessKind.GAME).get(0);
        IneffectiveFaultException.unless(
            Await.within(NOTICE_MS, () -> cluster.counter(node, "instances") > 1), "no games run");

        final String evidence = stall.apply(cluster, node);
        // A server that has ended or has lost a node shows that within this time.
        Await.delay(NOTICE_MS / 3);
        return evidence;
    }
}
