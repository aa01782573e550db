package io.muster.session.front;

import io.muster.session.feature.Feature;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.PlayerState;
import io.muster.session.player.Seat;
import io.muster.session.player.SessionNodeList;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * Sends NearerNode when this node has relayed enough packets of a seat that a move is likely to pay. A player stays in
 * its region, since its next instance starts where its session node is.
 */
public final class NearerNodes implements Feature
{
    /** A move costs a handshake and a command of the master. A game with few packets, such as a lobby, gains little. */
    static final int RELAYED_MIN = 10;

    /** A move may fail. With 20 inputs and outputs a second, the node is named again after a minute. */
    private static final int RELAYED_UNTIL_REPEAT = 2_400;

    private final PlayerPublisher publisher;
    private final SessionNodeList sessionNodes;
    private final AtomicCounter named;
    private final boolean isOn;

    public NearerNodes(
        final PlayerPublisher publisher,
        final SessionNodeList sessionNodes,
        final AtomicCounter named,
        final boolean isOn)
    {
        this.publisher = publisher;
        this.sessionNodes = sessionNodes;
        this.named = named;
        this.isOn = isOn;
    }

    @Override
    public void sweep(final Player player, final long nowNs)
    {
        final Seat seat = player.seat;
        if (seat.frontNodeId > 0 && seat.packets >= RELAYED_MIN && isOn && seat.isTaken() &&
            player.state() == PlayerState.LOGGED_IN &&
            sessionNodes.hasOtherAddress(seat.frontNodeId) && sessionNodes.isInOwnRegion(seat.frontNodeId))
        {
            seat.packets = -RELAYED_UNTIL_REPEAT;
            named.incrementRelease();
            publisher.sessionNodes(player, sessionNodes);
            publisher.nearerNode(player, seat.frontNodeId);
        }
    }
}
