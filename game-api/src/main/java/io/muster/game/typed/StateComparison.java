package io.muster.game.typed;

import io.muster.game.Game;
import io.muster.game.Stage;
import io.muster.game.TicketAttributes;
import io.muster.game.runner.RestoreCheck.Difference;
import org.agrona.DirectBuffer;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.Stream;

/**
 * Compares the objects of a typed game with those of its restored copy, with their hidden fields and their identities.
 * Of several differences it finds that with the shortest path.
 */
final class StateComparison
{
    private static final int TEXT_MAX = 60;
    private static final Object ABSENT = new Object();
    private static final Fingerprints FINGERPRINTS =
        new Fingerprints((object) -> object instanceof Game || object instanceof Stage ? "of the host" : null);

    private record Pair(Pair outer, Object step, Object one, Object other)
    {
        String path()
        {
            final Deque<String> steps = new ArrayDeque<>();
            Stream.iterate(this, Objects::nonNull, Pair::outer).forEach((it) -> steps.push(String.valueOf(it.step)));
            return String.join(".", steps);
        }

        Difference differs(final String value, final String valueOfCopy)
        {
            return new Difference(path(), value, valueOfCopy, null);
        }
    }

    private final Map<Object, Object> partners = new IdentityHashMap<>();
    private final Constants constants;

    private StateComparison(final TypedGame<?> original, final TypedGame<?> copy)
    {
        constants = original.constants();
        final Deque<Object> ofCopy = new ArrayDeque<>();
        copy.visitHostObjects((it) -> ofCopy.add(it == null ? ABSENT : it));
        original.visitHostObjects((it) -> partners.put(it, ofCopy.remove()));
    }

    /** Returns the first field of the state that differs, and the likely cause. */
    static Difference of(final TypedGame<?> one, final TypedGame<?> other)
    {
        final StateComparison comparison = new StateComparison(one, other);
        final Difference first = comparison.between("state", one.state, other.state);
        final List<String> lost = new ArrayList<>();
        for (final Field field : ObjectFields.of(one.getClass()).fields())
        {
            if (Modifier.isTransient(field.getModifiers()) &&
                comparison.between("", ObjectFields.valueOf(field, one), ObjectFields.valueOf(field, other)) != null)
            {
                lost.add(ObjectFields.nameOf(field));
            }
        }

        final String advice = first != null && first.advice() != null ? first.advice() : lost.isEmpty() ? null :
            "These transient fields differ too: " + String.join(", ", lost) + ". Move the one that matters into the" +
            " state with @SeenBy(NOBODY), or rebuild it in AfterRestore.afterRestore";
        return first == null ? new Difference(null, null, null, advice) :
            new Difference(first.field(), first.value(), first.valueOfCopy(), advice);
    }

    /** Visits all objects, so that a later call does not find their differences again. */
    private Difference between(final String root, final Object one, final Object other)
    {
        Difference first = null;
        for (final Deque<Pair> due = new ArrayDeque<>(List.of(new Pair(null, root, one, other))); !due.isEmpty();)
        {
            final Pair pair = due.remove();
            final Difference difference = pair.one == pair.other ? null : compare(pair, due);
            first = first == null ? difference : first;
        }

        return first;
    }

    private Difference compare(final Pair pair, final Deque<Pair> due)
    {
        if (isPlain(pair.one) || isPlain(pair.other))
        {
            final boolean isLost = pair.other == null && pair.one != ABSENT && !canBeKept(pair.one);
            return Objects.equals(pair.one, pair.other) ? null : new Difference(pair.path(), textOf(pair.one),
                textOf(pair.other), !isLost ? null : "No snapshot keeps this value. Use a class of the game or a" +
                " static final field, also for a lambda or a comparator");
        }

        final Object partner = partners.putIfAbsent(pair.one, pair.other);
        final boolean hasNumbers = pair.one.getClass().isArray() && !(pair.one instanceof Object[]);
        if (partner == pair.other || hasNumbers && Objects.deepEquals(pair.one, pair.other))
        {
            return null;
        }
        if (partner != null && ObjectKind.ofCopy(pair.one, true) == ObjectKind.OBJECT &&
            !(pair.one instanceof TicketAttributes))
        {
            return pair.differs("the same object as in another field", "a separate object");
        }
        if (ObjectKind.hasFields(pair.one) && (pair.one.getClass() != pair.other.getClass() ||
            constants.nameOf(pair.one, Object.class) != constants.nameOf(pair.other, Object.class)))
        {
            return pair.differs(textOf(pair.one), textOf(pair.other));
        }

        if (LibraryTables.losesKeys(pair.one))
        {
            return new Difference(pair.path(), textOf(pair.one), "a table that loses its keys", LibraryTables.ADVICE);
        }

        final boolean hasForm = JdkForm.of(pair.one) != null && JdkForm.of(pair.one) == JdkForm.of(pair.other);
        final Map<Object, Object> ours = partsOf(pair.one, hasForm);
        final Map<Object, Object> theirs = partsOf(pair.other, hasForm);
        Stream.concat(ours.keySet().stream(), theirs.keySet().stream()).distinct().forEach((step) ->
            due.add(new Pair(pair, step, ours.getOrDefault(step, ABSENT), theirs.getOrDefault(step, ABSENT))));
        return null;
    }

    private static boolean canBeKept(final Object value)
    {
        return ObjectKind.of(value, true) != null &&
            (ObjectKind.comparatorOf(value) == null || canBeKept(ObjectKind.comparatorOf(value)));
    }

    private static boolean isPlain(final Object value)
    {
        return value == null || value == ABSENT || ObjectKind.isValue(value) || value instanceof DirectBuffer;
    }

    private String textOf(final Object value)
    {
        if (isPlain(value) && !(value instanceof DirectBuffer))
        {
            final String text = value == ABSENT ? "absent" : String.valueOf(value);
            return !(value instanceof String) ? text :
                '"' + (text.length() > TEXT_MAX ? text.substring(0, TEXT_MAX) + "..." : text) + '"';
        }

        final Constants.Name name = constants.nameOf(value, Object.class);
        return name != null ? "the constant " + name.owner().getSimpleName() + "." + name.field() + name.key() :
            value.getClass().isHidden() ? "a lambda" : "a " + value.getClass().getTypeName();
    }

    private static Map<Object, Object> partsOf(final Object value, final boolean hasForm)
    {
        final Map<Object, Object> parts = new LinkedHashMap<>();
        if (value instanceof Entities<?> entities)
        {
            entities.entries().forEach((it) -> parts.put(it.id(), it.value()));
        }
        else if (ObjectKind.hasFields(value))
        {
            Stream.of(ObjectFields.of(value.getClass()).fields())
                .forEach((it) -> parts.put(it.getName(), ObjectFields.valueOf(it, value)));
        }
        else if (value instanceof Map<?, ?> map)
        {
            addKeyed(parts, map);
        }
        else if (value instanceof Collection<?> all && !(all instanceof List<?> || all instanceof Queue<?>))
        {
            final Map<Object, Object> members = new IdentityHashMap<>();
            all.forEach((it) -> members.put(it, it));
            addKeyed(parts, members);
        }
        else
        {
            final Object array = value instanceof Collection<?> all ? elementsOf(all) :
                value instanceof Optional<?> it ? it.stream().toArray() :
                hasForm ? JdkForm.of(value).parts().apply(value) : value.getClass().isArray() ? value : null;
            for (int i = 0; array != null && i < Array.getLength(array); i++)
            {
                parts.put(i, Array.get(array, i));
            }
        }

        return parts;
    }

    /** A game may keep a sublist that it can no longer read. */
    private static Object[] elementsOf(final Collection<?> all)
    {
        try
        {
            return all.toArray();
        }
        catch (final ConcurrentModificationException stale)
        {
            return null;
        }
    }

    /** A key that is an object has no equal in the copy, so its fingerprint stands for it, unless that is ambiguous. */
    private static void addKeyed(final Map<Object, Object> parts, final Map<?, ?> map)
    {
        parts.put("size()", map.size());
        final Map<Long, Integer> counts = new HashMap<>();
        map.keySet().forEach((key) -> counts.merge(FINGERPRINTS.of(key), 1, Integer::sum));
        map.forEach((key, value) ->
        {
            if (key == null || ObjectKind.isValue(key))
            {
                parts.put(key, value);
            }
            else if (counts.get(FINGERPRINTS.of(key)) == 1)
            {
                parts.put(new ObjectKey(FINGERPRINTS.of(key)), value);
            }
        });
    }

    private record ObjectKey(long fingerprint)
    {
        @Override
        public String toString()
        {
            return "(an element)";
        }
    }
}
