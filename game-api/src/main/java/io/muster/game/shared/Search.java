package io.muster.game.shared;

import java.util.ArrayList;
import java.util.List;

/**
 * A search for the shared owners that have saved a record with {@link Listed} components.
 * <pre>
 *   call.list(Search.of(Lot.class, "price").where("slot", Slot.HEAD).after(cursor))
 * </pre>
 * Each method changes and returns this object.
 */
public final class Search<T extends Record>
{
    /** The owners of one page. A larger size is lowered to this limit. */
    public static final int SIZE_MAX = 50;

    private final List<List<Object>> conditions = new ArrayList<>();
    private final Class<T> record;
    private final String order;

    private boolean isDescending;
    private String cursor = "";
    private int size = 20;

    private Search(final Class<T> record, final String order)
    {
        this.record = record;
        this.order = order;
    }

    /** Returns a search in the order of a listed number, the lowest first. */
    public static <T extends Record> Search<T> of(final Class<T> record, final String order)
    {
        return new Search<>(record, order);
    }

    /** Puts the highest number first. */
    public Search<T> descending()
    {
        isDescending = true;
        return this;
    }

    /** Keeps the owners whose listed component has a value. */
    public Search<T> where(final String component, final Object value)
    {
        conditions.add(List.of(component, value));
        return this;
    }

    /** Keeps the owners whose listed number is in a range, with both ends. */
    public Search<T> where(final String component, final long min, final long max)
    {
        conditions.add(List.of(component, min, max));
        return this;
    }

    /** Continues behind a page. @param next {@link SearchPage#next}, which may come from a player; or empty. */
    public Search<T> after(final String next)
    {
        cursor = next;
        return this;
    }

    /** Sets the owners of a page, which are 20 otherwise. */
    public Search<T> size(final int owners)
    {
        size = Math.max(1, Math.min(owners, SIZE_MAX));
        return this;
    }

    /** Returns what the methods have set. */
    public Terms<T> terms()
    {
        return new Terms<>(record, order, isDescending, List.copyOf(conditions), cursor, size);
    }

    /** @param conditions each is a component with a value, or with the two ends of a range. */
    public record Terms<T>(
        Class<T> record, String order, boolean isDescending, List<List<Object>> conditions, String cursor, int size)
    {
    }
}
