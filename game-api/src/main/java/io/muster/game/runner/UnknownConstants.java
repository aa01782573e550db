package io.muster.game.runner;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps the constants of a document that its record does not know. The author does not see the nearest element of a
 * list, entry of a map or Optional around such a constant. Outside of those, the author sees the field's default.
 */
final class UnknownConstants
{
    private UnknownConstants()
    {
    }

    /** True if a tree is an unknown constant, or a record with such a constant outside its collections. */
    static boolean isUnknown(final Object tree, final Type type)
    {
        final Class<?> raw = ConfigTypes.rawOf(type);
        return raw.isEnum() ? tree instanceof String && Spellings.constantOf(raw, tree) == null :
            raw.isRecord() && tree instanceof Map<?, ?> members && JsonValues.formOf(raw).types.entrySet().stream()
            .anyMatch((it) -> isUnknown(members.get(it.getKey()), it.getValue()));
    }

    /** True if a List or an Optional hides an element. */
    static boolean hides(final Object element, final Type container)
    {
        return isUnknown(element, ConfigTypes.elementOf(container));
    }

    static boolean hidesEntry(final Map.Entry<?, ?> entry, final Type map)
    {
        return isUnknown(entry.getKey(), ConfigTypes.keyOf(map)) || hides(entry.getValue(), map);
    }

    /** True if the value of a field hides something. The records that the author sees in it do not count. */
    static boolean occurIn(final Object tree, final Type type)
    {
        final Class<?> raw = ConfigTypes.rawOf(type);
        if (raw == Map.class && tree instanceof Map<?, ?> map)
        {
            return map.entrySet().stream()
                .anyMatch((it) -> hidesEntry(it, type) || occurIn(it.getValue(), ConfigTypes.elementOf(type)));
        }
        final Stream<?> elements = raw == List.class && tree instanceof List<?> list ? list.stream() :
            Stream.ofNullable(raw == Optional.class ? tree : null);
        return raw.isEnum() ? isUnknown(tree, type) :
            elements.anyMatch((it) -> hides(it, type) || occurIn(it, ConfigTypes.elementOf(type)));
    }

    /**
     * Returns the new value of a field, with the unknown constants of its old value.
     *
     * @param seen the old value as the author has seen it.
     * @throws IllegalArgumentException if the new value takes the place of such a constant.
     */
    static Object restore(final Object fresh, final Object old, final Object seen, final Type type, final String path)
    {
        if (!occurIn(old, type))
        {
            return fresh;
        }
        if (Objects.equals(fresh, seen))
        {
            return old;
        }
        final Class<?> raw = ConfigTypes.rawOf(type);
        requireFree(!raw.isEnum() && fresh != null && seen != null, path);
        if (raw == Optional.class)
        {
            return restore(fresh, old, seen, ConfigTypes.elementOf(type), path);
        }
        if (raw == List.class)
        {
            return restoreList((List<?>)fresh, (List<?>)old, ConfigTypes.elementOf(type), path);
        }
        final Map<Object, Object> all = new LinkedHashMap<>((Map<?, ?>)fresh);
        for (final Map.Entry<?, ?> it : ((Map<?, ?>)old).entrySet())
        {
            requireFree(!hidesEntry(it, type) || !all.containsKey(it.getKey()), path);
            all.compute(it.getKey(), (key, value) -> hidesEntry(it, type) ? it.getValue() :
                restore(value, it.getValue(), ((Map<?, ?>)seen).get(key), ConfigTypes.elementOf(type), path));
        }
        return all;
    }

    private static Object restoreList(final List<?> fresh, final List<?> old, final Type type, final String path)
    {
        final List<Object> all = new ArrayList<>(fresh);
        for (int i = 0; i < old.size(); i++)
        {
            final Object element = old.get(i);
            if (isUnknown(element, type))
            {
                // An author who does not see a finished quest would begin it again.
                requireFree(namesakesIn(fresh, element, type) <= namesakesIn(old, element, type), path);
                all.add(Math.min(i, all.size()), element);
            }
            else
            {
                requireFree(!occurIn(element, type), path);
            }
        }
        return all;
    }

    /** Counts the visible records of a list whose key differs from that of a hidden record only in what is unknown. */
    private static long namesakesIn(final List<?> list, final Object hidden, final Type type)
    {
        if (!(hidden instanceof Map<?, ?> members))
        {
            return 0;
        }
        final RecordForm form = JsonValues.formOf((Class<?>)type);
        final List<String> key = form.key.stream()
            .filter((name) -> !isUnknown(members.get(name), form.types.get(name))).toList();
        return list.stream().filter((it) -> !key.isEmpty() && it instanceof Map<?, ?> other && !isUnknown(it, type) &&
            key.stream().allMatch((name) -> Objects.equals(other.get(name), members.get(name)))).count();
    }

    private static void requireFree(final boolean condition, final String path)
    {
        JsonValues.require(condition, path, "has a constant of another version, which this value would replace;" +
            " declare the constant again, or name it in the @Formerly of another constant");
    }
}
