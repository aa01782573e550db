package io.muster.master.engine.table;

import io.muster.codecs.Keyword;
import io.muster.master.engine.slab.Field;

import java.util.List;

/** A field of a table, and the words that queries may compare it with. */
public final class Column
{
    private final Field field;
    private final ColumnType type;
    private final long keyword;
    private final long[] words;

    Column(final Field field, final ColumnType type, final List<String> words)
    {
        this.field = field;
        this.type = type;
        keyword = isPublic() ? Keyword.of(field.name()) : Keyword.NONE;
        this.words = words.stream().mapToLong((word) -> word.isEmpty() ? Keyword.NONE : Keyword.of(word)).toArray();
    }

    /** Returns the field of the record. */
    public Field field()
    {
        return field;
    }

    /** True if queries may name the field. */
    public boolean isPublic()
    {
        return type != ColumnType.INTERNAL;
    }

    /** Returns the type of the field. */
    public ColumnType type()
    {
        return type;
    }

    /** Returns the name of the field in queries, or NONE if they may not name it. */
    public long keyword()
    {
        return keyword;
    }

    /** True if the field contains the number of a word. */
    public boolean holdsWords()
    {
        return words.length > 0;
    }

    /** True if the field contains a number that can be compared and sorted. */
    public boolean holdsNumbers()
    {
        return !holdsWords() && !field.isText() && type != ColumnType.GAME_TYPE;
    }

    /** True if records can be returned in the order of the field; game types are in the order of their numbers. */
    public boolean canOrder()
    {
        return holdsNumbers() || type == ColumnType.GAME_TYPE;
    }

    /** Returns the word with a number, or NONE. */
    public long wordOf(final long number)
    {
        return number >= 0 && number < words.length ? words[(int)number] : Keyword.NONE;
    }

    /** Returns the number of a word, or -1. */
    public int numberOf(final long word)
    {
        for (int i = 0; i < words.length; i++)
        {
            if (word != Keyword.NONE && words[i] == word)
            {
                return i;
            }
        }
        return -1;
    }

    /** The type of a field. */
    public enum ColumnType
    {
        /** A number or text that queries may not name, and results do not show. */
        INTERNAL,
        /** A number, or a text in a field of more than 8 bytes. */
        VALUE,
        /** The number of a word. */
        WORDS,
        /** 1 for yes, 0 for no. */
        FLAG,
        /** A Keyword. */
        KEYWORD,
        /** The number of a game type; queries and results have its name. */
        GAME_TYPE
    }
}
