package io.muster.session.feature;

import io.muster.codecs.UserEnteredDecoder;
import io.muster.codecs.UserSeatedDecoder;
import io.muster.session.player.Player;

/**
 * A part of the session node that is notified of changes which concern several parts. The agent notifies all features
 * in a fixed order. A hook is a notification and decides nothing for other features; a feature receives its own
 * messages from a line in a dispatcher's switch.
 * <p>
 * A decoder is valid during the call only. All features share it, so a hook reads its fixed fields only.
 */
public interface Feature
{
    /** This incarnation of the node is registered. The master now reports its nodes, drains and queues again. */
    default void onRegistered()
    {
    }

    /** The link is lost. The master has detached all users of this node, and has dropped unapplied commands. */
    default void onLinkLost()
    {
    }

    /** Another node is down. */
    default void onNodeGone(final int nodeId)
    {
    }

    /** The master has attached a user to a connection: after a login, a resume, or a loss of the link. */
    default void onUserEntered(final Player player, final UserEnteredDecoder event)
    {
    }

    /** A user has a new seat. */
    default void onUserSeated(final Player player, final UserSeatedDecoder event)
    {
    }

    /**
     * The connection of a user ends, for any reason. Called once, while the player still has its user id. A later
     * connection reuses the player and its slot.
     */
    default void onClosed(final Player player)
    {
    }

    /** Handles the deadlines and retries of the feature. Called every 10 ms. */
    default void sweep(final long nowNs)
    {
    }

    /** Handles the deadlines and retries of one connection. Called for each at least every 200 ms. */
    default void sweep(final Player player, final long nowNs)
    {
    }
}
