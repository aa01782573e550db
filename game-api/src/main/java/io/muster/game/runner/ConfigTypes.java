package io.muster.game.runner;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The types that balance data may have. All of them are immutable. */
final class ConfigTypes
{
    private static final Set<Type> PLAIN = Set.of(boolean.class, Boolean.class, int.class, Integer.class, long.class,
        Long.class, float.class, Float.class, double.class, Double.class, String.class);

    private ConfigTypes()
    {
    }

    /** @throws IllegalArgumentException if a record contains another type, even one that the file does not use yet. */
    static void check(final String file, final Class<?> record)
    {
        for (final Class<?> nested : recordsIn(record))
        {
            for (final RecordComponent component : nested.getRecordComponents())
            {
                if (!isValid(component.getGenericType()))
                {
                    throw new IllegalArgumentException(file + ": " + nested.getSimpleName() + "." +
                        component.getName() + " cannot be a " + component.getGenericType().getTypeName() + "; use a" +
                        " boolean, int, long, float, double, String, enum, record, List, Optional, or a Map whose" +
                        " keys are strings or constants");
                }
            }
        }
    }

    static boolean isValid(final Type type)
    {
        final Class<?> raw = rawOf(type);
        if (type instanceof ParameterizedType generic)
        {
            final Type key = generic.getActualTypeArguments()[0];
            return (raw == List.class || raw == Optional.class ||
                raw == Map.class && (key == String.class || rawOf(key).isEnum())) && isValid(elementOf(type));
        }

        return PLAIN.contains(type) || raw.isEnum() || raw.isRecord();
    }

    /** Returns the records that a value of a type may be or contain. */
    static Set<Class<?>> recordsIn(final Type type)
    {
        final Set<Class<?>> records = new LinkedHashSet<>();
        addRecords(type, records);
        return records;
    }

    private static void addRecords(final Type type, final Set<Class<?>> records)
    {
        if (type instanceof ParameterizedType)
        {
            addRecords(elementOf(type), records);
        }
        else if (type instanceof Class<?> record && record.isRecord() && records.add(record))
        {
            Stream.of(record.getRecordComponents()).forEach((it) -> addRecords(it.getGenericType(), records));
        }
    }

    static Class<?> rawOf(final Type type)
    {
        return (type instanceof ParameterizedType it ? it.getRawType() : type) instanceof Class<?> raw ?
            raw : Object.class;
    }

    /** Returns the type of the values in a List, a Map or an Optional, and Object for any other type. */
    static Type elementOf(final Type type)
    {
        return type instanceof ParameterizedType generic ?
            generic.getActualTypeArguments()[generic.getActualTypeArguments().length - 1] : Object.class;
    }

    static Type keyOf(final Type map)
    {
        return map instanceof ParameterizedType generic ? generic.getActualTypeArguments()[0] : Object.class;
    }
}
