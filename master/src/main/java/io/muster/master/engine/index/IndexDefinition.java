package io.muster.master.engine.index;

import io.muster.master.engine.slab.Field;

import java.util.List;

/**
 * The definition of an index.
 *
 * @param kind   the queries that the index supports.
 * @param field  the field of the table that is indexed.
 * @param within the fields whose values are sorted separately; for RANKED the key; otherwise empty.
 * @param level  the first feature level that has a GROUP, because its links are part of the records; else 0.
 */
public record IndexDefinition(Kind kind, Field field, List<Field> within, int level)
{
    /** @throws IllegalArgumentException if the fields are not adjacent in one word. */
    public IndexDefinition
    {
        if (kind == Kind.SORTED_WITHIN && !isWord(field, within))
        {
            throw new IllegalArgumentException(
                "the sorted field must be the first half of a word, and the other fields must follow it without a gap");
        }
    }

    /** Creates a definition over one field. */
    public IndexDefinition(final Kind kind, final Field field)
    {
        this(kind, field, List.of(), 0);
    }

    private static boolean isWord(final Field field, final List<Field> within)
    {
        boolean isWord = field.bytes() == Integer.BYTES && field.offset() % Long.BYTES == 0 && !within.isEmpty();
        int end = field.offset() + Integer.BYTES;
        for (final Field part : within)
        {
            isWord &= part.offset() == end && part.bytes() <= Integer.BYTES;
            end += part.bytes();
        }
        return isWord && end <= field.offset() + Long.BYTES;
    }

    /** True if a change of the field at an offset of the record affects this index. */
    public boolean covers(final int offset)
    {
        boolean isOver = offset == field.offset();
        for (final Field part : within)
        {
            isOver |= offset == part.offset();
        }
        return isOver;
    }

    /**
     * Returns the bits of one of the other fields in the second half of the word.
     *
     * @return the value, shifted to the field's place.
     */
    public int withinBits(final Field part, final long value)
    {
        final int shift = (part.offset() - field.offset() - Integer.BYTES) * Byte.SIZE;
        final long mask = (1L << part.bytes() * Byte.SIZE) - 1;
        return (int)((value & mask) << shift);
    }

    /** The kind of an index. */
    public enum Kind
    {
        /** At most one record for each number. */
        UNIQUE,
        /** At most one record for each text. */
        UNIQUE_TEXT,
        /** All records with the same number. */
        GROUP,
        /** All records, sorted by a number. */
        SORTED,
        /** The records whose number is not 0, sorted by it; for numbers that few records have. */
        SORTED_NONZERO,
        /**
         * All records, sorted by a number separately for each combination of other fields: for example, by rating for
         * each node and state. The fields share one word of the record, and the index sorts by that word (see
         * {@link PackedPair}). The number comes first, at a multiple of 8, and the other fields follow it without a
         * gap. The rest of the word is unused.
         */
        SORTED_WITHIN,
        /** All records with the same small number, counted and sorted by a unique key of two words. */
        RANKED,
        /** All records with a tag. */
        BITMAP
    }
}
