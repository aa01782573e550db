package io.muster.game;

/**
 * The attributes and tags of an instance, by which players and operators find it. The game type declares their names.
 * The game sets values at any time. Changes are sent to the master at the end of a tick, at most once a second.
 * <p>
 * At first nothing is set. Setting the same value again is cheap, so a game need not remember what it has set.
 */
public final class InstanceDescription
{
    private final AttributeSchema schema;
    private final String[] words;
    private final long[] numbers;
    private long attributesSet;
    private long tags;
    private boolean isChanged;

    /** Creates a description in which nothing is set. */
    public InstanceDescription(final AttributeSchema schema)
    {
        this.schema = schema;
        words = new String[schema.attributes().size()];
        numbers = new long[schema.attributes().size()];
    }

    /**
     * Sets an attribute to a word.
     *
     * @throws IllegalArgumentException when the game type declares no such word attribute, or the word is malformed.
     */
    public InstanceDescription set(final String attribute, final String word)
    {
        final int number = require(attribute, AttributeKind.WORD);
        if (!isSet(number) || !words[number].equals(word))
        {
            AttributeSchema.requireWord(word);
            words[number] = word;
            change(number);
        }
        return this;
    }

    /**
     * Sets an attribute to a number.
     *
     * @throws IllegalArgumentException when the game type declares no such number attribute.
     */
    public InstanceDescription set(final String attribute, final long value)
    {
        final int number = require(attribute, AttributeKind.NUMBER);
        if (!isSet(number) || numbers[number] != value)
        {
            numbers[number] = value;
            change(number);
        }
        return this;
    }

    /**
     * Removes the value of an attribute.
     *
     * @throws IllegalArgumentException when the game type declares no such attribute.
     */
    public InstanceDescription clear(final String attribute)
    {
        final int number = schema.attribute(attribute);
        require(number != AttributeSchema.NONE, "attribute", attribute);
        isChanged |= isSet(number);
        attributesSet &= ~(1L << number);
        return this;
    }

    /**
     * Sets a tag, or removes it.
     *
     * @throws IllegalArgumentException when the game type declares no such tag.
     */
    public InstanceDescription tag(final String tag, final boolean isOn)
    {
        final int number = schema.tag(tag);
        require(number != AttributeSchema.NONE, "tag", tag);
        isChanged |= isTagged(number) != isOn;
        tags = isOn ? tags | 1L << number : tags & ~(1L << number);
        return this;
    }

    /** Returns the word of an attribute, or null if it is not set. */
    public String word(final String attribute)
    {
        final int number = require(attribute, AttributeKind.WORD);
        return isSet(number) ? words[number] : null;
    }

    /** Returns the number of an attribute, or a default if it is not set. */
    public long number(final String attribute, final long defaultValue)
    {
        final int number = require(attribute, AttributeKind.NUMBER);
        return isSet(number) ? numbers[number] : defaultValue;
    }

    /** True if a tag is set. */
    public boolean isTagged(final String tag)
    {
        final int number = schema.tag(tag);
        require(number != AttributeSchema.NONE, "tag", tag);
        return isTagged(number);
    }

    /** For the host: returns the declared attributes and tags. */
    public AttributeSchema schema()
    {
        return schema;
    }

    /** For the host: true if anything has changed since {@link #markSent}. */
    public boolean isChanged()
    {
        return isChanged;
    }

    /** For the host: marks all values as sent to the master. */
    public void markSent()
    {
        isChanged = false;
    }

    /** For the host: returns the number of attributes that are set. */
    public int attributeCount()
    {
        return Long.bitCount(attributesSet);
    }

    /** For the host: true if the attribute with this number is set. */
    public boolean isSet(final int attribute)
    {
        return (attributesSet & 1L << attribute) != 0;
    }

    /** For the host: returns the value of the word attribute with this number, which must be set. */
    public String word(final int attribute)
    {
        return words[attribute];
    }

    /** For the host: returns the value of the number attribute with this number, which must be set. */
    public long number(final int attribute)
    {
        return numbers[attribute];
    }

    /** For the host: returns the number of tags that are set. */
    public int tagCount()
    {
        return Long.bitCount(tags);
    }

    /** For the host: true if the tag with this number is set. */
    public boolean isTagged(final int tag)
    {
        return (tags & 1L << tag) != 0;
    }

    /** For the host: returns the tags as a bit set; bit n is the tag with number n. */
    public long tags()
    {
        return tags;
    }

    /** For the host: sets these tags and no others, and clears all attributes. */
    public void restore(final long setTags)
    {
        tags = setTags;
        attributesSet = 0;
    }

    /** For the host: copies all values from another description of the same game type. */
    public void restore(final InstanceDescription from)
    {
        System.arraycopy(from.words, 0, words, 0, words.length);
        System.arraycopy(from.numbers, 0, numbers, 0, numbers.length);
        attributesSet = from.attributesSet;
        tags = from.tags;
    }

    private void change(final int attribute)
    {
        attributesSet |= 1L << attribute;
        isChanged = true;
    }

    private int require(final String attribute, final AttributeKind kind)
    {
        final int number = schema.attribute(attribute);
        require(number != AttributeSchema.NONE && schema.attributes().get(number).kind() == kind,
            kind == AttributeKind.WORD ? "word attribute" : "number attribute", attribute);
        return number;
    }

    private static void require(final boolean condition, final String what, final String name)
    {
        if (!condition)
        {
            throw new IllegalArgumentException("the game type declares no " + what + " named " + name);
        }
    }
}
