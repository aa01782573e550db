package io.muster.game;

/** The reason why a player lost its seat. */
public enum LeaveReason
{
    /** The player requested to leave, or logged out. */
    LEFT,

    /** The player was disconnected for the whole grace time, or did not acknowledge its outputs in time. */
    USER_GONE,

    /** The game has called {@link Stage#releaseSeat}. */
    RELEASED
}
