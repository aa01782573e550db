package io.muster.game.typed;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The kinds of value in the objects of a snapshot. A snapshot has their ordinals, so a new kind goes to the end. */
enum ObjectKind
{
    NULL, EARLIER, BOOLEAN, BYTE, SHORT, CHAR, INT, LONG, FLOAT, DOUBLE, TEXT, CONSTANT, OPTIONAL, RECORD,
    OBJECT, ARRAY, ENTITIES, LIST, LINKED_LIST, DEQUE, SET, HASH_SET, TREE_SET, ENUM_SET, MAP, HASH_MAP, TREE_MAP,
    ENUM_MAP;

    private static final Map<Class<?>, ObjectKind> BY_CLASS = Map.ofEntries(
        Map.entry(Boolean.class, BOOLEAN), Map.entry(Byte.class, BYTE), Map.entry(Short.class, SHORT),
        Map.entry(Character.class, CHAR), Map.entry(Integer.class, INT), Map.entry(Long.class, LONG),
        Map.entry(Float.class, FLOAT), Map.entry(Double.class, DOUBLE), Map.entry(String.class, TEXT),
        Map.entry(Optional.class, OPTIONAL), Map.entry(Entities.class, ENTITIES),
        Map.entry(LinkedList.class, LINKED_LIST), Map.entry(ArrayDeque.class, DEQUE),
        Map.entry(LinkedHashSet.class, SET), Map.entry(HashSet.class, HASH_SET), Map.entry(TreeSet.class, TREE_SET),
        Map.entry(LinkedHashMap.class, MAP), Map.entry(HashMap.class, HASH_MAP), Map.entry(TreeMap.class, TREE_MAP),
        Map.entry(EnumMap.class, ENUM_MAP));

    /** Returns null for a value that no snapshot can keep. */
    static ObjectKind of(final Object value)
    {
        final Class<?> type = value.getClass();
        if (value instanceof SortedMap<?, ?> map && map.comparator() != null ||
            value instanceof SortedSet<?> set && set.comparator() != null)
        {
            return null;
        }
        if (BY_CLASS.containsKey(type) || value instanceof Enum<?> || value instanceof EnumSet<?> || type.isArray())
        {
            return BY_CLASS.getOrDefault(type, type.isArray() ? ARRAY : value instanceof Enum<?> ? CONSTANT : ENUM_SET);
        }
        if (ObjectFields.of(type) != null)
        {
            return type.isRecord() ? RECORD : OBJECT;
        }
        // The classes of List.of, Arrays.asList, Set.of and the like have no name that a field could declare.
        final boolean isNameless = type.getModule().isNamed() && type.getEnclosingClass() != null;
        return type == ArrayList.class || isNameless && value instanceof List<?> ? LIST :
            !isNameless ? null : value instanceof Set<?> ? HASH_SET : value instanceof Map<?, ?> ? HASH_MAP : null;
    }

    /** True if two places of a state may have the same value of this kind, which then stays one value. */
    boolean hasIdentity()
    {
        return compareTo(OBJECT) >= 0;
    }

    /** Returns an empty collection of this kind, or null for another kind. */
    Collection<Object> newCollection()
    {
        return switch (this)
        {
            case LIST -> new ArrayList<>();
            case LINKED_LIST -> new LinkedList<>();
            case DEQUE -> new ArrayDeque<>();
            case SET -> new LinkedHashSet<>();
            case HASH_SET -> new HashSet<>();
            case TREE_SET -> new TreeSet<>();
            default -> null;
        };
    }
}
