package io.muster.game.runner;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/** The components, the constructor and the optional static methods of a record. Immutable. */
final class RecordForm
{
    /** By name, in the order of the constructor. */
    final Map<String, Type> types = new LinkedHashMap<>();

    /** Null if the record has no such method. */
    final Method upgrade;

    private final Map<String, Method> accessors = new LinkedHashMap<>();
    private final Constructor<?> constructor;
    private final Method initial;

    RecordForm(final Class<?> record)
    {
        for (final RecordComponent component : record.getRecordComponents())
        {
            types.put(component.getName(), component.getGenericType());
            accessors.put(component.getName(), Reflection.opened(component.getAccessor()));
        }
        constructor = Reflection.constructorOf(
            record, types.values().stream().map(ConfigTypes::rawOf).toArray(Class<?>[]::new));
        initial = staticMethodOf(record, "initial");
        upgrade = staticMethodOf(record, "upgrade", int.class, Map.class);
    }

    private static Method staticMethodOf(final Class<?> record, final String name, final Class<?>... parameters)
    {
        return Stream.of(record.getDeclaredMethods()).filter((it) -> it.getName().equals(name) &&
            Modifier.isStatic(it.getModifiers()) && Arrays.equals(it.getParameterTypes(), parameters))
            .findFirst().map(Reflection::opened).orElse(null);
    }

    Map<String, Object> valuesOf(final Object record)
    {
        final Map<String, Object> values = new LinkedHashMap<>();
        accessors.forEach((name, accessor) -> values.put(name, Reflection.call(() -> accessor.invoke(record))));
        return values;
    }

    /** Returns the defaults that the record gives itself, by name. */
    Map<String, Object> initial()
    {
        return initial == null ? Map.of() : valuesOf(Reflection.call(() -> initial.invoke(null)));
    }

    /** @throws IllegalArgumentException if the constructor rejects the values with such an exception. */
    Object create(final Object[] values, final String path)
    {
        try
        {
            return Reflection.call(() -> constructor.newInstance(values));
        }
        catch (final IllegalArgumentException ex)
        {
            throw new IllegalArgumentException(path + " is invalid: " + ex.getMessage(), ex);
        }
    }
}
