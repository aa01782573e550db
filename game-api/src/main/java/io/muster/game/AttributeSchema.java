package io.muster.game;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The attributes and tags of a game type, validated and numbered. Immutable and thread-safe. */
public final class AttributeSchema
{
    /** Maximum number of attributes of a game type. */
    public static final int ATTRIBUTES_MAX = 8;

    /** Maximum number of tags of a game type. */
    public static final int TAGS_MAX = 64;

    /** Reserved names: every instance can be found by these. */
    public static final Set<String> RESERVED_NAMES =
        Set.of("id", "node", "type", "state", "seats-max", "seats-free", "created-ms", "tag");

    /** No such attribute or tag. */
    static final int NONE = -1;

    private static final int WORD_LENGTH_MAX = 12;

    private final List<Attribute> attributes;
    private final List<String> tags;

    /** @throws IllegalArgumentException when a name is malformed, reserved or duplicated, or there are too many. */
    public AttributeSchema(final GameType type)
    {
        attributes = List.copyOf(type.attributes());
        tags = List.copyOf(type.tags());
        require(attributes.size() <= ATTRIBUTES_MAX, "more than " + ATTRIBUTES_MAX + " attributes");
        require(tags.size() <= TAGS_MAX, "more than " + TAGS_MAX + " tags");
        final Set<String> names = new HashSet<>(RESERVED_NAMES);
        attributes.forEach((attribute) -> requireNew(names, attribute.name()));
        tags.forEach((tag) -> requireNew(names, tag));
        require(attributes.stream().noneMatch((it) -> it.kind() == null), "an attribute without a kind");
    }

    /** True if a text is a valid word of an attribute, tag or parameter: 1 to 12 of {@code a-z 0-9 - _ .}. */
    public static boolean isWord(final String text)
    {
        for (int i = 0; i < text.length(); i++)
        {
            final char it = text.charAt(i);
            if ((it < 'a' || it > 'z') && (it < '0' || it > '9') && it != '-' && it != '_' && it != '.')
            {
                return false;
            }
        }
        return !text.isEmpty() && text.length() <= WORD_LENGTH_MAX;
    }

    /** Returns the attributes in the order of their numbers. */
    public List<Attribute> attributes()
    {
        return attributes;
    }

    /** Returns the tags in the order of their numbers. */
    public List<String> tags()
    {
        return tags;
    }

    /** True if the game type declares no attributes and no tags. */
    public boolean isEmpty()
    {
        return attributes.isEmpty() && tags.isEmpty();
    }

    static void requireWord(final String text)
    {
        if (text == null || !isWord(text))
        {
            throw new IllegalArgumentException("'" + text + "' is not 1 to 12 of a-z 0-9 - _ .");
        }
    }

    int attribute(final String name)
    {
        for (int i = 0; i < attributes.size(); i++)
        {
            if (attributes.get(i).name().equals(name))
            {
                return i;
            }
        }
        return NONE;
    }

    int tag(final String name)
    {
        return tags.indexOf(name);
    }

    private static void requireNew(final Set<String> names, final String name)
    {
        require(name != null && isWord(name), "'" + name + "', which is not 1 to 12 of a-z 0-9 - _ .");
        require(names.add(name), "the name " + name + " twice, or it is reserved");
    }

    private static void require(final boolean condition, final String what)
    {
        if (!condition)
        {
            throw new IllegalArgumentException("the game type declares " + what);
        }
    }
}
