package io.muster.match.expression;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.stream.Collectors;

/** The result of an expression: groups of numbers, usually one group or one for each team. Strings are hashes. */
public final class Values
{
    private static final int SHOWN_MAX = 6;

    private double[] items = new double[16];
    private int[] ends = new int[4];
    private int count;
    private int groups;

    public Values clear()
    {
        count = 0;
        groups = 0;
        return this;
    }

    public void add(final double item)
    {
        if (count == items.length)
        {
            items = Arrays.copyOf(items, 2 * count);
        }
        items[count++] = item;
    }

    /** Ends a group with the items since the previous one. */
    public Values endGroup()
    {
        if (groups == ends.length)
        {
            ends = Arrays.copyOf(ends, 2 * groups);
        }
        ends[groups++] = count;
        return this;
    }

    /** Makes one group of all items. */
    public Values flatten()
    {
        groups = 0;
        return endGroup();
    }

    public int count()
    {
        return count;
    }

    public double get(final int index)
    {
        return items[index];
    }

    public int groups()
    {
        return groups;
    }

    public int from(final int group)
    {
        return group == 0 ? 0 : ends[group - 1];
    }

    public int to(final int group)
    {
        return ends[group];
    }

    public void addAll(final Values others)
    {
        for (int i = 0; i < others.count; i++)
        {
            add(others.items[i]);
        }
    }

    public boolean contains(final double item)
    {
        for (int i = 0; i < count; i++)
        {
            if (items[i] == item)
            {
                return true;
            }
        }
        return false;
    }

    /** Returns how often an item occurs in a group. */
    public int occurrences(final int group, final double item)
    {
        int found = 0;
        for (int i = from(group); i < to(group); i++)
        {
            found += items[i] == item ? 1 : 0;
        }
        return found;
    }

    /** Removes the items that others lack. */
    public void retain(final Values others)
    {
        int kept = 0;
        for (int i = 0; i < count; i++)
        {
            if (others.contains(items[i]))
            {
                items[kept++] = items[i];
            }
        }
        count = kept;
    }

    /** Adds the items that are not here yet. */
    public void addMissing(final Values others)
    {
        for (int i = 0; i < others.count; i++)
        {
            if (!contains(others.items[i]))
            {
                add(others.items[i]);
            }
        }
    }

    /** Sorts a group by insertion, since {@code Arrays.sort} may allocate. */
    void sort(final int group)
    {
        for (int i = from(group) + 1; i < to(group); i++)
        {
            final double item = items[i];
            int at = i;
            while (at > from(group) && items[at - 1] > item)
            {
                items[at] = items[at - 1];
                at--;
            }
            items[at] = item;
        }
    }

    /** Returns a number for people, with up to six digits. */
    public static String format(final double number)
    {
        return Double.isFinite(number) ? BigDecimal.valueOf(number).round(new MathContext(6)).stripTrailingZeros()
            .toPlainString() : "none";
    }

    public long distinct()
    {
        return Arrays.stream(items, 0, count).distinct().count();
    }

    @Override
    public String toString()
    {
        final double[] sorted = Arrays.stream(items, 0, count).distinct().sorted().toArray();
        return sorted.length > SHOWN_MAX ? format(sorted[0]) + " to " + format(sorted[sorted.length - 1]) :
            count == 0 ? "no value" : Arrays.stream(sorted).mapToObj((it) -> format(it))
            .collect(Collectors.joining(", "));
    }
}
