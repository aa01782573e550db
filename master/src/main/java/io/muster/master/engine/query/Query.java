package io.muster.master.engine.query;

import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.slab.TextKey;
import org.agrona.DirectBuffer;

/**
 * A query of one table: conditions, an order, a limit, and the key after which an earlier page ended. Objects are
 * reused.
 */
public final class Query
{
    /** Maximum number of conditions: eight of the client, and those that they imply. */
    public static final int CONDITIONS_MAX = 12;

    /** Maximum number of records in a page. */
    public static final int PAGE_MAX = 100;

    private static final int TEXT_WORDS_MAX = 8;

    private final Condition[] conditions = new Condition[CONDITIONS_MAX];
    private int size;
    private Field order;
    private int limit;
    private boolean isContinued;
    private long afterValue;
    private long afterKey;

    /** Creates a query without conditions. */
    public Query()
    {
        for (int i = 0; i < CONDITIONS_MAX; i++)
        {
            conditions[i] = new Condition();
        }
        reset();
    }

    /** Removes all conditions, and sets slot order and the limit {@link #PAGE_MAX}. */
    public Query reset()
    {
        size = 0;
        order = null;
        limit = PAGE_MAX;
        isContinued = false;
        return this;
    }

    /** Requires a number to be equal to a value. */
    public Query equalTo(final Field field, final long value)
    {
        return between(field, value, value);
    }

    /**
     * Requires a number to be in a range, both ends included.
     *
     * @throws IllegalStateException beyond {@link #CONDITIONS_MAX}.
     */
    public Query between(final Field field, final long low, final long high)
    {
        final Condition condition = add(Condition.Test.BETWEEN, field);
        condition.low = low;
        condition.high = high;
        return this;
    }

    /** Requires a text to be equal to another one. */
    public Query equalTo(final Field field, final DirectBuffer text, final int offset, final int length)
    {
        final Condition condition = add(Condition.Test.TEXT, field);
        condition.text = text;
        condition.textOffset = offset;
        condition.textLength = length;
        for (int i = 0; i < field.bytes() / Long.BYTES; i++)
        {
            condition.words[i] = TextKey.word(text, offset, length, i * Long.BYTES);
        }
        return this;
    }

    /** Requires all of these tags. */
    public Query tagged(final Field field, final long tags)
    {
        add(Condition.Test.TAGGED, field).low = tags;
        return this;
    }

    /** Sorts by a number for which the table has a sorted index. */
    public Query orderBy(final Field field)
    {
        order = field;
        return this;
    }

    /** Sets the maximum number of records, from 1 to {@link #PAGE_MAX}. */
    public Query limit(final int records)
    {
        limit = records;
        return this;
    }

    /**
     * Continues after the last record of an earlier {@link ResultPage}.
     *
     * @param value of the sorted field, or 0 in slot order.
     * @param key   the id, or the slot in slot order.
     */
    public Query after(final long value, final long key)
    {
        isContinued = true;
        afterValue = value;
        afterKey = key;
        return this;
    }

    /** True if a record matches all conditions. */
    public boolean matches(final Slab slab, final int slot)
    {
        return matches(slab, slot, -1);
    }

    int size()
    {
        return size;
    }

    Condition condition(final int index)
    {
        return conditions[index];
    }

    Field order()
    {
        return order;
    }

    int limit()
    {
        return limit;
    }

    boolean isContinued()
    {
        return isContinued;
    }

    long afterValue()
    {
        return afterValue;
    }

    long afterKey()
    {
        return afterKey;
    }

    /** True if a record matches all conditions except one that the access path satisfies (-1 for none). */
    boolean matches(final Slab slab, final int slot, final int satisfied)
    {
        for (int i = 0; i < size; i++)
        {
            if (i != satisfied && !conditions[i].matches(slab, slot))
            {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns the records that match all conditions except one that the access path satisfies (-1 for none): a bit for
     * each, from the lowest.
     * <p>
     * No branch depends on the content of a record, so the processor loads many records in parallel. Records that are
     * in no cache together cost little more than one.
     *
     * @param count at most 64.
     */
    long matching(final Slab slab, final int[] slots, final int count, final int satisfied)
    {
        long matched = -1L >>> Long.SIZE - count;
        for (int i = 0; i < size; i++)
        {
            if (i != satisfied)
            {
                matched &= conditions[i].matching(slab, slots, count);
            }
        }
        return matched;
    }

    private Condition add(final Condition.Test test, final Field field)
    {
        if (size == CONDITIONS_MAX)
        {
            throw new IllegalStateException("at most " + CONDITIONS_MAX + " conditions");
        }
        final Condition condition = conditions[size++];
        condition.test = test;
        condition.field = field;
        return condition;
    }

    /** One condition of a query. */
    static final class Condition
    {
        final long[] words = new long[TEXT_WORDS_MAX];
        Test test;
        Field field;
        long low;
        long high;
        DirectBuffer text;
        int textOffset;
        int textLength;

        private long matching(final Slab slab, final int[] slots, final int count)
        {
            if (test == Test.BETWEEN)
            {
                return between(slab, slots, count);
            }
            long matched = 0;
            for (int i = 0; i < count; i++)
            {
                matched |= matches(slab, slots[i]) ? 1L << i : 0;
            }
            return matched;
        }

        /** Compares by the sign of a difference. If the difference overflows, the sign of the first number decides. */
        private long between(final Slab slab, final int[] slots, final int count)
        {
            long matched = 0;
            for (int i = 0; i < count; i++)
            {
                final long value = slab.get(slots[i], field);
                matched |= (~(isBelow(value, low) | isBelow(high, value)) & 1) << i;
            }
            return matched;
        }

        /** Returns 1 if the first number is lower, otherwise 0, without a branch (Hacker's Delight, 2-12). */
        private static long isBelow(final long one, final long other)
        {
            return (one & ~other | (~(one ^ other) & one - other)) >>> Long.SIZE - 1;
        }

        boolean matches(final Slab slab, final int slot)
        {
            return switch (test)
            {
                case BETWEEN ->
                {
                    final long value = slab.get(slot, field);
                    yield value >= low && value <= high;
                }
                case TAGGED -> (slab.get(slot, field) & low) == low;
                case TEXT -> isTextOf(slab, slot);
            };
        }

        private boolean isTextOf(final Slab slab, final int slot)
        {
            for (int at = 0; at < field.bytes(); at += Long.BYTES)
            {
                if (slab.getLong(slot, field.offset() + at) != words[at / Long.BYTES])
                {
                    return false;
                }
            }
            return textLength <= field.bytes();
        }

        /** The kind of a condition. */
        enum Test
        {
            BETWEEN,
            TEXT,
            TAGGED
        }
    }
}
