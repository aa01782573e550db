package io.muster.node.playername;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

/** The properties of characters in {@code characters.properties}. Constant after the load. */
final class CharacterTable
{
    static final int ZERO_WIDTH_NON_JOINER = 0x200C;
    static final int ZERO_WIDTH_JOINER = 0x200D;

    private static final String FILE = "characters.properties";
    private static final String LIKE = "like.";
    private static final int HEXADECIMAL = 16;

    final BitSet later;
    final BitSet ignorable;
    final BitSet joinsNext;
    final BitSet joinsPrevious;
    final BitSet virama;
    final BitSet linker;
    final BitSet consonant;
    private final Map<Integer, String> lookalikes = new HashMap<>();

    CharacterTable()
    {
        final Properties properties = load();
        later = setOf(properties.getProperty("later"));
        ignorable = setOf(properties.getProperty("ignorable"));
        joinsNext = setOf(properties.getProperty("joinsNext"));
        joinsPrevious = setOf(properties.getProperty("joinsPrevious"));
        virama = setOf(properties.getProperty("virama"));
        linker = setOf(properties.getProperty("linker"));
        consonant = setOf(properties.getProperty("consonant"));
        for (final String name : properties.stringPropertyNames())
        {
            if (name.startsWith(LIKE))
            {
                setOf(properties.getProperty(name)).stream()
                    .forEach((character) -> lookalikes.put(character, name.substring(LIKE.length())));
            }
        }
    }

    /** Returns the Latin text that looks like a character, or the character itself. */
    String lookalike(final int character)
    {
        final String text = lookalikes.get(character);
        return text == null ? Character.toString(character) : text;
    }

    /** True for the two characters that only control how their neighbours are joined. */
    static boolean isJoiner(final int character)
    {
        return character == ZERO_WIDTH_NON_JOINER || character == ZERO_WIDTH_JOINER;
    }

    private static Properties load()
    {
        final Properties properties = new Properties();
        try (InputStream file = CharacterTable.class.getResourceAsStream(FILE))
        {
            properties.load(file);
            return properties;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static BitSet setOf(final String ranges)
    {
        final BitSet set = new BitSet();
        for (final String range : ranges.trim().split("\\s+"))
        {
            final int dash = range.indexOf('-');
            final int first = Integer.parseInt(dash < 0 ? range : range.substring(0, dash), HEXADECIMAL);
            set.set(first, 1 + (dash < 0 ? first : Integer.parseInt(range.substring(dash + 1), HEXADECIMAL)));
        }
        return set;
    }
}
