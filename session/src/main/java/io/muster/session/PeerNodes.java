package io.muster.session;

import io.muster.codecs.BooleanType;
import io.muster.codecs.CheckInDecoder;
import io.muster.codecs.NodeDrainingDecoder;
import io.muster.codecs.NodeUpDecoder;
import io.muster.node.link.NodeRegistration.SessionPart;
import io.muster.session.backend.Backend;
import io.muster.session.feature.Feature;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.SessionNodeList;
import org.agrona.collections.IntHashSet;
import org.agrona.concurrent.NanoClock;

import java.util.concurrent.TimeUnit;

/**
 * The other nodes that the master has reported, and the list of session nodes for players. Owned by the session agent's
 * thread.
 * <p>
 * After a loss of the link the master reports all nodes again. Known nodes are kept in the meantime, so that games
 * continue. A node that is not reported again within ten seconds is removed.
 */
final class PeerNodes implements Feature
{
    private static final long CONFIRM_NS = TimeUnit.SECONDS.toNanos(10);

    private final IntHashSet known = new IntHashSet();
    private final IntHashSet unconfirmed = new IntHashSet();
    private final NanoClock clock;
    private final Backend backend;
    private final SessionNodeList sessionNodes;
    private final PlayerPublisher publisher;
    private final SessionCounters counters;
    private long confirmNs;

    PeerNodes(
        final NanoClock clock,
        final Backend backend,
        final SessionNodeList sessionNodes,
        final PlayerPublisher publisher,
        final SessionCounters counters)
    {
        this.clock = clock;
        this.backend = backend;
        this.sessionNodes = sessionNodes;
        this.publisher = publisher;
        this.counters = counters;
    }

    void on(final Player player, final CheckInDecoder message)
    {
        counters.checkIns.increment();
        counters.sdkVersionMax.proposeMaxOrdered(message.sdkVersion());
        publisher.sessionNodes(player, sessionNodes);
    }

    void on(final NodeUpDecoder event)
    {
        final int nodeId = event.nodeId();
        final String playEndpoint = event.playEndpoint();
        final String playerHost = event.playerHost();
        final String webSocketUrl = event.webSocketUrl();
        known.add(nodeId);
        unconfirmed.remove(nodeId);
        switch (event.kind())
        {
            case SESSION -> sessionNodes.put(
                nodeId, new SessionPart(event.tcpPort(), event.webSocketPort(), playerHost, webSocketUrl));
            case GAME, MATCH -> backend.onPeerUp(nodeId, playEndpoint);
            case WORLD -> backend.onWorldNodeUp(nodeId, playEndpoint);
            default ->
            {
                // A node kind of a later version, which is irrelevant here.
            }
        }
    }

    /** Hides a draining node from players. */
    void on(final NodeDrainingDecoder event)
    {
        sessionNodes.setDraining(event.nodeId(), event.isDraining() == BooleanType.TRUE);
    }

    @Override
    public void onNodeGone(final int nodeId)
    {
        remove(nodeId);
    }

    /** This incarnation is registered, and the master will report all nodes that are up. */
    @Override
    public void onRegistered()
    {
        unconfirmed.addAll(known);
        sessionNodes.setDraining(sessionNodes.ownNodeId(), false);
        confirmNs = clock.nanoTime() + CONFIRM_NS;
    }

    /** Removes nodes that were not reported again in time. */
    @Override
    public void sweep(final long nowNs)
    {
        if (!unconfirmed.isEmpty() && nowNs - confirmNs > 0)
        {
            final IntHashSet lost = new IntHashSet();
            lost.addAll(unconfirmed);
            lost.forEachInt(this::remove);
        }
    }

    private void remove(final int nodeId)
    {
        known.remove(nodeId);
        unconfirmed.remove(nodeId);
        sessionNodes.remove(nodeId);
        backend.onPeerDown(nodeId);
    }
}
