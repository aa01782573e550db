package io.muster.game.typed;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Computes a number from the contents of an object that is the same in each process, unlike its hash code. The numbers
 * put the keys of a hash table into an order that does not depend on addresses.
 *
 * @param known returns a substitute, such as a number, for an object whose identity is known; otherwise null.
 */
record Fingerprints(Function<Object, Object> known)
{
    /** The limits end cycles, and bound the cost of a key. */
    private static final int DEPTH_MAX = 4;
    private static final int ELEMENTS_MAX = 16;

    long of(final Object value)
    {
        return of(value, DEPTH_MAX);
    }

    private long of(final Object value, final int depth)
    {
        if (value == null)
        {
            return 0;
        }
        if (value instanceof String text)
        {
            return text.chars().asLongStream().reduce(1, Fingerprints::mix);
        }

        final long type = value.getClass().isHidden() ? 0 : value.getClass().getName().hashCode();
        if (ObjectKind.isValue(value))
        {
            return mix(type, value instanceof Enum<?> it ? it.ordinal() : value instanceof Long it ? it :
                value instanceof Double it ? Double.doubleToLongBits(it) : value.hashCode());
        }

        final Object substitute = known.apply(value);
        return substitute != null ? ~of(substitute, 0) : depth == 0 ? 1 : ofContents(value, type, depth - 1);
    }

    /** The class of a collection does not count, since its copy may have another class. */
    private long ofContents(final Object value, final long type, final int depth)
    {
        long sum = 2;
        if (value.getClass().isArray())
        {
            for (int i = 0; i < Math.min(Array.getLength(value), ELEMENTS_MAX); i++)
            {
                sum = mix(sum, of(Array.get(value, i), depth));
            }
        }
        else if (value instanceof Entities<?> entities)
        {
            sum = entities.size();
        }
        else if (ObjectKind.hasFields(value))
        {
            sum = type;
            for (final Field field : ObjectFields.of(value.getClass()).fields())
            {
                sum = mix(sum, of(ObjectFields.valueOf(field, value), depth));
            }
        }
        else if (value instanceof List<?> || value instanceof Optional<?>)
        {
            sum = of(value instanceof List<?> list ? list.stream().limit(ELEMENTS_MAX).toArray() :
                ((Optional<?>)value).stream().toArray(), depth + 1);
        }
        else if (value instanceof Collection<?> || value instanceof Map<?, ?>)
        {
            final Collection<?> all = value instanceof Map<?, ?> map ? map.keySet() : (Collection<?>)value;
            sum = all.size() > ELEMENTS_MAX ? all.size() : all.stream().mapToLong((it) -> of(it, depth)).sum();
        }
        else if (JdkForm.of(value) != null)
        {
            sum = of(JdkForm.of(value).parts().apply(value), depth + 1);
        }

        return sum;
    }

    private static long mix(final long sum, final long next)
    {
        return Long.rotateLeft((sum ^ next) * 0x9E3779B97F4A7C15L, 29) + 1;
    }
}
