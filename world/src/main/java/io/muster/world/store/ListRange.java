package io.muster.world.store;

/**
 * The entries of a page: those beside a number, in one direction.
 *
 * @param entriesMax is lowered to {@link #ENTRIES_MAX}.
 */
public record ListRange(long number, boolean isAscending, int entriesMax)
{
    public static final int ENTRIES_MAX = 256;

    /** No entries, for a reader of the last number or the read mark. */
    public static final ListRange NONE = after(0, 0);

    public ListRange
    {
        number = Math.max(0, number);
        entriesMax = Math.max(0, Math.min(entriesMax, ENTRIES_MAX));
    }

    /** Returns the entries above a number, the oldest first. 0 starts at the oldest entry that is kept. */
    public static ListRange after(final long number, final int entriesMax)
    {
        return new ListRange(number, true, entriesMax);
    }

    /** Returns the entries below a number, the newest first. {@link Long#MAX_VALUE} starts at the newest entry. */
    public static ListRange before(final long number, final int entriesMax)
    {
        return new ListRange(number, false, entriesMax);
    }
}
