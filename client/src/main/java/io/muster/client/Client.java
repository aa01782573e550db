package io.muster.client;

import io.muster.client.state.Identity;
import io.muster.client.wire.Connection;
import io.muster.client.wire.NodeList;
import io.muster.client.wire.UdpPath;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;

/**
 * The connections of any number of players, and their common list of session nodes. A client has no thread: call
 * {@link #poll} in a loop, and {@link #await} or idle for up to a millisecond if it returns 0. Not thread-safe; one
 * thread uses a client and its players.
 */
public final class Client implements AutoCloseable
{
    /** Interval for checking the timers of some players. The timers are at least 60 ms long. */
    private static final long TIMERS_EVERY_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** Players that are checked at a time, at least; and the number of intervals in which all are checked. */
    private static final int TIMERS_MIN = 256;
    private static final int TIMERS_STEPS = 4;

    /** A selector of Linux reports no more at a time. A cycle writes to all sockets, so it must also read them all. */
    private static final int SELECTED_MAX = 1_024;
    private static final int RECEIVE_BYTES = 4 * Connection.FRAME_BYTES_MAX;

    private static final Consumer<SelectionKey> LEAVE_TO_POLL = (ignored) ->
    {
    };

    private final ClientSettings settings;
    private final NodeList<SessionNode> nodes;
    private final NodeAddresses addresses = new NodeAddresses();
    private final Regions regions;
    private final Selector selector;
    private final ByteBuffer receiveBytes = ByteBuffer.allocateDirect(RECEIVE_BYTES);
    private final SecureRandom clientIds = new SecureRandom();
    private final Random random;
    private final Consumer<SelectionKey> onReady = Client::onReady;
    private final ArrayList<Player> players = new ArrayList<>();
    private final ArrayList<Player> unflushed = new ArrayList<>();
    private final CallbackFailures failures = new CallbackFailures();
    private long nowNs;
    private long timersNs;
    private int nextTimer;

    /**
     * @throws IllegalArgumentException if a setting is out of range.
     * @throws UncheckedIOException     if the operating system provides no selector.
     */
    public Client(final ClientSettings settings)
    {
        settings.check();
        this.settings = settings;
        random = new Random(settings.seed != 0 ? settings.seed : clientIds.nextLong());
        nodes = new NodeList<>(settings.sessionNodes, settings.checkInEveryNs);
        regions = new Regions(this, settings);
        nowNs = System.nanoTime();
        timersNs = nowNs;
        try
        {
            selector = Selector.open();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns a new player, which is not logged in yet. It has a random clientId. */
    public Player player(final PlayerListener listener)
    {
        return player(clientIds.nextLong(), listener);
    }

    /**
     * Returns a player with the identity of an earlier start. {@link Player#login} with the same name continues as the
     * same user with its seat, if the player was disconnected for less than the grace time. {@link
     * PlayerAccount#resume} does the same for an account, and logs in with its token after a longer time.
     */
    public Player player(final Identity identity, final PlayerListener listener)
    {
        final Player player = player(identity.clientId(), listener);
        player.session.restore(identity);
        return player;
    }

    /**
     * Returns the identity of a player, to store for the next start; null before its first login. It changes with each
     * {@link PlayerListener#onWelcome}.
     */
    public Identity identity(final Player player)
    {
        return player.session.identity();
    }

    private Player player(final long clientId, final PlayerListener listener)
    {
        final Player player = new Player(this, settings, clientId, listener);
        players.add(player);
        unflushed.ensureCapacity(players.size());
        return player;
    }

    /**
     * Receives messages, calls the listeners of the players, and sends messages. Never blocks: a short-lived thread
     * looks up the name of a host.
     * <p>
     * If a listener throws, this method first finishes its work and then throws that exception. Later exceptions of the
     * same call are attached as suppressed. No message is lost, and the application may continue to poll.
     *
     * @param nowNs the time of {@link System#nanoTime}; must not go back.
     * @return the number of sockets with work.
     */
    public int poll(final long nowNs)
    {
        this.nowNs = nowNs;
        final int work;
        failures.isPolling(true);
        try
        {
            work = receive() + checkTimers() + flush();
        }
        finally
        {
            failures.isPolling(false);
        }
        failures.rethrow();
        return work;
    }

    /**
     * Blocks until a message arrives or the time has passed. To be called when {@link #poll} has returned 0.
     *
     * @param maxMs at least 1. Timers of players are late by up to this time.
     */
    public void await(final long maxMs)
    {
        try
        {
            selector.select(LEAVE_TO_POLL, maxMs);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns the known session nodes in the order of preference. An application may store them for its next start. */
    public List<SessionNode> sessionNodes()
    {
        return nodes.all();
    }

    /** Closes all connections without a logout, and the selector. */
    @Override
    public void close()
    {
        players.forEach((player) -> player.session.close());
        regions.close();
        CloseHelper.quietClose(selector);
        failures.rethrow();
    }

    CallbackFailures failures()
    {
        return failures;
    }

    long nowNs()
    {
        return nowNs;
    }

    NodeAddresses addresses()
    {
        return addresses;
    }

    /** Returns null for no TLS. After an initial {@code wss://} address, no listed node turns TLS off. */
    SSLContext tlsFor(final SessionNode node)
    {
        final boolean isRequired = node.isSecure() || settings.sessionNodes.stream().anyMatch(SessionNode::isSecure);
        return settings.tls == null && isRequired ? Trust.system() : settings.tls;
    }

    NodeList<SessionNode> nodes()
    {
        return nodes;
    }

    Regions regions()
    {
        return regions;
    }

    /** Returns a number that no other client draws, whatever its seed. */
    long newWriter()
    {
        return clientIds.nextLong();
    }

    Random random()
    {
        return random;
    }

    Selector selector()
    {
        return selector;
    }

    ByteBuffer receiveBytes()
    {
        return receiveBytes;
    }

    void onSessionNodes(final List<SessionNode> listed, final Map<Integer, String> regionsByNodeId)
    {
        nodes.update(listed, nowNs);
        if (!listed.isEmpty())
        {
            regionsByNodeId.keySet().removeIf((nodeId) -> nodes.byId(nodeId) == null);
            regions.onList(regionsByNodeId);
        }
    }

    /** Marks a player whose messages are sent with one write at the end of the cycle. */
    void flushLater(final Player player)
    {
        if (!player.isFlushPending)
        {
            player.isFlushPending = true;
            unflushed.add(player);
        }
    }

    private int receive()
    {
        try
        {
            int served = 0;
            int batch;
            do
            {
                batch = selector.selectNow(onReady);
                served += batch;
            }
            while (batch == SELECTED_MAX && served < selector.keys().size());
            return served;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static void onReady(final SelectionKey key)
    {
        if (key.attachment() instanceof UdpPath datagrams)
        {
            datagrams.onReady();
        }
        else
        {
            ((Connection)key.attachment()).onReady();
        }
    }

    /** Called after {@link #receive}, so that timeouts take all received messages into account. */
    private int checkTimers()
    {
        if (nowNs - timersNs < TIMERS_EVERY_NS)
        {
            return 0;
        }
        timersNs = nowNs;
        regions.poll(nowNs);
        final int count = Math.min(players.size(), Math.max(TIMERS_MIN, players.size() / TIMERS_STEPS + 1));
        for (int i = 0; i < count; i++)
        {
            nextTimer = nextTimer < players.size() ? nextTimer : 0;
            players.get(nextTimer++).poll(nowNs);
        }
        return 0;
    }

    private int flush()
    {
        final int count = unflushed.size();
        for (int i = 0; i < unflushed.size(); i++)
        {
            unflushed.get(i).flush();
        }
        unflushed.clear();
        return count;
    }
}
