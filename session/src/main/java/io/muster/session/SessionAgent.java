package io.muster.session;

import io.muster.codecs.RefusalCode;
import io.muster.session.backend.Backend;
import io.muster.session.feature.CycleClock;
import io.muster.session.key.UserKeys;
import io.muster.session.player.Player;
import io.muster.session.player.SessionNodeList;
import io.muster.session.ring.FrameRings;
import org.agrona.concurrent.Agent;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The duty cycle of a session node: receives messages of the master, the game nodes and the players, and forwards them.
 * The agent's thread owns all state of players.
 * <p>
 * The agent starts no thread, reads only the given clocks and draws no random numbers, so a simulation can run it step
 * by step.
 */
public final class SessionAgent implements Agent
{
    private static final int FRAMES_MAX = 512;
    private static final long SWEEP_NS = TimeUnit.MILLISECONDS.toNanos(10);
    /** Number of steps in which all players are checked, if there are thousands. */
    private static final int SWEEP_STEPS = 20;

    private final Consumer<Player> sweepPlayer = this::sweep;
    private final Consumer<Player> stopPlayer = this::stop;

    private final CycleClock clock;
    private final FrameRings rings;
    private final Backend backend;
    private final SessionCounters counters;
    private final SessionFeatures features;
    private final PlayerMessageDispatcher playerMessages;
    private final BackendMessageDispatcher backendMessages;
    private long nextSweepNs;

    /**
     * @param rings        messages from and to players.
     * @param sessionNodes contains this node.
     */
    public SessionAgent(
        final SessionSettings settings,
        final CycleClock clock,
        final FrameRings rings,
        final Backend backend,
        final SessionNodeList sessionNodes,
        final UserKeys keys,
        final SessionCounters counters)
    {
        this.clock = clock;
        this.rings = rings;
        this.backend = backend;
        this.counters = counters;
        features = new SessionFeatures(settings, clock, rings, backend, sessionNodes, keys, counters);
        playerMessages = new PlayerMessageDispatcher(features);
        backendMessages = new BackendMessageDispatcher(features, counters.messagesUnknown);
        nextSweepNs = clock.nanoTime();
    }

    /**
     * Retries commands and packets first, so that they keep their order. Messages of the master and the game nodes come
     * before those of players, since they decide what players may do. Event loops are woken last, once for all
     * messages.
     */
    @Override
    public int doWork()
    {
        clock.update();
        return features.commands.retry() + features.seats.retry() + backend.poll(clock.nanoTime(), backendMessages) +
            pollPlayers() + sweep() + wake();
    }

    /** Closes all connections with a notice. The master detaches the users when this node deregisters. */
    @Override
    public void onClose()
    {
        features.players.visitAll(stopPlayer);
        wake();
        backend.close();
    }

    @Override
    public String roleName()
    {
        return "session";
    }

    /** True if this node has no connections. Called by the agent's thread. */
    boolean isVacant()
    {
        return features.players.connections() == 0 && features.players.usersAndLogins() == 0;
    }

    /** True if this node is registered. Called by the status page's threads. */
    public boolean isHealthy()
    {
        return counters.registered.get() == 1;
    }

    /** True while this node takes no new players, so that it can stop. Called by the status page's threads. */
    public boolean isDraining()
    {
        return counters.draining.get() == 1;
    }

    SessionFeatures features()
    {
        return features;
    }

    private int pollPlayers()
    {
        return rings.inbound().poll(playerMessages, FRAMES_MAX);
    }

    /** Handles deadlines and retries. */
    private int sweep()
    {
        final long nowNs = clock.nanoTime();
        if (nowNs - nextSweepNs < 0)
        {
            return 0;
        }
        nextSweepNs = nowNs + SWEEP_NS;
        features.sweep(nowNs);
        features.players.sweep(SWEEP_STEPS, sweepPlayer);
        counters.draining.setOrdered(features.drain.isDraining() ? 1 : 0);
        counters.users.setOrdered(features.players.users());
        counters.registered.setOrdered(backend.isRegistered() ? 1 : 0);
        return 0;
    }

    private void sweep(final Player player)
    {
        if (player.closeCode != RefusalCode.NONE)
        {
            features.closer.sweep(player);
        }
        else
        {
            features.sweep(player, clock.nanoTime());
        }
    }

    private void stop(final Player player)
    {
        features.closer.closeDetached(player, RefusalCode.NODE_STOPPING);
    }

    private int wake()
    {
        return rings.outbound().wake();
    }
}
