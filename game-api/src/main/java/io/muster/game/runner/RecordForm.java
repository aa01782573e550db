package io.muster.game.runner;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The components, the constructor and the optional static methods of a record. Immutable. */
final class RecordForm
{
    final Class<?> record;

    /** By name, in the order of the constructor. */
    final Map<String, Type> types = new LinkedHashMap<>();

    /** By each present and former name of a component, all its {@link Names}. */
    final Map<String, List<String>> names = new HashMap<>();

    /** By name. The limits of a component are on its field. */
    final Map<String, Field> fields = new HashMap<>();

    /** The components that tell one item from another: {@code id} alone, or else all texts, constants and ids. */
    final List<String> key;

    /** Null if the record has no such method. */
    final Method upgrade;

    private final Map<String, Method> accessors = new LinkedHashMap<>();
    private final Constructor<?> constructor;
    private final Method initial;
    private final Optional<Constructor<?>> kotlinDefaults;

    RecordForm(final Class<?> record)
    {
        this.record = record;
        for (final RecordComponent component : record.getRecordComponents())
        {
            types.put(component.getName(), component.getGenericType());
            accessors.put(component.getName(), Reflection.opened(component.getAccessor()));
            final List<String> all = Names.of(component, component.getName());
            all.forEach((name) -> names.put(name, all));
        }
        Stream.of(record.getDeclaredFields()).forEach((it) -> fields.put(it.getName(), it));
        key = hasId() ? List.of("id") : types.keySet().stream().filter((name) -> name.matches(".*Id|uu?id") ||
            types.get(name) == String.class || ConfigTypes.rawOf(types.get(name)).isEnum()).toList();
        constructor = Reflection.constructorOf(
            record, types.values().stream().map(ConfigTypes::rawOf).toArray(Class<?>[]::new));
        initial = staticMethodOf(record, "initial");
        kotlinDefaults = KotlinForms.defaultsOf(record);
        upgrade = staticMethodOf(record, "upgrade", int.class, Map.class);
    }

    private static Method staticMethodOf(final Class<?> record, final String name, final Class<?>... parameters)
    {
        return Stream.of(record.getDeclaredMethods()).filter((it) -> it.getName().equals(name) &&
            Modifier.isStatic(it.getModifiers()) && Arrays.equals(it.getParameterTypes(), parameters))
            .findFirst().map(Reflection::opened).orElse(null);
    }

    boolean hasId()
    {
        return types.containsKey("id");
    }

    boolean hasFormerNames()
    {
        return names.size() > types.size();
    }

    boolean isOptional(final String name)
    {
        return ConfigTypes.rawOf(types.get(name)) == Optional.class;
    }

    /** Returns the present name for a former name, and any other name as it is. */
    Object presentOf(final Object name)
    {
        final List<String> all = names.get(name);
        return all == null ? name : all.get(all.size() - 1);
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
        return initial != null ? valuesOf(Reflection.call(() -> initial.invoke(null))) :
            kotlinDefaults.map(KotlinForms::create).map(this::valuesOf).orElse(Map.of());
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
