package io.muster.game;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The parameters of one instance, from the request that created it: words and numbers by name, and opaque bytes. They
 * come from a player unless the type forbids {@link GameType#playersMayCreate that}, so a game must validate them.
 * Immutable and thread-safe.
 * <pre>
 *   final String map = stage.parameters().word("map", "forest");
 *   final long rounds = stage.parameters().number("rounds", 3);
 * </pre>
 */
public final class GameParameters
{
    /** Maximum length of {@link #bytes}. */
    public static final int BYTES_MAX = 512;

    /** Maximum number of words and numbers. */
    public static final int ATTRIBUTES_MAX = 8;

    /** No parameters. */
    public static final GameParameters NONE = new GameParameters(Map.of(), new UnsafeBuffer(new byte[0]));

    private final Map<String, Object> attributes;
    private final DirectBuffer bytes;

    private GameParameters(final Map<String, Object> attributes, final DirectBuffer bytes)
    {
        this.attributes = attributes;
        this.bytes = bytes;
    }

    /**
     * Returns parameters whose bytes are the JSON of a record, which {@link #as} reads.
     *
     * @param value may have the fields that a {@link Saved} record may have.
     * @throws IllegalArgumentException when the JSON is longer than {@link #BYTES_MAX}.
     */
    public static GameParameters of(final Record value)
    {
        final DirectBuffer json = Account.RECORDS.bytesOf(value);
        return NONE.withBytes(json, 0, json.capacity());
    }

    /** Returns the record that {@link #of} has written, as {@link Player#joinData(Class)} does; or null. */
    public <T extends Record> T as(final Class<T> record)
    {
        return Account.RECORDS.read(bytes, record);
    }

    /**
     * Returns a copy with one more word.
     *
     * @param name 1 to 12 of {@code a-z 0-9 - _ .}; replaces a value of the same name.
     * @param word made of the same characters.
     * @throws IllegalArgumentException when either is malformed, or there are too many.
     */
    public GameParameters with(final String name, final String word)
    {
        AttributeSchema.requireWord(word);
        return and(name, word);
    }

    /**
     * Returns a copy with one more number.
     *
     * @param name 1 to 12 of {@code a-z 0-9 - _ .}; replaces a value of the same name.
     * @throws IllegalArgumentException when the name is malformed, or there are too many.
     */
    public GameParameters with(final String name, final long number)
    {
        return and(name, number);
    }

    /**
     * Returns a copy with other bytes, which are copied.
     *
     * @throws IllegalArgumentException when there are more than {@link #BYTES_MAX}.
     */
    public GameParameters withBytes(final DirectBuffer buffer, final int offset, final int length)
    {
        if (length > BYTES_MAX)
        {
            throw new IllegalArgumentException("parameters have at most " + BYTES_MAX + " bytes, not " + length);
        }
        return new GameParameters(attributes, BufferCopies.of(buffer, offset, length));
    }

    /** Returns a word, or a default if there is no word of that name. */
    public String word(final String name, final String defaultValue)
    {
        return attributes.get(name) instanceof final String word ? word : defaultValue;
    }

    /** Returns a number, or a default if there is no number of that name. */
    public long number(final String name, final long defaultValue)
    {
        return attributes.get(name) instanceof final Long number ? number : defaultValue;
    }

    /** Returns the opaque bytes, whose format only the game knows; may be empty. */
    public DirectBuffer bytes()
    {
        return bytes;
    }

    /** Returns all words (String) and numbers (Long) by name, in the order in which they were added. */
    public Map<String, Object> attributes()
    {
        return attributes;
    }

    @Override
    public boolean equals(final Object other)
    {
        return other instanceof final GameParameters parameters && attributes.equals(parameters.attributes) &&
            bytes.equals(parameters.bytes);
    }

    @Override
    public int hashCode()
    {
        return 31 * attributes.hashCode() + bytes.hashCode();
    }

    @Override
    public String toString()
    {
        return attributes + " and " + bytes.capacity() + " bytes";
    }

    private GameParameters and(final String name, final Object value)
    {
        AttributeSchema.requireWord(name);
        final Map<String, Object> more = new LinkedHashMap<>(attributes);
        more.put(name, value);
        if (more.size() > ATTRIBUTES_MAX)
        {
            throw new IllegalArgumentException("an instance has at most " + ATTRIBUTES_MAX + " words and numbers");
        }
        return new GameParameters(Collections.unmodifiableMap(more), bytes);
    }
}
