package io.muster.game.typed;

import io.muster.game.Player;
import org.agrona.UnsafeApi;
import org.agrona.concurrent.UnsafeBuffer;

import java.lang.reflect.Array;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;

/** The kinds of value in the objects of a snapshot. A snapshot has their ordinals, so a new kind goes to the end. */
enum ObjectKind
{
    NULL, EARLIER, BOOLEAN, BYTE, SHORT, CHAR, INT, LONG, FLOAT, DOUBLE, TEXT, CONSTANT, OPTIONAL, STATIC, BUFFER,
    RECORD, OBJECT, ARRAY, ENTITIES, LIST, LINKED_LIST, DEQUE, PRIORITY_QUEUE, SET, HASH_SET, TREE_SET, ENUM_SET, MAP,
    ACCESS_MAP, HASH_MAP, TREE_MAP, ENUM_MAP, UNORDERED_SET, UNORDERED_MAP,

    // The kinds of feature level 7. The first two have a JdkForm.
    JDK_VALUE, JDK_OBJECT, IDENTITY_MAP, VECTOR, STACK, COPY_ON_WRITE_LIST;

    private static final long ACCESS_ORDER = ObjectFields.offsetOf(LinkedHashMap.class, "accessOrder");
    private static final Pattern FIXED = Pattern.compile("Immutable|Empty|Singleton|Copies|EnumSet|Unordered");

    private static final Map<Class<?>, ObjectKind> BY_CLASS = Map.ofEntries(
        Map.entry(Boolean.class, BOOLEAN), Map.entry(Byte.class, BYTE), Map.entry(Short.class, SHORT),
        Map.entry(Character.class, CHAR), Map.entry(Integer.class, INT), Map.entry(Long.class, LONG),
        Map.entry(Float.class, FLOAT), Map.entry(Double.class, DOUBLE), Map.entry(String.class, TEXT),
        Map.entry(Optional.class, OPTIONAL), Map.entry(Entities.class, ENTITIES),
        Map.entry(LinkedList.class, LINKED_LIST), Map.entry(ArrayDeque.class, DEQUE),
        Map.entry(LinkedHashSet.class, SET), Map.entry(HashSet.class, HASH_SET), Map.entry(TreeSet.class, TREE_SET),
        Map.entry(LinkedHashMap.class, MAP), Map.entry(HashMap.class, HASH_MAP), Map.entry(TreeMap.class, TREE_MAP),
        Map.entry(EnumMap.class, ENUM_MAP), Map.entry(PriorityQueue.class, PRIORITY_QUEUE),
        Map.entry(UnsafeBuffer.class, BUFFER), Map.entry(HashTables.UnorderedSet.class, UNORDERED_SET),
        Map.entry(HashTables.UnorderedMap.class, UNORDERED_MAP));

    private static final Map<Class<?>, ObjectKind> OF_LEVEL_7 = Map.of(IdentityHashMap.class, IDENTITY_MAP,
        Vector.class, VECTOR, Stack.class, STACK, CopyOnWriteArrayList.class, COPY_ON_WRITE_LIST);

    /** Returns null for a value that no snapshot can keep. */
    static ObjectKind of(final Object value, final boolean isLevel7)
    {
        final JdkForm form = isLevel7 ? JdkForm.of(value) : null;
        return form == null ? ofCopy(value, isLevel7) : form.isValue() ? JDK_VALUE : JDK_OBJECT;
    }

    /** Returns the kind of a value without its {@link JdkForm}, so that of a copy for a view; or null. */
    static ObjectKind ofCopy(final Object value, final boolean isLevel7)
    {
        final Class<?> type = value.getClass();
        if (isLevel7 && OF_LEVEL_7.containsKey(type))
        {
            return OF_LEVEL_7.get(type);
        }
        if (!isLevel7 && (type == HashMap.class || type == HashSet.class) && !HashTables.isPlain(value))
        {
            return type == HashMap.class ? UNORDERED_MAP : UNORDERED_SET;
        }
        if (type == LinkedHashMap.class && UnsafeApi.getBoolean(value, ACCESS_ORDER))
        {
            return ACCESS_MAP;
        }
        if (BY_CLASS.containsKey(type) || value instanceof Enum<?> || value instanceof EnumSet<?> || type.isArray())
        {
            return BY_CLASS.getOrDefault(type, type.isArray() ? ARRAY : value instanceof Enum<?> ? CONSTANT : ENUM_SET);
        }
        if (ObjectFields.of(type) != null)
        {
            return type.isRecord() ? RECORD : isLevel7 || !ObjectFields.of(type).extendsJdk() ? OBJECT : null;
        }
        // The classes of List.of, Arrays.asList, Set.of and the like have no name that a field could declare.
        final boolean isNameless = type.getModule().isNamed() && type.getEnclosingClass() != null;
        if (isLevel7 && isNameless && (value instanceof SortedSet<?> || value instanceof SortedMap<?, ?>))
        {
            return value instanceof Set<?> ? TREE_SET : TREE_MAP;
        }
        return type == ArrayList.class || isNameless && value instanceof List<?> ? LIST : !isNameless ? null :
            value instanceof Set<?> ? UNORDERED_SET : value instanceof Map<?, ?> ? UNORDERED_MAP : null;
    }

    /** True for a boxed primitive, a text or the constant of an enum. */
    static boolean isValue(final Object value)
    {
        return value instanceof Enum<?> || BY_CLASS.getOrDefault(value.getClass(), OBJECT).compareTo(TEXT) <= 0;
    }

    /** True for a Player, an Account and the like. */
    static boolean isOfApi(final Object value)
    {
        return value.getClass().getPackage() == Player.class.getPackage();
    }

    /** True for a record or an object that a snapshot keeps field by field. */
    static boolean hasFields(final Object value)
    {
        final ObjectKind kind = ofCopy(value, true);
        return kind == RECORD || kind == OBJECT;
    }

    /** Returns the kind of all elements of an array of primitives; otherwise null. */
    static ObjectKind ofElements(final Object array)
    {
        return array instanceof Object[] || Array.getLength(array) == 0 ? null :
            BY_CLASS.get(Array.get(array, 0).getClass());
    }

    /** Returns the comparator of a sorted collection; otherwise null. */
    static Comparator<?> comparatorOf(final Object value)
    {
        return value instanceof SortedMap<?, ?> map ? map.comparator() : value instanceof SortedSet<?> set ?
            set.comparator() : value instanceof PriorityQueue<?> queue ? queue.comparator() : null;
    }

    /** True for a collection of the JDK that shows another collection or an array. */
    static boolean isView(final Object value)
    {
        final Class<?> type = value.getClass();
        return type == TreeSet.class ? JdkFields.get(value, "m").getClass() != TreeMap.class :
            !BY_CLASS.containsKey(type) && type != ArrayList.class && !OF_LEVEL_7.containsKey(type) &&
            !FIXED.matcher(type.getName()).find();
    }

    /**
     * True if two places of a state may have the same value of this kind, which then stays one value. In format 1 a
     * copy may have got its records from slots, so their identity must not count.
     */
    boolean hasIdentity(final boolean isFormat2)
    {
        return compareTo(STATIC) >= 0 && this != JDK_VALUE && (this != RECORD || isFormat2);
    }

    /** True if the fields or the elements of a value follow later in a snapshot. */
    boolean hasContents()
    {
        return compareTo(RECORD) >= 0 && this != JDK_VALUE && this != JDK_OBJECT;
    }

    boolean isHashed()
    {
        return hasCapacity() || this == UNORDERED_SET || this == UNORDERED_MAP || this == IDENTITY_MAP;
    }

    boolean hasCapacity()
    {
        return this == HASH_SET || this == HASH_MAP;
    }

    /** Returns an empty collection or map of this kind, or null for a kind that needs more. */
    Object newCollection()
    {
        return switch (this)
        {
            case ENTITIES -> new Entities<>();
            case LIST -> new ArrayList<>();
            case LINKED_LIST -> new LinkedList<>();
            case DEQUE -> new ArrayDeque<>();
            case SET -> new LinkedHashSet<>();
            case HASH_SET -> new HashSet<>();
            case MAP, ACCESS_MAP -> new LinkedHashMap<>(0, 1, this == ACCESS_MAP);
            case HASH_MAP -> new HashMap<>();
            case UNORDERED_SET -> new HashTables.UnorderedSet();
            case UNORDERED_MAP -> new HashTables.UnorderedMap();
            case IDENTITY_MAP -> new IdentityHashMap<>();
            case VECTOR -> new Vector<>();
            case STACK -> new Stack<>();
            case COPY_ON_WRITE_LIST -> new CopyOnWriteArrayList<>();
            default -> null;
        };
    }
}
