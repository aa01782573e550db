package io.muster.bots;

import io.muster.bots.account.CoinCounts;

/** A player that a {@link io.muster.bots.load.LoadProfile} starts and stops. */
interface ProfilePlayer
{
    /** Logs in; after a logout as a new user. */
    void start();

    /** Finishes the game, leaves it at the given time at the latest, and logs out. */
    void stop(long leaveAtNs);

    /** Drops the connection, and resumes at once. */
    void reconnect();

    void poll(long nowNs);

    /** True while the player has reached a node, and the run must wait for its first seat. */
    boolean isEntering();

    boolean isDone();

    CoinCounts coins();

    /** Ends the waits that the run measures. */
    void closeWaits();

    /** Ends the threads that the player has started. */
    default void close()
    {
    }
}
