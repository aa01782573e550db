package io.muster.bots.load;

/** The counts of a {@link LoadInterval}. All can be added over time and over processes. */
public enum LoadCount
{
    /** Players that are logged in and connected at the end of a second. */
    PLAYER_SECONDS,
    /** Players that have a seat at the end of a second. */
    SEAT_SECONDS,
    /** Logins and resumes. */
    LOGINS,
    /** Seats granted. */
    JOINS,
    PACKETS_SENT,
    PACKETS_RECEIVED,
    /** Actions of a script that were impossible, such as an input after the end of its game. */
    ACTIONS_SKIPPED,
    /** Times that all players dropped their connections. */
    STORMS
}
