package io.muster.failover.simulation.node;

import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.node.link.NodeRegistration;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import io.muster.session.SessionAgent;
import io.muster.session.SessionCounters;
import io.muster.session.SessionSettings;
import io.muster.session.feature.CycleClock;
import io.muster.session.frame.RefusalCounters;
import io.muster.session.key.UserKeys;
import io.muster.session.player.SessionNodeList;
import org.agrona.DirectBuffer;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A session node: the real {@link SessionAgent} between simulated connections and a simulated backend. */
public final class SimulatedSessionNode extends SimulatedNode
{
    /** Maximum number of connections of a session node. */
    static final int CONNECTIONS_MAX = 1_000;

    private static final int FIRST_PORT = 40_000;
    private static final byte[] SECRET = "a secret of the simulated nodes.".getBytes(StandardCharsets.US_ASCII);
    private static final Map<String, String> SETTINGS = Map.of(
        "session.keyFile", "none",
        "session.loginMax", "2s",
        "session.enterMax", "2500ms",
        "session.drainSettle", "100ms",
        "session.connectionsMax", Integer.toString(CONNECTIONS_MAX));
    private static final SessionSettings SESSION = new SessionSettings(Settings.of(null, SETTINGS));
    private static final ThreadLocal<RefusalCounters> REFUSALS =
        ThreadLocal.withInitial(() -> new RefusalCounters(new Counters()));

    final SimulatedLoans loans = new SimulatedLoans(this);

    private SessionSettings settings = SESSION;
    private SimulatedConnections players;
    private SimulatedBackend backend;
    private SessionAgent agent;
    private DatagramNetwork datagrams;

    public SimulatedSessionNode(final int nodeId, final SimulationContext context, final SeededRandom random)
    {
        super(nodeId, context, random, new NodeRegistration(CONNECTIONS_MAX, "node:" + nodeId, "play:" + nodeId,
            new NodeRegistration.SessionPart(FIRST_PORT + nodeId, 0, "localhost")));
    }

    @Override
    public void setRegion(final String region)
    {
        final Map<String, String> all = new HashMap<>(SETTINGS);
        all.put("node.region", region);
        settings = new SessionSettings(Settings.of(null, all));
    }

    @Override
    void startAgents()
    {
        players = new SimulatedConnections(schedule(), random(), loans, this::wakeUp);
        backend = new SimulatedBackend(this);
        agent = new SessionAgent(
            settings,
            new CycleClock(schedule()::nowNs, this::epochMs),
            players.rings(),
            backend,
            new SessionNodeList(nodeId(), new NodeRegistration.SessionPart(FIRST_PORT + nodeId(), 0, "localhost", "")),
            new UserKeys(List.of(SECRET), SESSION.keyLifetimeMs),
            new SessionCounters(new Counters(), REFUSALS.get()));
    }

    @Override
    int runAgents(final long nowNs)
    {
        players.retry();
        return agent.doWork();
    }

    @Override
    void closeAgents()
    {
        agent.onClose();
    }

    @Override
    void onKilled()
    {
        players.close();
    }

    @Override
    protected void onAnswer(final int memberId, final DirectBuffer answer, final int length)
    {
        if (!isStopping())
        {
            backend.onAnswer(answer, length);
        }
    }

    @Override
    public void onPacket(final int fromNodeId, final DirectBuffer packet)
    {
        if (!isStopping())
        {
            backend.onPacket(packet);
        }
    }

    /** True if load balancers send players here. */
    public boolean isReady()
    {
        return isRegistered() && !agent.isDraining();
    }

    /** Opens a connection of a player. @return null if the node is down or full. */
    public SimulatedConnection connect(final ConnectionListener player)
    {
        final SimulatedConnection connection = isUp() && !isStopping() ? players.connect(player) : null;
        if (connection != null && datagrams != null)
        {
            connection.addDatagrams(datagrams);
        }
        return connection;
    }

    /** Gives all later connections datagrams. */
    public void offerDatagrams(final DatagramNetwork network)
    {
        datagrams = network;
    }
}
