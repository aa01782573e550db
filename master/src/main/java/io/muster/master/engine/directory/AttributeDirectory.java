package io.muster.master.engine.directory;

import io.muster.codecs.AttributeKind;
import io.muster.codecs.AttributeRecordDecoder;
import io.muster.codecs.Keyword;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;

import java.util.List;

/**
 * The attributes and tags that each game type has declared, and the field or bit of an instance's record that each name
 * stands for. A game type is identified by its number.
 */
public final class AttributeDirectory
{
    /** Maximum number of attributes of a game type. */
    public static final int ATTRIBUTES_MAX = 8;

    /** Maximum number of tags of a game type. */
    public static final int TAGS_MAX = 64;

    /** The result for an unknown attribute or tag. */
    public static final int NONE = -1;

    private static final int TAG = 3;
    private static final int NUMBERS_PER_TYPE = 128;
    private static final TableDefinition ATTRIBUTES =
        new TableDefinition("attributes", AttributeRecordDecoder.TEMPLATE_ID, AttributeRecordDecoder.BLOCK_LENGTH)
            .limit(GameTypeDirectory.TYPES_MAX * (ATTRIBUTES_MAX + TAGS_MAX))
            .recordBytes(40)
            .firstLevel(4);
    private static final Field NUMBER =
        ATTRIBUTES.id("number", AttributeRecordDecoder.numberEncodingOffset(), Long.BYTES);
    private static final Field NAME = ATTRIBUTES.keyword("name", AttributeRecordDecoder.nameEncodingOffset());
    private static final Field KIND = ATTRIBUTES.words(
        "kind", AttributeRecordDecoder.kindEncodingOffset(), List.of("", "keyword", "integer", "tag"));

    private final Table table;
    private final Slab slab;

    AttributeDirectory(final Tables tables)
    {
        table = tables.add(ATTRIBUTES);
        slab = table.slab();
    }

    /** Returns the number of the attribute with a name, or {@link #NONE}. */
    public int attribute(final int type, final long name)
    {
        return find(type, 0, ATTRIBUTES_MAX, name);
    }

    /** Returns the number of the tag with a name, or {@link #NONE}. */
    public int tag(final int type, final long name)
    {
        return find(type, ATTRIBUTES_MAX, TAGS_MAX, name);
    }

    /** Returns the name of a declared attribute. */
    public long attributeName(final int type, final int attribute)
    {
        return slab.get(table.find(numberOf(type, attribute)), NAME);
    }

    /** Returns the kind of a declared attribute. */
    public AttributeKind kind(final int type, final int attribute)
    {
        return slab.get(table.find(numberOf(type, attribute)), KIND) == AttributeKind.KEYWORD.value() ?
            AttributeKind.KEYWORD : AttributeKind.INTEGER;
    }

    /** Returns the name of a declared tag. */
    public long tagName(final int type, final int tag)
    {
        return slab.get(table.find(numberOf(type, ATTRIBUTES_MAX + tag)), NAME);
    }

    /** True if a game type has, or could add, an attribute with this name and kind. */
    public boolean mayHaveAttribute(final int type, final long name, final AttributeKind kind)
    {
        final int attribute = attribute(type, name);
        return tag(type, name) == NONE && (attribute == NONE || kind(type, attribute) == kind);
    }

    /** True if a game type has, or could add, a tag with this name. */
    public boolean mayHaveTag(final int type, final long name)
    {
        return attribute(type, name) == NONE;
    }

    /** Returns the number of attributes of a game type. */
    public int attributeCount(final int type)
    {
        return count(type, 0, ATTRIBUTES_MAX);
    }

    /** Returns the number of tags of a game type. */
    public int tagCount(final int type)
    {
        return count(type, ATTRIBUTES_MAX, TAGS_MAX);
    }

    /** Adds an attribute to a game type, unless it has it already. */
    public void addAttribute(final int type, final long name, final AttributeKind kind)
    {
        if (attribute(type, name) == NONE)
        {
            check(attributeCount(type) < ATTRIBUTES_MAX);
            open(numberOf(type, attributeCount(type)), name, kind.value());
        }
    }

    /** Adds a tag to a game type, unless it has it already. */
    public void addTag(final int type, final long name)
    {
        if (tag(type, name) == NONE)
        {
            check(tagCount(type) < TAGS_MAX);
            open(numberOf(type, ATTRIBUTES_MAX + tagCount(type)), name, TAG);
        }
    }

    /** Removes all attributes and tags of a game type. No instance may have any of them set. */
    public void clear(final int type)
    {
        for (int i = 0; i < ATTRIBUTES_MAX + TAGS_MAX; i++)
        {
            final int slot = table.find(numberOf(type, i));
            if (slot != Slab.NONE)
            {
                table.remove(slot);
            }
        }
    }

    /** Returns the table of attributes and tags. */
    public Table table()
    {
        return table;
    }

    private void open(final long number, final long name, final int kind)
    {
        check(!slab.isFull() && Keyword.isKeyword(name));
        final int slot = table.allocate();
        slab.put(slot, NUMBER, number);
        slab.put(slot, NAME, name);
        slab.put(slot, KIND, kind);
        table.link(slot);
    }

    /** Searches by number. The numbers have no gaps, so the first missing one ends the search. */
    private int find(final int type, final int first, final int countMax, final long name)
    {
        for (int i = 0; i < countMax; i++)
        {
            final int slot = table.find(numberOf(type, first + i));
            if (slot == Slab.NONE)
            {
                return NONE;
            }
            if (slab.get(slot, NAME) == name)
            {
                return i;
            }
        }
        return NONE;
    }

    private int count(final int type, final int first, final int countMax)
    {
        int count = 0;
        while (count < countMax && table.find(numberOf(type, first + count)) != Slab.NONE)
        {
            count++;
        }
        return count;
    }

    private static void check(final boolean isValid)
    {
        if (!isValid)
        {
            throw new IllegalStateException("the game has too many attributes or tags, or one has no name");
        }
    }

    private static long numberOf(final int type, final int index)
    {
        return (long)type * NUMBERS_PER_TYPE + index + 1;
    }
}
