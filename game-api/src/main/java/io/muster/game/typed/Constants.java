package io.muster.game.typed;

import io.muster.game.runner.ConfigFiles;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the objects that a game has in {@code static final} fields, or in their lists, arrays and maps. A snapshot
 * names such an object instead of copying it, so {@code item == SWORD} still holds after a move. The records,
 * lists and maps of its balance data are constants too.
 */
final class Constants
{
    /** By a top-level class, the constants in it and in its nested classes. */
    private static final ClassValue<Map<Object, Name>> BY_HOST = new ClassValue<>()
    {
        @Override
        protected Map<Object, Name> computeValue(final Class<?> host)
        {
            final Map<Object, Name> names = new IdentityHashMap<>();
            Stream.of(host.getNestMembers()).filter((it) -> !it.getModule().isNamed())
                .flatMap((it) -> Stream.of(it.getDeclaredFields()))
                .filter((it) -> Modifier.isStatic(it.getModifiers()) && Modifier.isFinal(it.getModifiers()))
                .sorted(Comparator.comparing(Field::toString)).forEach((field) -> add(names, field));
            return names;
        }
    };

    /**
     * @param field empty for balance data, whose record is the owner and whose path is the key.
     * @param key   empty for the value of the field itself; otherwise an index, or the text of a key.
     */
    record Name(Class<?> owner, String field, String key)
    {
        Object value() throws NoSuchFieldException
        {
            if (field.isEmpty())
            {
                return Optional.ofNullable(ConfigFiles.partsOf(owner).get(key))
                    .orElseThrow(() -> new NoSuchFieldException(owner.getSimpleName() + "." + key));
            }

            final Object value = valueOf(owner.getDeclaredField(field));
            return key.isEmpty() ? value : value instanceof Map<?, ?> map ? map.entrySet().stream()
                .filter((it) -> keyOf(it.getKey()).equals(key)).findFirst().map(Map.Entry::getValue).orElse(null) :
                listOf(value).get(Integer.parseInt(key));
        }
    }

    private final Map<Object, Name> names = new IdentityHashMap<>();
    private final Map<Object, Name> configParts = new IdentityHashMap<>();

    /** @param holders the game, and the other classes of its package that have constants. */
    Constants(final Stream<Class<?>> holders, final List<Class<?>> configs)
    {
        holders.forEach((holder) -> BY_HOST.get(holder.getNestHost()).forEach(names::putIfAbsent));
        configs.forEach((record) ->
            ConfigFiles.partsOf(record).forEach((path, part) -> configParts.put(part, new Name(record, "", path))));
    }

    /** Returns null unless an object is a record, a list or a map of the balance data. */
    Name nameInConfig(final Object object)
    {
        return configParts.get(object);
    }

    /** Returns null unless an object is a constant of a holder, or of the top-level class around its own class. */
    Name nameOf(final Object object)
    {
        final Name name = configParts.getOrDefault(object, names.get(object));
        return name != null ? name : BY_HOST.get(object.getClass().getNestHost()).get(object);
    }

    private static void add(final Map<Object, Name> names, final Field field)
    {
        final Object value = field.getType().isPrimitive() ? null : valueOf(field);
        names.putIfAbsent(value, new Name(field.getDeclaringClass(), field.getName(), ""));
        final List<?> list = listOf(value);
        for (int i = 0; i < list.size(); i++)
        {
            names.putIfAbsent(list.get(i), new Name(field.getDeclaringClass(), field.getName(), String.valueOf(i)));
        }

        if (value instanceof Map<?, ?> map)
        {
            map.keySet().stream().filter(Constants::hasStableText).sorted(Comparator.comparing(Constants::keyOf))
                .forEach((key) ->
                names.putIfAbsent(map.get(key), new Name(field.getDeclaringClass(), field.getName(), keyOf(key))));
        }
    }

    private static boolean hasStableText(final Object key)
    {
        return key instanceof Enum<?> || key instanceof String || key instanceof Number;
    }

    private static String keyOf(final Object key)
    {
        return "=" + key;
    }

    private static List<?> listOf(final Object value)
    {
        return value instanceof Object[] array ? Arrays.asList(array) :
            value instanceof List<?> list ? list : List.of();
    }

    private static Object valueOf(final Field field)
    {
        field.setAccessible(true);
        try
        {
            return ObjectFields.valueOf(field, null);
        }
        catch (final LinkageError ignore)
        {
            // A class that cannot be initialized has given the game no object.
            return null;
        }
    }
}
