package io.muster.client.facet;

import io.muster.codecs.RefusalCode;

/**
 * A feature of a player. The player notifies all facets in a fixed order, before it calls its own listener. A facet
 * sends through a {@link FacetChannel}, and receives its own messages from a line in the SDK's switch.
 */
public interface Facet
{
    /**
     * The player is connected after a login or a resume. Messages that were sent before may be lost.
     *
     * @param latestEventSeq the user's last event in the master. The player may not have received that event yet.
     */
    default void onWelcome(final long latestEventSeq)
    {
    }

    /** Events were lost, because the user's mailbox was full. */
    default void onResync()
    {
    }

    /** The player has a new seat since this event. A seat in an area that keeps a ticket does not count. */
    default void onSeatGranted(final long eventSeq)
    {
    }

    /** The user is logged out, refused, connected elsewhere or replaced. Its state no longer holds. */
    default void onUserGone(final RefusalCode code)
    {
    }

    /** Handles timers. Called while the player is connected, also for each input and output, so it must be cheap. */
    default void poll(final long nowNs)
    {
    }
}
