package io.muster.game;

import java.util.stream.Stream;

/**
 * The way in which an instance was created: by matchmaking, or as the room of a player. A test passes it to a
 * {@link Rehearsal}; a game reads it from its {@link Stage} and its {@link Room}.
 *
 * @param matchId    the match for which the instance was created, or 0.
 * @param queue      the queue of that match, or empty.
 * @param code       the code of the room, or empty.
 * @param isUnlisted true if the room is unlisted at first.
 */
public record Origin(long matchId, String queue, String code, boolean isUnlisted)
{
    /** A listed room without a code. */
    public static final Origin NONE = room("", false);

    /** @throws IllegalArgumentException when the queue or the code is neither empty nor a word. */
    public Origin
    {
        Stream.of(queue, code).filter((text) -> !text.isEmpty()).forEach(AttributeSchema::requireWord);
    }

    /** Returns the origin of an instance that matchmaking has created. */
    public static Origin match(final long matchId, final String queue)
    {
        return new Origin(matchId, queue, "", false);
    }

    /** Returns the origin of a room that a player has created. */
    public static Origin room(final String code, final boolean isUnlisted)
    {
        return new Origin(0, "", code, isUnlisted);
    }
}
