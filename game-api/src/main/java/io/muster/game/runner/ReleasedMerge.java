package io.muster.game.runner;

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

/**
 * Keeps unknown fields as 0.4 did, partly by the positions in a list. Only a jar that 0.4 has compiled uses this merge,
 * because its captures, standbys and saved games must give the same bytes again.
 */
final class ReleasedMerge
{
    private ReleasedMerge()
    {
    }

    static Object merged(final Object fresh, final Object old, final Type type)
    {
        final Class<?> raw = ConfigTypes.rawOf(type);
        if (raw == Optional.class)
        {
            return merged(fresh, old, ConfigTypes.elementOf(type));
        }
        if (fresh instanceof List<?> list && old instanceof List<?> oldList)
        {
            return mergedLists(list, oldList, ConfigTypes.elementOf(type));
        }
        if (!(fresh instanceof Map<?, ?> members) || !(old instanceof Map<?, ?> oldMembers))
        {
            return fresh;
        }
        final Map<String, Type> known = raw.isRecord() ? JsonValues.formOf(raw).types : null;
        final Map<Object, Object> all = new LinkedHashMap<>();
        members.forEach((name, tree) -> all.put(name,
            merged(tree, oldMembers.get(name), known == null ? ConfigTypes.elementOf(type) : known.get(name))));
        oldMembers.keySet().stream().filter((name) -> known != null && !known.containsKey(name))
            .forEach((name) -> all.put(name, oldMembers.get(name)));
        return all;
    }

    /** An element continues an equal old element. A changed element continues the old element of its place. */
    private static List<Object> mergedLists(final List<?> fresh, final List<?> old, final Type type)
    {
        final Map<Object, Deque<Integer>> places = new HashMap<>();
        for (int i = 0; i < old.size(); i++)
        {
            places.computeIfAbsent(JsonValues.treeOf(JsonValues.LENIENT.valueOf(old.get(i), type, "")),
                (tree) -> new ArrayDeque<>()).add(i);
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
}
