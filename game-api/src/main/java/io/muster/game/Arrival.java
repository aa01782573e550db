package io.muster.game;

/** The way by which a player has come to its seat, and so the source of its {@link Player#joinData}. */
public enum Arrival
{
    /** The player has asked for the seat, and has chosen the join data. */
    JOINED,

    /** Another instance has sent the player. The join data is from its {@link Game#handOver}. */
    TRANSFERRED,

    /** The transfer of the player has failed. The join data is from the {@link Game#handOver} of this instance. */
    RETURNED
}
