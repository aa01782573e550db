package io.muster.failover.simulation.player;

import io.muster.codecs.RefusalCode;
import io.muster.failover.simulation.runtime.SeededRandom;
import org.agrona.DirectBuffer;

/** The part of a simulated player that belongs to one feature: its actions, and the checks of what it receives. */
public interface PlayerFacet
{
    /** Takes a step of the plan while the player is logged in. @param random determined by the step. */
    void act(SeededRandom random);

    /**
     * Handles a frame that the player itself does not know. For a message of the mailbox the facet must call
     * {@link SimulatedPlayer#onEvent} first.
     */
    void onFrame(int templateId, DirectBuffer frame);

    /** Returns the frame that logs the player in instead of Login, or null. */
    default DirectBuffer login()
    {
        return null;
    }

    /** A request was refused. */
    default void onRequestRefused(final RefusalCode code)
    {
    }

    /** Sends what is due, every 100 ms. */
    default void poll()
    {
    }

    /** True if the player must reconnect by itself, since the facet expects a message. */
    default boolean isWaiting()
    {
        return false;
    }

    /** The player has logged in over a new connection. @param eventSeq the latest event of its user. */
    default void onWelcome(final long eventSeq)
    {
    }

    /** The player has got a seat. @param isRequested false if the master has seated it without a request. */
    default void onSeatGranted(final long eventSeq, final boolean isRequested)
    {
    }

    /** True if the leader of a party requests seats in this game for other players. */
    default boolean isGameOfParties(final String gameType)
    {
        return false;
    }

    /** The master has dropped messages for the player. */
    default void onResync()
    {
    }

    /** The master has removed the user. The player continues as a new user. */
    default void onUserRemoved()
    {
    }
}
