package io.muster.game.old;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Keeps unknown fields as 0.4 did, partly by the positions in a list.
 *
 * @param fieldsOf returns the types of the fields of a record, by their names.
 * @param known    returns a stored tree as a type would write it, so without its unknown fields.
 */
public record PositionalMerge(Function<Class<?>, Map<String, Type>> fieldsOf, BiFunction<Object, Type, Object> known)
{
    public Object merged(final Object fresh, final Object old, final Type type)
    {
        final Class<?> raw =
            (type instanceof ParameterizedType of ? of.getRawType() : type) instanceof Class<?> it ? it : Object.class;
        if (raw == Optional.class)
        {
            return merged(fresh, old, elementOf(type));
        }
        if (fresh instanceof List<?> list && old instanceof List<?> oldList)
        {
            return mergedLists(list, oldList, elementOf(type));
        }
        if (!(fresh instanceof Map<?, ?> members) || !(old instanceof Map<?, ?> oldMembers))
        {
            return fresh;
        }
        final Map<String, Type> fields = raw.isRecord() ? fieldsOf.apply(raw) : null;
        final Map<Object, Object> all = new LinkedHashMap<>();
        members.forEach((name, tree) -> all.put(name,
            merged(tree, oldMembers.get(name), fields == null ? elementOf(type) : fields.get(name))));
        oldMembers.keySet().stream().filter((name) -> fields != null && !fields.containsKey(name))
            .forEach((name) -> all.put(name, oldMembers.get(name)));
        return all;
    }

    /** An element continues an equal old element. A changed element continues the old element of its place. */
    private List<Object> mergedLists(final List<?> fresh, final List<?> old, final Type type)
    {
        final Map<Object, Deque<Integer>> places = new HashMap<>();
        for (int i = 0; i < old.size(); i++)
        {
            places.computeIfAbsent(known.apply(old.get(i), type), (tree) -> new ArrayDeque<>()).add(i);
        }
        final List<Integer> equal =
            fresh.stream().map((it) -> places.getOrDefault(it, new ArrayDeque<>()).poll()).toList();
        final Set<Integer> continued = new HashSet<>(equal);
        final List<Object> all = new ArrayList<>();
        for (int i = 0; i < fresh.size(); i++)
        {
            final boolean isChanged = fresh.size() == old.size() && !continued.contains(i);
            all.add(merged(fresh.get(i), equal.get(i) != null ? old.get(equal.get(i)) : isChanged ? old.get(i) : null,
                type));
        }
        return all;
    }

    private static Type elementOf(final Type type)
    {
        return type instanceof ParameterizedType generic ?
            generic.getActualTypeArguments()[generic.getActualTypeArguments().length - 1] : Object.class;
    }
}
