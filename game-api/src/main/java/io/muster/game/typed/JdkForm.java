package io.muster.game.typed;

import org.agrona.UnsafeApi;
import org.agrona.concurrent.UnsafeBuffer;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The way in which a snapshot keeps a class of the JDK that is no plain collection: as the parts from which a restore
 * creates the object again. The part of a view is the collection behind it, so the restored view writes through.
 *
 * @param number  stands for the form in a snapshot.
 * @param isValue true if the object never changes and its identity does not count. The JDK shares some such objects.
 * @param parts   returns null for an object that this form cannot keep.
 * @param creator must not read a collection or an object among the parts, since their contents are restored later.
 */
record JdkForm(int number, boolean isValue, Function<Object, Object[]> parts, Function<Object[], Object> creator)
{
    private static final long RANDOM_SCRAMBLER = 0x5DEECE66DL;
    private static final List<JdkForm> BY_NUMBER = new ArrayList<>();
    private static final Map<Class<?>, JdkForm> BY_CLASS = new HashMap<>();
    private static final List<Class<?>> SUB_LISTS = Stream.of(new ArrayList<>(), new LinkedList<>(), Arrays.asList())
        .<Class<?>>map((it) -> it.subList(0, 0).getClass()).toList();

    // A snapshot has the numbers, so a new form goes to the end.
    static
    {
        addWrappers();
        addViews();
        addHolders();
        addValues();
        add(UnsafeBuffer.class, false, Buffers::partsOf, Buffers::of);
    }

    /** Returns null for a class without a form. */
    static JdkForm of(final Object value)
    {
        return BY_CLASS.get(value.getClass());
    }

    static JdkForm of(final int number)
    {
        return BY_NUMBER.get(number);
    }

    /** Completes a restored object when all lists have their elements. Filling a list has made its sublists stale. */
    static void complete(final Object value)
    {
        if (SUB_LISTS.contains(value.getClass()))
        {
            JdkFields.setInt(value, "modCount",
                JdkFields.getInt(value, "modCount") + JdkFields.getInt(JdkFields.get(value, "root"), "modCount"));
        }
    }

    private static void addWrappers()
    {
        final List<Object> lists = List.of(new ArrayList<>(), new LinkedList<>());
        final List<Object> sets = List.of(new TreeSet<>());
        final List<Object> maps = List.of(new TreeMap<>());
        addWrapper(sets, "c", (it) -> Collections.unmodifiableCollection((Collection<?>)it));
        addWrapper(lists, "c", (it) -> Collections.unmodifiableList((List<?>)it));
        addWrapper(sets, "c", (it) -> Collections.unmodifiableSet((Set<?>)it));
        addWrapper(sets, "c", (it) -> Collections.unmodifiableSortedSet((SortedSet<?>)it));
        addWrapper(sets, "c", (it) -> Collections.unmodifiableNavigableSet((NavigableSet<?>)it));
        addWrapper(maps, "m", (it) -> Collections.unmodifiableMap((Map<?, ?>)it));
        addWrapper(maps, "m", (it) -> Collections.unmodifiableSortedMap((SortedMap<?, ?>)it));
        addWrapper(maps, "m", (it) -> Collections.unmodifiableNavigableMap((NavigableMap<?, ?>)it));
        addWrapper(sets, "c", (it) -> Collections.synchronizedCollection((Collection<?>)it));
        addWrapper(lists, "c", (it) -> Collections.synchronizedList((List<?>)it));
        addWrapper(sets, "c", (it) -> Collections.synchronizedSet((Set<?>)it));
        addWrapper(maps, "m", (it) -> Collections.synchronizedMap((Map<?, ?>)it));
        addWrapper(maps, "m", JdkForm::setFromMap);
        addWrapper(List.of(new LinkedList<>()), "q", (it) -> Collections.asLifoQueue((Deque<?>)it));
        addWrapper(List.of(String.CASE_INSENSITIVE_ORDER), "cmp", (it) -> Collections.reverseOrder((Comparator<?>)it));
        addWrapper(List.of((Object)new Object[0]), "a", (it) -> Arrays.asList((Object[])it));
    }

    /** The JDK's method refuses a map that has entries, as a constant or the map of a final field may have. */
    private static Object setFromMap(final Object map)
    {
        final Object set = Collections.newSetFromMap(new HashMap<>());
        JdkFields.set(set, "m", map);
        JdkFields.set(set, "s", ((Map<?, ?>)map).keySet());
        return set;
    }

    private static void addWrapper(final List<Object> samples, final String field, final Function<Object, Object> wrap)
    {
        add(samples.stream().map(wrap).map(Object::getClass), false,
            (it) -> partsOf(JdkFields.get(it, field)), (parts) -> wrap.apply(parts[0]));
    }

    private static void addViews()
    {
        final List<Map<?, ?>> maps = List.of(new HashMap<>(), new LinkedHashMap<>(), new TreeMap<>(),
            new EnumMap<>(Thread.State.class), new IdentityHashMap<>(), Map.of(1, 1, 2, 2));
        for (final Function<Map<?, ?>, Object> view :
            List.<Function<Map<?, ?>, Object>>of(Map::keySet, Map::values, Map::entrySet))
        {
            add(maps.stream().map(view).map(Object::getClass), false, (it) ->
            {
                final Object map = JdkFields.get(it, JdkFields.has(it, "m") ? "m" : "this$0");
                return map instanceof Map<?, ?> whole && view.apply(whole) == it ? partsOf(map) : null;
            }, (parts) -> view.apply((Map<?, ?>)parts[0]));
        }

        add(SUB_LISTS.stream(), false, JdkForm::partsOfSubList, JdkForm::subListOf);
        add(Stream.of(List.of(), List.of(1), List.of(1, 2, 3).subList(0, 1)).map(Object::getClass), false,
            JdkForm::partsOfFixedList, (parts) -> (Boolean)parts[0] ? Stream.of(parts).skip(1).toList() :
            List.of(Arrays.copyOfRange(parts, 1, parts.length)));
    }

    private static Object[] partsOfSubList(final Object list)
    {
        final Object root = JdkFields.get(list, "root");
        return partsOf(root, JdkFields.get(list, "parent"), SUB_LISTS.indexOf(list.getClass()),
            JdkFields.getInt(list, "offset"), JdkFields.getInt(list, "size"),
            JdkFields.getInt(list, "modCount") != JdkFields.getInt(root, "modCount"));
    }

    private static Object subListOf(final Object[] parts)
    {
        final Object list = ObjectFields.create(SUB_LISTS.get((Integer)parts[2]));
        JdkFields.set(list, "root", (parts[2].equals(0) ? ArrayList.class : AbstractList.class).cast(parts[0]));
        JdkFields.set(list, "parent", list.getClass().cast(parts[1]));
        JdkFields.setInt(list, "offset", (Integer)parts[3]);
        JdkFields.setInt(list, "size", (Integer)parts[4]);
        JdkFields.setInt(list, "modCount", (Boolean)parts[5] ? -1 : 0);
        return list;
    }

    /** The first part tells the list of a stream, which may have null, from that of {@link List#of}. */
    private static Object[] partsOfFixedList(final Object value)
    {
        final Object list = JdkFields.has(value, "root") ? JdkFields.get(value, "root") : value;
        return Stream.concat(Stream.of(JdkFields.has(list, "allowNulls") && isSet(list, "allowNulls")),
            ((List<?>)value).stream()).toArray();
    }

    private static void addHolders()
    {
        add(Random.class, false, (it) -> partsOf(((AtomicLong)JdkFields.get(it, "seed")).get(),
            isSet(it, "haveNextNextGaussian"), getLong(it, "nextNextGaussian")), (parts) ->
            {
                final Random random = new Random((Long)parts[0] ^ RANDOM_SCRAMBLER);
                UnsafeApi.putBoolean(random, JdkFields.offsetOf(random, "haveNextNextGaussian"), (Boolean)parts[1]);
                return withLong(random, "nextNextGaussian", parts[2]);
            });
        add(SplittableRandom.class, false, (it) -> partsOf(getLong(it, "seed"), getLong(it, "gamma")),
            (parts) -> withLong(new SplittableRandom((Long)parts[0]), "gamma", parts[1]));
        add(BitSet.class, false, (it) -> partsOf(new String(it.toByteArray(), StandardCharsets.ISO_8859_1)),
            (parts) -> BitSet.valueOf(((String)parts[0]).getBytes(StandardCharsets.ISO_8859_1)));
        add(StringBuilder.class, false, (it) -> partsOf(it.toString()), (parts) -> new StringBuilder((String)parts[0]));
        add(AtomicBoolean.class, false, (it) -> partsOf(it.get()), (parts) -> new AtomicBoolean((Boolean)parts[0]));
        add(AtomicInteger.class, false, (it) -> partsOf(it.get()), (parts) -> new AtomicInteger((Integer)parts[0]));
        add(AtomicLong.class, false, (it) -> partsOf(it.get()), (parts) -> new AtomicLong((Long)parts[0]));
        add(AtomicReference.class, false, (it) -> partsOf(it.get()), (parts) -> new AtomicReference<>(parts[0]));
        add(AbstractMap.SimpleEntry.class, false, (it) -> partsOf(it.getKey(), it.getValue()),
            (parts) -> new AbstractMap.SimpleEntry<>(parts[0], parts[1]));
    }

    private static void addValues()
    {
        add(Map.entry(0, 0).getClass(), true, (it) -> partsOf(it.getKey(), it.getValue()),
            (parts) -> Map.entry(parts[0], parts[1]));
        add(OptionalInt.class, true, (it) -> it.stream().boxed().toArray(),
            (parts) -> parts.length == 0 ? OptionalInt.empty() : OptionalInt.of((Integer)parts[0]));
        add(OptionalLong.class, true, (it) -> it.stream().boxed().toArray(),
            (parts) -> parts.length == 0 ? OptionalLong.empty() : OptionalLong.of((Long)parts[0]));
        add(OptionalDouble.class, true, (it) -> it.stream().boxed().toArray(),
            (parts) -> parts.length == 0 ? OptionalDouble.empty() : OptionalDouble.of((Double)parts[0]));
        addText(BigInteger.class, BigInteger::new);
        addText(BigDecimal.class, BigDecimal::new);
        addText(UUID.class, UUID::fromString);
        addText(Instant.class, Instant::parse);
        addText(LocalDate.class, LocalDate::parse);
        add(Duration.class, true, (it) -> partsOf(it.getSeconds(), it.getNano()),
            (parts) -> Duration.ofSeconds((Long)parts[0], (Integer)parts[1]));
    }

    private static void addText(final Class<?> type, final Function<String, Object> parser)
    {
        add(type, true, (it) -> partsOf(it.toString()), (parts) -> parser.apply((String)parts[0]));
    }

    private static <T> void add(final Class<T> type, final boolean isValue, final Function<T, Object[]> parts,
        final Function<Object[], Object> creator)
    {
        add(Stream.of(type), isValue, (it) -> parts.apply(type.cast(it)), creator);
    }

    private static void add(final Stream<? extends Class<?>> types, final boolean isValue,
        final Function<Object, Object[]> parts, final Function<Object[], Object> creator)
    {
        final JdkForm form = new JdkForm(BY_NUMBER.size(), isValue, parts, creator);
        BY_NUMBER.add(form);
        types.forEach((type) -> BY_CLASS.put(type, form));
    }

    private static Object[] partsOf(final Object first, final Object... more)
    {
        final Object[] parts = new Object[1 + more.length];
        parts[0] = first;
        System.arraycopy(more, 0, parts, 1, more.length);
        return parts;
    }

    private static boolean isSet(final Object owner, final String field)
    {
        return UnsafeApi.getBoolean(owner, JdkFields.offsetOf(owner, field));
    }

    private static long getLong(final Object owner, final String field)
    {
        return UnsafeApi.getLong(owner, JdkFields.offsetOf(owner, field));
    }

    private static Object withLong(final Object owner, final String field, final Object value)
    {
        UnsafeApi.putLong(owner, JdkFields.offsetOf(owner, field), (Long)value);
        return owner;
    }
}
