package io.muster.game.limit;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The listed fields of the shared owners that have one kind of document, for a world node and a rehearsal. A value is a
 * Long, a String or a Boolean. Not thread-safe.
 */
public final class ListingIndex
{
    private final Map<String, Map<String, Object>> fieldsByKey = new HashMap<>();
    /** By the name of a number. An order is built when the first search needs it. */
    private final Map<String, NavigableSet<Spot>> orders = new HashMap<>();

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

    /** Returns some fields of a document. A field that it lacks is an empty text, which also counts as 0 and false. */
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
        orders.forEach((name, places) ->
        {
            placeOf(key, old, name).ifPresent(places::remove);
            placeOf(key, fields, name).ifPresent(places::add);
        });
    }

    /** Returns the fields of all owners by their keys. The map follows the index. */
    public Map<String, Map<String, Object>> all()
    {
        return Collections.unmodifiableMap(fieldsByKey);
    }

    private static Optional<Spot> placeOf(final String key, final Map<String, Object> fields, final String name)
    {
        return Optional.ofNullable(
            fields != null && zeroed(fields.get(name)) instanceof Long number ? new Spot(number, key) : null);
    }

    /**
     * Returns the places of a page, and one more place if there is a further page.
     *
     * @param search has {@code order}, {@code isDescending}, {@code cursor}, {@code size} and {@code conditions}. A
     *               condition is a field with a list of values, or with the two ends of a range.
     */
    public List<Spot> find(final Map<?, ?> search)
    {
        final NavigableSet<Spot> rising = orders.computeIfAbsent((String)search.get("order"), (name) ->
            fieldsByKey.entrySet().stream().flatMap((it) -> placeOf(it.getKey(), it.getValue(), name).stream())
            .collect(Collectors.toCollection(TreeSet::new)));
        final NavigableSet<Spot> all = (Boolean)search.get("isDescending") ? rising.descendingSet() : rising;
        final Spot after = Spot.of((String)search.get("cursor"));
        final List<?> conditions = (List<?>)search.get("conditions");
        final List<Spot> found = new ArrayList<>();
        // A stream of a view would count all its elements first.
        for (final Iterator<Spot> places = (after == null ? all : all.tailSet(after, false)).iterator();
            places.hasNext() && found.size() <= (Long)search.get("size");)
        {
            final Spot place = places.next();
            if (fits(fieldsByKey.get(place.key), conditions))
            {
                found.add(place);
            }
        }
        return found;
    }

    private static Object zeroed(final Object value)
    {
        return "".equals(value) ? (Object)0L : value;
    }

    private static boolean matches(final Object value, final List<?> values)
    {
        return values.contains(value) || "".equals(value) && (values.contains(0L) || values.contains(false));
    }

    private static boolean fits(final Map<String, Object> fields, final List<?> conditions)
    {
        for (final Object it : conditions)
        {
            final List<?> condition = (List<?>)it;
            final Object value = fields.get(condition.get(0));
            if (condition.get(1) instanceof List<?> values ? value == null || !matches(value, values) :
                !(zeroed(value) instanceof Long number) ||
                number < (Long)condition.get(1) || number > (Long)condition.get(2))
            {
                return false;
            }
        }
        return true;
    }
}
