package io.muster.game.typed;

import org.agrona.UnsafeApi;

import java.lang.reflect.Field;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lets the copy of a {@link HashMap} or a {@link HashSet} iterate as the original does. That order follows from the
 * hashes of the keys, the order of their insertion, and the capacity, which depends on the past and has no getter.
 */
final class HashTables
{
    static final float LOAD_FACTOR = 0.75f;

    private static final int DEPTH_MAX = 3;
    private static final int CAPACITY = 16;
    private static final long MAP = ObjectFields.offsetOf(HashSet.class, "map");
    private static final long TABLE = ObjectFields.offsetOf(HashMap.class, "table");
    private static final long THRESHOLD = ObjectFields.offsetOf(HashMap.class, "threshold");
    private static final long LOAD = ObjectFields.offsetOf(HashMap.class, "loadFactor");

    private static final ClassValue<Boolean> HAS_OWN_HASH = new ClassValue<>()
    {
        @Override
        protected Boolean computeValue(final Class<?> type)
        {
            try
            {
                return type.getMethod("hashCode").getDeclaringClass() != Object.class;
            }
            catch (final NoSuchMethodException | LinkageError ex)
            {
                return false;
            }
        }
    };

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
        return loadFactorOf(table) == LOAD_FACTOR;
    }

    static float loadFactorOf(final Object table)
    {
        return UnsafeApi.getFloat(mapOf(table), LOAD);
    }

    /** True if all keys are texts, ints or longs. Below feature level 7, only such a table keeps its order. */
    static boolean hasPlainKeys(final Object table)
    {
        return keysOf(table).allMatch((key) -> key instanceof String || key instanceof Integer || key instanceof Long);
    }

    /** True if all keys have the same hash in each process. Constants and most objects have not. */
    static boolean hasStableHashes(final Object table)
    {
        return keysOf(table).allMatch((key) -> hasStableHash(key, DEPTH_MAX));
    }

    /** True if so many keys share a bucket that the table has made a tree of them, whose order depends on addresses. */
    static boolean hasTree(final Object table)
    {
        final Object[] buckets = (Object[])UnsafeApi.getReference(mapOf(table), TABLE);
        return buckets != null && Stream.of(buckets).anyMatch((it) -> it != null && JdkFields.has(it, "red"));
    }

    static boolean hasOwnHash(final Object key)
    {
        return HAS_OWN_HASH.get(key.getClass());
    }

    private static Stream<?> keysOf(final Object table)
    {
        return (table instanceof Map<?, ?> map ? map.keySet() : (Collection<?>)table).stream();
    }

    private static boolean hasStableHash(final Object key, final int depth)
    {
        if (key == null || ObjectKind.isValue(key))
        {
            return !(key instanceof Enum<?>);
        }
        if (depth == 0 || !hasOwnHash(key))
        {
            return false;
        }
        if (ObjectKind.hasFields(key))
        {
            return hashesStableFields(key, depth - 1);
        }

        final Stream<?> parts = key instanceof Collection<?> all ? all.stream() : key instanceof Optional<?> it ?
            it.stream() : JdkForm.of(key) != null ? Stream.of(JdkForm.of(key).parts().apply(key)) : null;
        return parts != null && parts.allMatch((it) -> hasStableHash(it, depth - 1));
    }

    /** A key may hash only its id. Then a copy without the fields whose hashes are addresses has the same hash. */
    private static boolean hashesStableFields(final Object key, final int depth)
    {
        Object copy = key;
        for (final Field field : ObjectFields.of(key.getClass()).fields())
        {
            if (!field.getType().isPrimitive() && !hasStableHash(ObjectFields.valueOf(field, key), depth))
            {
                copy = copy == key ? ObjectFields.shallowCopyOf(key) : copy;
                ObjectFields.set(field, copy, null);
            }
        }

        try
        {
            return (copy == key ? ObjectFields.shallowCopyOf(key) : copy).hashCode() == key.hashCode();
        }
        catch (final RuntimeException needsTheField)
        {
            return false;
        }
    }

    static int capacityOf(final Object table)
    {
        final Object[] buckets = (Object[])UnsafeApi.getReference(mapOf(table), TABLE);
        final int initial = UnsafeApi.getInt(mapOf(table), THRESHOLD);
        return buckets != null ? buckets.length : initial == 0 ? CAPACITY : initial;
    }

    /** Empties a table, and makes it like a new table with that initial capacity and load factor. */
    static void reset(final Object table, final int capacity, final float loadFactor)
    {
        UnsafeApi.putFloat(mapOf(table), LOAD, loadFactor);
        ((Map<?, ?>)mapOf(table)).clear();
        UnsafeApi.putReference(mapOf(table), TABLE, null);
        UnsafeApi.putInt(mapOf(table), THRESHOLD, capacity);
    }

    private static Object mapOf(final Object table)
    {
        return table instanceof HashSet<?> ? UnsafeApi.getReference(table, MAP) : table;
    }
}
