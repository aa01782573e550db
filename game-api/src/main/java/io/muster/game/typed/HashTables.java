package io.muster.game.typed;

import org.agrona.UnsafeApi;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;

/**
 * Lets the copy of a {@link HashMap} or a {@link HashSet} iterate as the original does. That order follows from the
 * hashes of the keys, the order of their insertion, and the capacity, which depends on the past and has no getter.
 */
final class HashTables
{
    private static final float LOAD_FACTOR = 0.75f;
    private static final int CAPACITY = 16;
    private static final long MAP = ObjectFields.offsetOf(HashSet.class, "map");
    private static final long TABLE = ObjectFields.offsetOf(HashMap.class, "table");
    private static final long THRESHOLD = ObjectFields.offsetOf(HashMap.class, "threshold");
    private static final long LOAD = ObjectFields.offsetOf(HashMap.class, "loadFactor");

    /** The copy of a map whose order cannot be kept, such as that of {@link Map#of}. */
    static final class UnorderedMap extends HashMap<Object, Object>
    {
        private static final long serialVersionUID = 1;
    }

    /** The copy of such a set. */
    static final class UnorderedSet extends HashSet<Object>
    {
        private static final long serialVersionUID = 1;
    }

    private HashTables()
    {
    }

    /** True for a map or a set that grows as its copy would. */
    static boolean isPlain(final Object table)
    {
        return UnsafeApi.getFloat(mapOf(table), LOAD) == LOAD_FACTOR;
    }

    /** True if all keys have the same hash in each process. Constants and most objects have not. */
    static boolean hasStableHashes(final Object table)
    {
        final Collection<?> keys = table instanceof Map<?, ?> map ? map.keySet() : (Collection<?>)table;
        return keys.stream().allMatch((key) -> key instanceof String || key instanceof Integer || key instanceof Long);
    }

    static int capacityOf(final Object table)
    {
        final Object[] buckets = (Object[])UnsafeApi.getReference(mapOf(table), TABLE);
        final int initial = UnsafeApi.getInt(mapOf(table), THRESHOLD);
        return buckets != null ? buckets.length : initial == 0 ? CAPACITY : initial;
    }

    /** Empties a table, and makes it like a new table with that initial capacity. */
    static void setCapacity(final Object table, final int capacity)
    {
        ((Map<?, ?>)mapOf(table)).clear();
        UnsafeApi.putReference(mapOf(table), TABLE, null);
        UnsafeApi.putInt(mapOf(table), THRESHOLD, capacity);
    }

    private static Object mapOf(final Object table)
    {
        return table instanceof HashSet<?> ? UnsafeApi.getReference(table, MAP) : table;
    }
}
