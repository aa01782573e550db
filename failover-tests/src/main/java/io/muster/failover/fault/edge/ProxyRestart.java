package io.muster.failover.fault.edge;

import io.muster.bots.phase.FaultPhase;
import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.ProcessKind;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Restarts a load balancer, through which all players are connected. Each player has an address of its own, of which a
 * session node accepts two connections: it would refuse most players if it counted them by the address of the proxy.
 * <p>
 * Inputs are compared before the cut and after the players have returned, not in between.
 */
public final class ProxyRestart implements Fault
{
    private static final long CUT_MS = 500;
    private static final long RETURN_MAX_MS = 10_000;
    private static final long PATIENCE_MS = 60_000;
    /** Time for the acknowledgements of inputs that were sent before. */
    private static final long SETTLE_MS = 500;
    private static final long PLAY_MS = 5_000;

    private PlayerProxy proxy;

    @Override
    public String name()
    {
        return "edge-proxy";
    }

    @Override
    public String description()
    {
        return "a load balancer with the PROXY protocol loses all connections and restarts";
    }

    @Override
    public boolean isUnnoticeable()
    {
        return true;
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        proxy = new PlayerProxy(plan.nodes().stream()
            .filter((node) -> node.kind() == ProcessKind.SESSION)
            .map((node) -> new InetSocketAddress(node.host(), node.tcpPort())).toList());
        proxy.open();
        plan.with(ProcessKind.SESSION, "session.playerTcpPort", String.valueOf(proxy.port()))
            .with(ProcessKind.SESSION, "session.trustedProxies", '"' + PlayerProxy.ADDRESS + '"')
            .with(ProcessKind.SESSION, "session.addressConnectionsMax", "2");
    }

    @Override
    public List<String> playerEndpoints(final List<String> sessionNodes)
    {
        return List.of("127.0.0.1:" + proxy.port());
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        cluster.startPhase(FaultPhase.UNDEFINED);
        Await.delay(SETTLE_MS);
        final long users = users(cluster);
        final int players = proxy.cut();
        IneffectiveFaultException.unless(players > 0, "no player was connected through the proxy");
        cluster.notifyPlayers();
        Await.delay(CUT_MS);
        proxy.open();
        final long openNs = System.nanoTime();
        if (!Await.within(PATIENCE_MS, () -> users(cluster) >= users))
        {
            cluster.addViolation("only " + users(cluster) + " of " + users + " players returned");
        }
        final long returnMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - openNs);
        if (returnMs > RETURN_MAX_MS)
        {
            cluster.addMissedBound("the players needed " + returnMs + " ms to return");
        }
        Await.delay(SETTLE_MS);
        cluster.startPhase(FaultPhase.DURING);
        Await.delay(PLAY_MS);
        return players + " connections cut for " + CUT_MS + " ms; all players returned within " + returnMs + " ms";
    }

    /** Returns the number of players that are logged in. */
    private static long users(final FaultyCluster cluster)
    {
        return cluster.sessions().stream().mapToLong((node) -> cluster.counter(node, "users")).sum();
    }

    @Override
    public void release()
    {
        proxy.close();
    }
}
