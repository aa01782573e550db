package io.muster.game.typed;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the hash tables outside the JDK whose keys hash their addresses. A snapshot keeps such a table field by field,
 * so its copy looks for the keys in the wrong buckets. Hashing them again would not help a standby, whose buckets and
 * snapshot would still differ from those of its primary.
 * <p>
 * The search reads the arrays of a table, and asks only whether an element is a key. Iterating could change the table,
 * since libraries keep their iterators in fields.
 */
final class LibraryTables
{
    static final String ADVICE = "The keys of this hash table of a library hash their addresses, so lookups fail" +
        " after a move or a takeover. Use a LinkedHashMap, a LinkedHashSet or an EnumMap, or ids as keys";

    /** The limits bound the cost for each table of a snapshot. */
    private static final int OBJECTS_MAX = 32;
    private static final int DEPTH_MAX = 3;

    /** The method that looks for a key, if a class is a hash table. Not all libraries implement the JDK's types. */
    private static final ClassValue<Optional<Method>> LOOKUPS = new ClassValue<>()
    {
        @Override
        protected Optional<Method> computeValue(final Class<?> type)
        {
            final String name = type.getName().substring(type.getName().lastIndexOf('.') + 1);
            final boolean isMap = Map.class.isAssignableFrom(type) || name.endsWith("Map");
            if (!isMap && !Set.class.isAssignableFrom(type) && !name.endsWith("Set") ||
                !name.contains("Hash") && name.matches(".*(Array|Enum|Single|Sorted|Tree).*"))
            {
                return Optional.empty();
            }

            try
            {
                return Optional.of(type.getMethod(isMap ? "containsKey" : "contains", Object.class))
                    .filter((it) -> !it.getDeclaringClass().getModule().isNamed() && it.trySetAccessible());
            }
            catch (final NoSuchMethodException | LinkageError noLookup)
            {
                return Optional.empty();
            }
        }
    };

    private LibraryTables()
    {
    }

    /** True if an object is such a table, and has such a key now. */
    static boolean losesKeys(final Object value)
    {
        final Method lookup = LOOKUPS.get(value.getClass()).orElse(null);
        if (lookup == null || !ObjectKind.hasFields(value))
        {
            return false;
        }

        try
        {
            final Deque<Object> due = new ArrayDeque<>();
            fieldsOf(value).filter(Object[].class::isInstance).forEach(due::add);
            for (int i = 0; i < OBJECTS_MAX && !due.isEmpty(); i++)
            {
                final Object next = due.remove();
                if (hashesAddress(next, DEPTH_MAX) && Boolean.TRUE.equals(lookup.invoke(value, next)))
                {
                    return true;
                }
                // The keys are in the arrays, or in the entries there.
                (next instanceof Object[] array ? Stream.of(array) :
                    next instanceof Map.Entry<?, ?> && ObjectKind.hasFields(next) ? fieldsOf(next) : Stream.empty())
                    .filter((it) -> it != null && (it instanceof Enum<?> || !ObjectKind.isValue(it)))
                    .limit(OBJECTS_MAX / 4).forEach(due::add);
            }
            return false;
        }
        catch (final ReflectiveOperationException takesNoSuchKey)
        {
            return false;
        }
    }

    /** Of the keys with a hash of their own, only records count: another method may not end for a mere value. */
    private static boolean hashesAddress(final Object key, final int depth)
    {
        if (key instanceof Record)
        {
            return depth > 0 && fieldsOf(key).anyMatch((it) -> hashesAddress(it, depth - 1)) &&
                fieldsOf(key).allMatch((it) -> ObjectKind.isValue(it) || hashesAddress(it, depth - 1));
        }

        return key instanceof Enum<?> || !key.getClass().isArray() && !HashTables.hasOwnHash(key);
    }

    private static Stream<Object> fieldsOf(final Object owner)
    {
        final ObjectFields all = ObjectFields.of(owner.getClass());
        return Stream.of(all == null ? new Field[0] : all.fields()).filter((it) -> !it.getType().isPrimitive())
            .flatMap((it) -> Stream.ofNullable(ObjectFields.valueOf(it, owner)));
    }
}
