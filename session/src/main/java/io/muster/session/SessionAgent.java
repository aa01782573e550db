package io.muster.session;

import io.muster.codecs.RefusalCode;
import io.muster.session.backend.Backend;
import io.muster.session.backend.CommandPublisher;
import io.muster.session.backend.GameNodePublisher;
import io.muster.session.backend.PendingPlayerQueries;
import io.muster.session.backend.QueryPublisher;
import io.muster.session.drain.NodeDrain;
import io.muster.session.drain.PlayerMover;
import io.muster.session.frame.RefusalPublisher;
import io.muster.session.key.UserKeys;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.Players;
import io.muster.session.player.SessionNodeList;
import io.muster.session.ring.FrameRings;
import io.muster.session.ticket.TicketAdapter;
import io.muster.session.ticket.TicketHandler;
import io.muster.session.ticket.TicketPublisher;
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
    private final CommandPublisher commands;
    private final Players players;
    private final PeerNodes peerNodes;
    private final SeatHandler seats;
    private final ConnectionCloser closer;
    private final LoginHandler logins;
    private final EventAckCollector acks;
    private final TicketHandler tickets;
    private final TicketAdapter messages;
    private final NodeDrain drain;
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
        final int nodeId = sessionNodes.ownNodeId();
        final PlayerPublisher publisher = new PlayerPublisher(rings.outbound(),
            new RefusalPublisher(counters.refusals), settings.gateway.heartbeatMs, counters.outputsDropped);
        final PendingPlayerQueries pending = new PendingPlayerQueries(backend.queriesMax());

        commands = new CommandPublisher(backend, settings.gateway.connectionsMax);
        players = new Players(settings.gateway.eventLoops, settings.gateway.slotsPerLoop());
        peerNodes = new PeerNodes(clock, backend, sessionNodes, publisher, counters);
        final GameNodePublisher play = new GameNodePublisher(backend, nodeId, settings.gateway.connectionsMax);
        seats = new SeatHandler(clock, players, publisher, play, counters, settings.attachRetryNs);
        closer = new ConnectionCloser(players, publisher, commands, seats);
        logins = new LoginHandler(settings, clock, players, publisher, keys, commands, closer);
        final RequestForwarder requests = new RequestForwarder(players, publisher, commands);
        acks = new EventAckCollector(clock, publisher, commands);
        final PlayerQueryHandler queries = new PlayerQueryHandler(clock, players, publisher,
            new QueryPublisher(backend, pending, nodeId), pending, settings.playerQueriesMax);
        tickets = new TicketHandler(clock, players, keys, new TicketPublisher(backend, publisher, nodeId));
        drain = new NodeDrain(clock, players, new PlayerMover(publisher, sessionNodes,
            (player) -> closer.close(player, RefusalCode.NODE_STOPPING)), commands, settings.drainSettleNs);
        messages = new TicketAdapter(tickets, players,
            new PlayerMessageDispatcher(players, peerNodes, logins, requests, acks, queries, seats),
            new BackendMessageDispatcher(peerNodes, logins,
                new AttachedUsers(clock, players, publisher, keys, commands, closer, counters),
                requests, queries, seats, drain, counters.messagesUnknown));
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
        return commands.retry() + seats.retry() + backend.poll(clock.nanoTime(), messages) +
            pollPlayers() + sweep() + wake();
    }

    /** Closes all connections with a notice. The master detaches the users when this node deregisters. */
    @Override
    public void onClose()
    {
        players.visitAll(stopPlayer);
        wake();
        backend.close();
    }

    @Override
    public String roleName()
    {
        return "session";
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

    private int pollPlayers()
    {
        return rings.inbound().poll(messages, FRAMES_MAX);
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
        peerNodes.sweep(nowNs);
        commands.leaves().sweep(nowNs);
        players.sweep(SWEEP_STEPS, sweepPlayer);
        drain.sweep(nowNs);
        tickets.sweep();
        counters.tickets.setOrdered(tickets.count());
        counters.draining.setOrdered(drain.isDraining() ? 1 : 0);
        counters.users.setOrdered(players.users());
        counters.registered.setOrdered(backend.isRegistered() ? 1 : 0);
        return 0;
    }

    private void sweep(final Player player)
    {
        if (player.closeCode != RefusalCode.NONE)
        {
            closer.sweep(player);
        }
        else
        {
            seats.sweep(player, clock.nanoTime());
            logins.sweep(player);
            acks.sweep(player);
            drain.sweep(player);
        }
    }

    private void stop(final Player player)
    {
        closer.closeDetached(player, RefusalCode.NODE_STOPPING);
    }

    private int wake()
    {
        return rings.outbound().wake();
    }
}
