package io.muster.game.runner;

import io.muster.game.Change;
import io.muster.game.old.OldJarRule;

import java.lang.reflect.Field;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Converts a tree of {@link Json} between the present names of its type and its spellings outside: in the store, and
 * for clients. A part that does not fit its type stays as it is.
 */
final class Spellings
{
    /**
     * The member of a document or a timer that has the former names of its constants, for an earlier version. A
     * constant cannot be stored under its oldest name as a field is, since it may have absorbed a removed constant.
     */
    static final String HINTS = "$formerly";

    /** By each present and former name of a constant, all names of that constant. */
    private static final ClassValue<Map<String, List<String>>> CONSTANTS = new ClassValue<>()
    {
        @Override
        protected Map<String, List<String>> computeValue(final Class<?> type)
        {
            final Map<String, List<String>> all = new HashMap<>();
            Stream.of(type.getDeclaredFields()).filter(Field::isEnumConstant).map((it) -> Names.of(it, it.getName()))
                .forEach((names) -> names.forEach((name) -> all.put(name, names)));
            return all;
        }
    };

    private final UnaryOperator<List<String>> chosenNames;
    private final BiFunction<Object, Class<?>, Object> plainValues;

    private Spellings(
        final UnaryOperator<List<String>> chosenNames, final BiFunction<Object, Class<?>, Object> plainValues)
    {
        this.chosenNames = chosenNames;
        this.plainValues = plainValues;
    }

    /** Returns a tree with the present names. If a field is there under several names, the newest name counts. */
    static Object present(final Object tree, final Type type)
    {
        final Map<?, ?> hints = hintsOf(tree);
        return new Spellings((names) -> List.of(last(names)), (value, raw) -> !raw.isEnum() ? value :
            Stream.concat(Stream.of(value), hints.get(hintOf(raw, value)) instanceof List<?> former ?
            former.stream() : Stream.empty()).<Object>map((name) -> constantOf(raw, name)).filter(Objects::nonNull)
            .findFirst().orElse(value)).convert(tree, type);
    }

    /** Returns the members of a document or a timer as the store keeps them. */
    static Map<String, Object> stored(final Object tree, final Class<?> record)
    {
        final Map<Object, Object> hints = new TreeMap<>(hintsOf(tree));
        final Map<String, Object> members = JsonValues.membersOf(new Spellings((all) -> all.subList(0, 1), (it, raw) ->
        {
            final List<String> names = raw.isEnum() ? CONSTANTS.get(raw).getOrDefault(it, List.of()) : List.of();
            if (names.size() > 1)
            {
                hints.put(hintOf(raw, it), names.subList(0, names.size() - 1));
            }
            // With its fraction, a whole double is a Double for a later step too.
            return (it instanceof Double || it instanceof Float) && !OldJarRule.WHOLE_DOUBLES.holdsFor(record) &&
                Json.wholeOf(Json.print(it)) != null ? new BigDecimal(Json.print(it) + ".0") : it;
        }).convert(tree, record));
        if (!hints.isEmpty())
        {
            members.put(HINTS, hints);
        }
        return members;
    }

    /** Returns a tree that has each field under all its names, so that older clients find it. */
    static Object forClients(final Object tree, final Type type, final boolean keepsDigits)
    {
        return new Spellings((names) -> names, (it, raw) -> keepsDigits && isRounded(it) ? it.toString() : it)
            .convert(tree, type);
    }

    /** True for a long that a number of JavaScript may not hold exactly. */
    static boolean isRounded(final Object value)
    {
        return value instanceof Long whole && (whole > Change.AMOUNT_MAX || whole < -Change.AMOUNT_MAX);
    }

    /** Returns the present name of the constant that has or had a name, or null. */
    static String constantOf(final Class<?> type, final Object name)
    {
        final List<String> names = CONSTANTS.get(type).get(name);
        return names == null ? null : last(names);
    }

    /** Returns the newest of some names that an object has, or null. */
    static String newestIn(final Map<?, ?> members, final List<String> names)
    {
        return names.stream().filter(members::containsKey).reduce((older, newer) -> newer).orElse(null);
    }

    private Object convert(final Object tree, final Type type)
    {
        final Class<?> raw = ConfigTypes.rawOf(type);
        if (tree == null || raw == Optional.class)
        {
            return tree == null ? null : convert(tree, ConfigTypes.elementOf(type));
        }
        if (raw == List.class && tree instanceof List<?> list)
        {
            return list.stream().map((it) -> convert(it, ConfigTypes.elementOf(type))).toList();
        }
        if (tree instanceof Map<?, ?> members && (raw == Map.class || raw.isRecord()))
        {
            return raw == Map.class ? convertMap(members, type) : convertRecord(members, JsonValues.formOf(raw));
        }
        return plainValues.apply(tree, raw);
    }

    private Object convertMap(final Map<?, ?> members, final Type type)
    {
        final Map<Object, Object> all = new LinkedHashMap<>();
        members.forEach((key, tree) ->
        {
            if (all.put(convert(key, ConfigTypes.keyOf(type)), convert(tree, ConfigTypes.elementOf(type))) != null)
            {
                throw new IllegalArgumentException("a map has the constant " + key + " under two of its names");
            }
        });
        return all;
    }

    private Object convertRecord(final Map<?, ?> members, final RecordForm form)
    {
        final Map<Object, Object> all = new LinkedHashMap<>();
        members.forEach((name, tree) ->
        {
            final List<String> names = form.names.get(name);
            if (names == null)
            {
                all.put(name, tree);
            }
            else if (names.size() == 1 || name.equals(newestIn(members, names)))
            {
                final Object converted = convert(tree, form.types.get(last(names)));
                chosenNames.apply(names).forEach((it) -> all.put(it, converted));
            }
        });
        return all;
    }

    private static Map<?, ?> hintsOf(final Object tree)
    {
        return tree instanceof Map<?, ?> members && members.get(HINTS) instanceof Map<?, ?> hints ? hints : Map.of();
    }

    private static String hintOf(final Class<?> type, final Object constant)
    {
        return Names.of(type).get(0) + "." + constant;
    }

    private static String last(final List<String> names)
    {
        return names.get(names.size() - 1);
    }
}
