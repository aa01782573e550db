package io.muster.game.limit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The listed fields of the shared owners that have one kind of document, for a world node and a rehearsal. A value is a
 * Long, a String or a Boolean. Not thread-safe.
 */
public final class ListingIndex
{
    /** The owners that one search passes over. Then its page ends, although it is short. */
    public static final int SCAN_MAX = 10_000;

    private final Map<String, Map<String, Object>> fieldsByKey = new HashMap<>();
    /** An order is built when the first search needs it. */
    private final Map<Order, NavigableSet<Spot>> orders = new HashMap<>();

    /** By the name of a field and its value, the keys. Built when a search first names values of that field. */
    private final Map<String, Map<Object, Set<String>>> groups = new HashMap<>();

    /** @param absent the number of an owner whose document lacks the field. */
    private record Order(String name, Object absent)
    {
    }

    /** @param next the cursor of the next page, or an empty text. */
    public record Found(List<Spot> places, String next)
    {
    }

    /** The position of an owner in an order. */
    public record Spot(long number, String key) implements Comparable<Spot>
    {
        @Override
        public int compareTo(final Spot other)
        {
            return number != other.number ? Long.compare(number, other.number) : key.compareTo(other.key);
        }

        /** Returns the text with which a search continues behind this place. */
        public String cursor()
        {
            return number + " " + key;
        }

        /** Returns null for a text that is no cursor. */
        public static Spot of(final String cursor)
        {
            final String[] parts = cursor.split(" ", 2);
            try
            {
                return parts.length == 2 && cursor.length() < 100 ?
                    new Spot(Long.parseLong(parts[0]), parts[1]) : null;
            }
            catch (final NumberFormatException ex)
            {
                return null;
            }
        }
    }

    /** Returns some fields of a document. A field that it lacks is an empty text, which counts as its default. */
    public static Map<String, Object> fieldsOf(final Map<?, ?> document, final List<?> names)
    {
        return names.stream().map(Object::toString)
            .collect(Collectors.toMap((it) -> it, (it) -> document.get(it) == null ? "" : document.get(it)));
    }

    /** Lists an owner. @param fields null to remove the owner. */
    public void put(final String key, final Map<String, Object> fields)
    {
        final Map<String, Object> old =
            fields == null ? fieldsByKey.remove(key) : fieldsByKey.put(key, Map.copyOf(fields));
        orders.forEach((order, places) ->
        {
            placeOf(key, old, order).ifPresent(places::remove);
            placeOf(key, fields, order).ifPresent(places::add);
        });
        groups.forEach((name, keys) ->
        {
            if (old != null)
            {
                keys.computeIfPresent(old.get(name), (same, some) -> some.remove(key) && some.isEmpty() ? null : some);
            }
            group(keys, key, fields == null ? null : fields.get(name));
        });
    }

    private static void group(final Map<Object, Set<String>> keys, final String key, final Object valueOrNull)
    {
        if (valueOrNull != null)
        {
            keys.computeIfAbsent(valueOrNull, (same) -> new HashSet<>()).add(key);
        }
    }

    /** Returns the fields of all owners by their keys. The map follows the index. */
    public Map<String, Map<String, Object>> all()
    {
        return Collections.unmodifiableMap(fieldsByKey);
    }

    private static Optional<Spot> placeOf(final String key, final Map<String, Object> fields, final Order order)
    {
        return fields != null && orDefault(fields.get(order.name), order.absent) instanceof Long number ?
            Optional.of(new Spot(number, key)) : Optional.empty();
    }

    /**
     * Returns a page. The search walks the order, or sorts the few owners that have the values of a condition.
     *
     * @param search has {@code order}, {@code isDescending}, {@code cursor}, {@code size} and {@code conditions}. A
     *               condition is a field with a list of values, or with the two ends of a range. It may have
     *               {@code defaults}, by the name of each field whose default is not 0, false or the empty text.
     */
    public Found find(final Map<?, ?> search)
    {
        final Order order = new Order((String)search.get("order"), defaultOf(search, search.get("order")));
        final List<Set<String>> fewest = ((List<?>)search.get("conditions")).stream().map((it) -> (List<?>)it)
            .filter((it) -> it.get(1) instanceof List)
            .map((it) -> keysWith((String)it.get(0), (List<?>)it.get(1), defaultOf(search, it.get(0))))
            .filter((it) -> sizeOf(it) <= SCAN_MAX).min(Comparator.comparingInt(ListingIndex::sizeOf)).orElse(null);
        final NavigableSet<Spot> all =
            orders.computeIfAbsent(order, (same) -> orderOf(order, fieldsByKey.keySet().stream()));
        final Found walked = walk(all, search, fewest == null ? SCAN_MAX : sizeOf(fewest) + 1);
        return fewest == null || walked.next.isEmpty() || walked.places.size() == (Long)search.get("size") ? walked :
            walk(orderOf(order, fewest.stream().flatMap(Set::stream)), search, SCAN_MAX + 1);
    }

    private NavigableSet<Spot> orderOf(final Order order, final Stream<String> keys)
    {
        return keys.flatMap((it) -> placeOf(it, fieldsByKey.get(it), order).stream())
            .collect(Collectors.toCollection(TreeSet::new));
    }

    private List<Set<String>> keysWith(final String name, final List<?> values, final Object absent)
    {
        final Map<Object, Set<String>> keys = groups.computeIfAbsent(name, (same) ->
        {
            final Map<Object, Set<String>> all = new HashMap<>();
            fieldsByKey.forEach((key, fields) -> group(all, key, fields.get(name)));
            return all;
        });
        return Stream.concat(values.stream(), Stream.of("")).distinct().filter((it) -> matches(it, values, absent))
            .map((it) -> keys.getOrDefault(it, Set.of())).toList();
    }

    private static int sizeOf(final List<Set<String>> sets)
    {
        return sets.stream().mapToInt(Set::size).sum();
    }

    /** Walks the part of an order that the cursor and the ranges of its field leave. */
    private Found walk(final NavigableSet<Spot> rising, final Map<?, ?> search, final int passedMax)
    {
        final boolean isDescending = (Boolean)search.get("isDescending");
        long least = Long.MIN_VALUE;
        long most = Long.MAX_VALUE;
        for (final Object it : (List<?>)search.get("conditions"))
        {
            if (it instanceof List<?> range && range.get(0).equals(search.get("order")) &&
                range.get(1) instanceof Long from)
            {
                least = Math.max(least, from);
                most = Math.min(most, (Long)range.get(2));
            }
        }
        // A key begins with a letter or a digit, so it lies between these two.
        final Spot edge = isDescending ? new Spot(most, "\uffff") : new Spot(least, "");
        final Spot after = Spot.of((String)search.get("cursor"));
        final Spot start = after != null && after.compareTo(edge) < 0 == isDescending ? after : edge;

        final List<Spot> found = new ArrayList<>();
        Spot last = start;
        int passed = 0;
        for (final Spot place : (isDescending ? rising.descendingSet() : rising).tailSet(start, false))
        {
            if (place.number < least || place.number > most)
            {
                break;
            }
            final boolean fits = fits(fieldsByKey.get(place.key), search);
            if (fits && found.size() == (Long)search.get("size"))
            {
                return new Found(found, found.getLast().cursor());
            }
            if (fits)
            {
                found.add(place);
            }
            else if (++passed == passedMax)
            {
                return new Found(found, isDescending ? between(place, last) : between(last, place));
            }
            last = place;
        }
        return new Found(found, "");
    }

    /** Returns a cursor above a place, and up to the next. A player may get it, so it shows little of their keys. */
    private static String between(final Spot low, final Spot high)
    {
        final int[] key = high.key.codePoints().toArray();
        final int shared = low.number == high.number ? Arrays.mismatch(low.key.codePoints().toArray(), key) : 0;
        return new Spot(high.number, new String(key, 0, Math.min(key.length, shared + 1))).cursor();
    }

    /** Returns null for 0, false and the empty text. */
    private static Object defaultOf(final Map<?, ?> search, final Object name)
    {
        return search.get("defaults") instanceof Map<?, ?> defaults ? defaults.get(name) : null;
    }

    private static Object orDefault(final Object value, final Object absent)
    {
        return "".equals(value) ? Objects.requireNonNullElse(absent, 0L) : value;
    }

    /** An empty text may also be a real value, so it matches both. The caller drops what does not fit. */
    private static boolean matches(final Object value, final List<?> values, final Object absent)
    {
        return values.contains(value) || "".equals(value) &&
            (absent != null ? values.contains(absent) : values.contains(0L) || values.contains(false));
    }

    private static boolean fits(final Map<String, Object> fields, final Map<?, ?> search)
    {
        for (final Object it : (List<?>)search.get("conditions"))
        {
            final List<?> condition = (List<?>)it;
            final Object value = fields.get(condition.get(0));
            final Object absent = defaultOf(search, condition.get(0));
            if (condition.get(1) instanceof List<?> values ? value == null || !matches(value, values, absent) :
                !(orDefault(value, absent) instanceof Long number) ||
                number < (Long)condition.get(1) || number > (Long)condition.get(2))
            {
                return false;
            }
        }
        return true;
    }
}
