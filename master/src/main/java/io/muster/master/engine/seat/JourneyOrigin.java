package io.muster.master.engine.seat;

/** The requester of a journey. Snapshots store the ordinal, so a new constant is appended. */
public enum JourneyOrigin
{
    PLAYER,
    PARTY,
    GAME,
    MATCH,
    SERVICE
}
