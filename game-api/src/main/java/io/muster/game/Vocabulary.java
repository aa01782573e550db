package io.muster.game;

import io.muster.codecs.Keyword;

import java.util.List;
import java.util.Set;

/**
 * The attributes and tags of a game type in release 022749e: a view of an {@link AttributeSchema}.
 *
 * @deprecated use {@link AttributeSchema}.
 */
@Deprecated
public final class Vocabulary
{
    public static final int ATTRIBUTES_MAX = AttributeSchema.ATTRIBUTES_MAX;
    public static final int TAGS_MAX = AttributeSchema.TAGS_MAX;
    public static final Set<String> TAKEN = AttributeSchema.RESERVED_NAMES;

    final AttributeSchema schema;

    public Vocabulary(final GameType type)
    {
        this(new AttributeSchema(type));
    }

    Vocabulary(final AttributeSchema schema)
    {
        this.schema = schema;
    }

    public List<Attribute> attributes()
    {
        return schema.attributes();
    }

    public int tagCount()
    {
        return schema.tags().size();
    }

    /** Returns the name of an attribute, encoded as in messages. */
    public long attributeName(final int attribute)
    {
        return Keyword.of(schema.attributes().get(attribute).name());
    }

    /** Returns the name of a tag, encoded as in messages. */
    public long tagName(final int tag)
    {
        return Keyword.of(schema.tags().get(tag));
    }

    public boolean isEmpty()
    {
        return schema.isEmpty();
    }
}
