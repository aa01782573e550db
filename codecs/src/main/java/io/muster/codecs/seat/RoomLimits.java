package io.muster.codecs.seat;

/** The constants of rooms that are not types of the schema. */
public final class RoomLimits
{
    /** The number of the seat in all messages about a spectator. No real seat has it. */
    public static final short SPECTATOR_SEAT = 254;
    /** Upper limit of the spectators that a game type may allow in one instance. */
    public static final int SPECTATORS_MAX = 1_000;
    /** The number of characters of a room's code. */
    public static final int CODE_LENGTH = 6;

    private RoomLimits()
    {
    }
}
