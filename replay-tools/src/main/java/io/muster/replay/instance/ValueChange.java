package io.muster.replay.instance;

import io.muster.game.typed.wire.Shape;
import io.muster.game.typed.wire.Values;
import io.muster.replay.text.ValueText;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A value that differs between two versions of a game.
 *
 * @param field its path, such as {@code sides.1.life}.
 */
record ValueChange(String field, String was, String now)
{
    static final String NOTHING = "nothing";

    private static final int CHARS_MAX = 200;
    /** Of a larger field without slots, tools see only a part, which depends on the other fields of its objects. */
    private static final int LOOSE_VALUES_MAX = 1_000;

    /**
     * Returns the first difference between two values as {@link Values} has them, or null. A field counts only if both
     * versions have it with the same kind of value.
     *
     * @param declared the shape of the old value; null for a field without slots.
     */
    static ValueChange between(final String path, final Shape declared, final Object was, final Object now)
    {
        if (Objects.equals(was, now))
        {
            return null;
        }
        if (declared != null && (declared.is(Shape.HIDDEN) || declared.is(Shape.OPTIONAL)))
        {
            return was == null || now == null ? of(path, was, now) : between(path, declared.element(), was, now);
        }
        if (was instanceof Map<?, ?> old && now instanceof Map<?, ?> map)
        {
            return declared == null || declared.kind() == Shape.ValueKind.RECORD ?
                betweenRecords(path, declared, old, map) : betweenElements(path, declared, byText(old), byText(map));
        }
        if (was instanceof List<?> old && now instanceof List<?> list)
        {
            // Without slots a list may stand for a hash set, whose order depends on addresses.
            return declared == null && sorted(old).equals(sorted(list)) ? null :
                betweenElements(path, declared, byIndex(old), byIndex(list));
        }
        if (was instanceof Number old && now instanceof Number number)
        {
            return isSame(old, number) ? null : of(path, was, now);
        }
        // A field that was never null may have become optional, and the name of a lambda has an address.
        final boolean isComparable = was == null || now == null ? declared == null :
            was.getClass() == now.getClass() && !was.toString().contains("$$Lambda");
        return isComparable ? of(path, was, now) : null;
    }

    private static ValueChange betweenRecords(
        final String path, final Shape declared, final Map<?, ?> was, final Map<?, ?> now)
    {
        final Shape record = declared == null || !declared.is(Shape.UNION) ? declared :
            declared.member((String)was.get(Values.TYPE)).shape().element();
        return first(was.keySet().stream().filter(now::containsKey).map((name) ->
        {
            final Shape.Member member = record == null ? null : record.member(name.toString());
            final boolean isCut = member == null && record != null &&
                Math.max(sizeOf(was.get(name)), sizeOf(now.get(name))) > LOOSE_VALUES_MAX;
            return isCut ? null : between(path.isEmpty() ? name.toString() : path + "." + name,
                member == null ? null : member.shape(), was.get(name), now.get(name));
        }));
    }

    private static ValueChange betweenElements(
        final String path, final Shape declared, final Map<String, Object> was, final Map<String, Object> now)
    {
        final Shape element = declared == null ? null :
            declared.is(Shape.DICT) ? declared.element().member("value").shape() : declared.element();
        return first(Stream.concat(was.keySet().stream(), now.keySet().stream()).distinct().map((key) ->
            was.containsKey(key) && now.containsKey(key) ?
            between(path + "." + key, element, was.get(key), now.get(key)) :
            of(path + "." + key, was.getOrDefault(key, NOTHING), now.getOrDefault(key, NOTHING))));
    }

    static ValueChange first(final Stream<ValueChange> changes)
    {
        return changes.filter(Objects::nonNull).findFirst().orElse(null);
    }

    private static ValueChange of(final String path, final Object was, final Object now)
    {
        return new ValueChange(path, ValueText.of(was, CHARS_MAX), ValueText.of(now, CHARS_MAX));
    }

    /** A field may have become a wider number. */
    private static boolean isSame(final Number was, final Number now)
    {
        return was instanceof Float || now instanceof Float ? was.floatValue() == now.floatValue() :
            was.doubleValue() == now.doubleValue() && was.longValue() == now.longValue();
    }

    private static Map<String, Object> byText(final Map<?, ?> map)
    {
        final Map<String, Object> elements = new LinkedHashMap<>();
        map.forEach((key, value) -> elements.put(String.valueOf(key), value));
        return elements;
    }

    private static Map<String, Object> byIndex(final List<?> list)
    {
        final Map<String, Object> elements = new LinkedHashMap<>();
        list.forEach((value) -> elements.put(String.valueOf(elements.size()), value));
        return elements;
    }

    private static List<String> sorted(final List<?> list)
    {
        return list.stream().map(String::valueOf).sorted().toList();
    }

    private static int sizeOf(final Object value)
    {
        final Collection<?> parts =
            value instanceof Map<?, ?> map ? map.values() : value instanceof List<?> list ? list : List.of();
        return 1 + parts.stream().mapToInt(ValueChange::sizeOf).sum();
    }
}
