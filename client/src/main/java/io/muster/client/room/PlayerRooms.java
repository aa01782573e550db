package io.muster.client.room;

import io.muster.client.request.InstanceOptions;

/**
 * Finds and enters rooms. A room is an instance of a game, as players see it.
 * <p>
 * Each method that enters a room is a request like {@code Player.join}. It returns the number of the request, or 0 if
 * eight have no reply yet or the player is not logged in. The player's listener gets {@code onSeatGranted} or {@code
 * onRequestRefused}.
 */
public interface PlayerRooms
{
    /** Joins or creates a room with the default options. */
    default long joinOrCreate(final String gameType)
    {
        return joinOrCreate(gameType, InstanceOptions.DEFAULT);
    }

    /**
     * Joins an open, listed room that was created with the same game, seats, attributes and parameters. Creates such a
     * room if there is none. Two players who call this at once share one room.
     */
    long joinOrCreate(String gameType, InstanceOptions options);

    /** Creates a listed room with the default options. */
    default long create(final String gameType)
    {
        return create(gameType, InstanceOptions.DEFAULT);
    }

    /** Creates a listed room without a code. */
    default long create(final String gameType, final InstanceOptions options)
    {
        return create(gameType, options, RoomAccess.LISTED);
    }

    /** Creates a room and takes a seat in it. {@code Player.roomCode} then returns its code. */
    long create(String gameType, InstanceOptions options, RoomAccess access);

    /** Joins by a code, without join data. */
    default long joinByCode(final String code)
    {
        return joinByCode(code, new byte[0]);
    }

    /**
     * Takes a seat in the room that has a code. Any other text is refused with {@code CODE_UNKNOWN}.
     *
     * @param code     as the user has typed it; case, blanks and hyphens do not matter.
     * @param joinData up to 256 bytes about this player for the game.
     */
    long joinByCode(String code, byte[] joinData);

    /** Spectates without join data. */
    default long spectate(final long instanceId)
    {
        return spectate(instanceId, new byte[0]);
    }

    /** Receives the broadcasts of a game without a seat, until {@code Player.leave}. A spectator sends no inputs. */
    long spectate(long instanceId, byte[] joinData);

    /** Spectates the room that has a code; see {@link #joinByCode(String, byte[])}. */
    long spectateByCode(String code, byte[] joinData);

    /**
     * Reads a list of rooms once. The listener gets one call, unless the user is logged out or replaced before.
     *
     * @return false if another query is pending or the player is not logged in.
     */
    boolean find(RoomQuery query, RoomListener listener);

    /**
     * Watches a list of rooms. The listener gets the whole list at first and after each change. A watch outlives
     * connections and logins, and ends when it is closed or refused.
     *
     * @throws IllegalArgumentException if the query starts {@link RoomQuery#after} a room.
     */
    RoomWatch watch(RoomQuery query, RoomListener listener);
}
