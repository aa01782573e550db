package io.muster.game;

import java.util.stream.Stream;

/**
 * The way in which an instance was created: by matchmaking, as the room of a player, or as the layer of an area. A test
 * passes it to a {@link Rehearsal}; a game reads it from its {@link Stage} and its {@link Room}.
 *
 * @param matchId    the match for which the instance was created, or 0.
 * @param queue      the queue of that match, or empty.
 * @param code       the code of the room, or empty.
 * @param isUnlisted true if the room is unlisted at first.
 * @param area       the area of which the instance is a layer, or empty.
 */
public record Origin(long matchId, String queue, String code, boolean isUnlisted, String area)
{
    /** A listed room without a code. */
    public static final Origin NONE = room("", false);

    /** @throws IllegalArgumentException when the queue, the code or the area is neither empty nor a word. */
    public Origin
    {
        Stream.of(queue, code, area).filter((text) -> !text.isEmpty()).forEach(AttributeSchema::requireWord);
    }

    /** Returns the origin of an instance that matchmaking has created. */
    public static Origin match(final long matchId, final String queue)
    {
        return new Origin(matchId, queue, "", false, "");
    }

    /** Returns the origin of a layer. */
    public static Origin layer(final String area)
    {
        return new Origin(0, "", "", false, area);
    }

    /** Returns the origin of a room that a player has created. */
    public static Origin room(final String code, final boolean isUnlisted)
    {
        return new Origin(0, "", code, isUnlisted, "");
    }
}
