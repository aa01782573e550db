package io.muster.benchmarks;

import io.muster.node.capture.Capture;
import io.muster.node.link.LinkSettings;
import io.muster.node.link.MasterLink;
import io.muster.node.link.NodeRegistration;
import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;

import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Simulates a session node and a game node on one thread, each with a real link. Users log in, create, join and leave
 * instances, and log out; instances start and accept players.
 */
public final class MasterLoad implements ClusterLoad
{
    /**
     * Settings of the replicas for this load. One cycle may acknowledge all commands of a window, and before the JIT
     * compiler has finished, the last start of an instance in a window may take long.
     */
    public static final Map<String, String> REPLICA_SETTINGS =
        Map.of("master.outboxMax", "16m", "master.nodesMax", "4", "master.startTimeout", "600s");

    private static final int SESSION_NODE = 1;
    private static final int GAME_NODE = 2;
    private static final int CAPACITY = 1_000_000;

    private final SessionNodeLoad session;
    private final GameNodeLoad game = new GameNodeLoad();
    private final MasterLink sessionLink;
    private final MasterLink gameLink;
    private volatile boolean isEnding;

    public MasterLoad(
        final LoadClient client,
        final Map<String, String> networkSettings,
        final String members,
        final int window,
        final Histogram roundTripNs)
    {
        session = new SessionNodeLoad(window, roundTripNs);
        sessionLink = link(client, networkSettings, members, SESSION_NODE);
        gameLink = link(client, networkSettings, members, GAME_NODE);
        session.sendBy(sessionLink);
        game.sendBy(gameLink);
    }

    private MasterLink link(
        final LoadClient client, final Map<String, String> networkSettings, final String members, final int nodeId)
    {
        final Map<String, String> all = new HashMap<>(networkSettings);
        all.put("master.members", members);
        all.put("node.id", Integer.toString(nodeId));
        // Larger than the window of the benchmark, which is to be the only limit.
        all.put("link.window", "64m");
        all.put("link.commandsMax", "262144");
        final Settings settings = Settings.of(null, all);
        final boolean isSession = nodeId == SESSION_NODE;
        return new MasterLink(
            new LinkSettings(settings, new NodeSettings(settings, isSession ? "session" : "game")),
            client.aeron,
            new NodeRegistration(
                CAPACITY,
                "127.0.0.1:" + freePort(),
                "127.0.0.1:" + freePort(),
                isSession ? new NodeRegistration.SessionPart(1, 2, "127.0.0.1") : new NodeRegistration.GamePart(
                    List.of(new NodeRegistration.GameTypeOffer(SessionNodeLoad.GAME_TYPE, 1, SessionNodeLoad.SEATS)))),
            isSession ? session : game,
            new Counters(),
            Capture.DISABLED.createRing());
    }

    private static int freePort()
    {
        try (DatagramSocket socket = new DatagramSocket(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)))
        {
            return socket.getLocalPort();
        }
        catch (final SocketException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    /** Polls the game node first, because its replies cause the session node's next commands. */
    @Override
    public int poll(final long nowNs)
    {
        return pollLinks(nowNs) + (isReady() && !isEnding ? session.send(nowNs) : 0);
    }

    /** Keeps the nodes registered, and sends no request. */
    public int pollLinks(final long nowNs)
    {
        return gameLink.poll(nowNs) + sessionLink.poll(nowNs);
    }

    @Override
    public boolean isReady()
    {
        return sessionLink.isRegistered() && gameLink.isRegistered();
    }

    @Override
    public long commands()
    {
        return session.replies() + game.sent();
    }

    @Override
    public void setRate(final int commandsPerSecond, final long nowNs)
    {
        session.pace(commandsPerSecond, nowNs);
    }

    /** Returns the number of rejected requests; if there are any, the benchmark is not valid. */
    public long refused()
    {
        return session.refused();
    }

    /** Sends no more requests. The replies to earlier ones still arrive. Any thread may call this. */
    public void end()
    {
        isEnding = true;
    }

    /** Returns the number of commands without a reply. Call it when no thread polls any more. */
    public int unanswered()
    {
        return session.unanswered();
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(sessionLink, gameLink);
    }
}
