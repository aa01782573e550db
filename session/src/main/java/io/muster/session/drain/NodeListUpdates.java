package io.muster.session.drain;

import io.muster.session.feature.Feature;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.Players;
import io.muster.session.player.SessionNodeList;

import java.util.BitSet;
import java.util.concurrent.TimeUnit;

/**
 * Sends the list of session nodes again when a node starts or is opened. A player that has connected during a drain may
 * know only this node, and would lose its seat with this node. Owned by the session agent's thread.
 */
public final class NodeListUpdates implements Feature
{
    /** The master reports a node before its drain, and many nodes at once. */
    private static final long SETTLE_NS = TimeUnit.SECONDS.toNanos(1);
    /** The lists must not fill the rings to the event loops. */
    private static final int LISTS_PER_SWEEP = 16;

    private final BitSet staleSlots = new BitSet();
    private final Players players;
    private final PlayerPublisher publisher;
    private final SessionNodeList nodes;
    private int additions;
    private long addedNs;
    private int listsLeft;

    public NodeListUpdates(final Players players, final PlayerPublisher publisher, final SessionNodeList nodes)
    {
        this.players = players;
        this.publisher = publisher;
        this.nodes = nodes;
        additions = nodes.additions();
    }

    @Override
    public void sweep(final long nowNs)
    {
        if (additions != nodes.additions())
        {
            additions = nodes.additions();
            addedNs = nowNs;
            players.visitAll((player) -> staleSlots.set(player.slot()));
        }
        listsLeft = nowNs - addedNs >= SETTLE_NS ? LISTS_PER_SWEEP : 0;
    }

    @Override
    public void onClosed(final Player player)
    {
        staleSlots.clear(player.slot());
    }

    @Override
    public void sweep(final Player player, final long nowNs)
    {
        if (listsLeft > 0 && staleSlots.get(player.slot()) && player.state().isLoggedIn())
        {
            listsLeft--;
            staleSlots.clear(player.slot());
            publisher.sessionNodes(player, nodes);
        }
    }
}
