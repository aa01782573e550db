package io.muster.match.ticket;

import io.muster.codecs.ValueKind;

import java.util.List;

/**
 * An attribute that a rule set declares.
 *
 * @param from the name under which players send it. Several attributes can share it, each with its own default.
 * @param slot its index in {@link Member#values}.
 * @param absent the values that a player without it gets; null if it is required.
 */
public record Attribute(String name, String from, ValueKind kind, int slot, AttributeSource source, double[] absent)
{
    /** The origin of the value. A player cannot set any but its own. */
    public enum AttributeSource
    {
        PLAYER, RATING, PLAYER_ID, LAST_MATCH
    }

    /** True if a player may have no value, which then satisfies every rule. */
    public boolean isOptional()
    {
        return absent != null && absent.length == 1 && Double.isNaN(absent[0]);
    }

    /** Returns the names under which players can send it. PlayFab may write {@code $.a.b} for the path {@code a.b}. */
    public List<String> sentNames()
    {
        return from.matches("\\$\\..+") ? List.of(from, from.substring(2)) : List.of(from);
    }

    public boolean isScalar()
    {
        return kind == ValueKind.NUMBER || kind == ValueKind.STRING;
    }
}
