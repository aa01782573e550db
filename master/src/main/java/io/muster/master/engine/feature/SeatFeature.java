package io.muster.master.engine.feature;

/**
 * A feature that also follows the seats of users. Most commands change a seat, and a call through an interface with
 * many implementations costs time even if the method is empty. So only these features get the notifications.
 */
public interface SeatFeature extends Feature
{
    /** A user has got its seat. The next message to the user must be the SeatGranted that follows. */
    default void onSeated(final int user)
    {
    }

    /** A user was sent SeatGranted, and so were the users that are seated together with it. */
    default void onSeatGranted(final int user)
    {
    }

    /** A player, but no spectator, is about to lose a seat, which it has or still waits for. */
    default void onUnseated(final int user, final int instance)
    {
    }
}
