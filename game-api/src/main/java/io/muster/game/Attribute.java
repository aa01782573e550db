package io.muster.game;

/**
 * A value by which players and operators find and order the instances of a game.
 *
 * @param name 1 to 12 of {@code a-z 0-9 - _ .}, and none of the reserved names in {@link
 * AttributeSchema#RESERVED_NAMES}.
 * @param kind the type of the values.
 */
public record Attribute(String name, AttributeKind kind)
{
    /** An attribute whose values are words, such as the name of a map: 1 to 12 of {@code a-z 0-9 - _ .}. */
    public static Attribute word(final String name)
    {
        return new Attribute(name, AttributeKind.WORD);
    }

    /** An attribute whose values are whole numbers, such as a rating. */
    public static Attribute number(final String name)
    {
        return new Attribute(name, AttributeKind.NUMBER);
    }
}
