package io.muster.failover.simulation.player;

/** State of a player's connection. */
enum PlayerState
{
    /** It has no connection. */
    AWAY,
    /** It has sent {@code Login} or {@code Resume}. */
    ENTERING,
    /** It has received {@code Welcome}. */
    IN
}
