package io.muster.game.runner;

import io.muster.game.Change;
import io.muster.game.limit.ListingIndex;
import io.muster.game.shared.Listed;
import io.muster.game.shared.Search;

import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The {@link Listed} components of a record, and the searches by them. An index has the names of the store. */
final class ListedFields
{
    private static final Set<Class<?>> NUMBERS = Set.of(int.class, Integer.class, long.class, Long.class);
    private static final Set<Class<?>> OTHERS = Set.of(boolean.class, Boolean.class, String.class);
    private static final int FIELDS_MAX = 8;
    private static final ClassValue<ListedFields> OF_RECORDS = new ClassValue<>()
    {
        @Override
        protected ListedFields computeValue(final Class<?> record)
        {
            return new ListedFields(record);
        }
    };

    private final Map<String, RecordComponent> components = new TreeMap<>();
    private final Class<?> record;

    private ListedFields(final Class<?> record)
    {
        this.record = record;
        Stream.of(record.getRecordComponents()).filter((it) -> it.isAnnotationPresent(Listed.class))
            .forEach((it) -> components.put(it.getName(), it));
        components.forEach((name, it) -> require(components.size() <= FIELDS_MAX &&
            (NUMBERS.contains(it.getType()) || OTHERS.contains(it.getType()) || it.getType().isEnum()), name,
            "cannot be @Listed: that is for at most " + FIELDS_MAX + " of int, long, boolean, String and enums"));
    }

    /** @throws IllegalArgumentException if a component cannot be listed. */
    static ListedFields of(final Class<?> record)
    {
        return OF_RECORDS.get(record);
    }

    List<String> storedNames()
    {
        return components.keySet().stream().map(this::storedNameOf).toList();
    }

    /** True if each listed text of a value is short enough for the index. */
    boolean fit(final Record value)
    {
        return JsonValues.formOf(record).valuesOf(value).entrySet().stream().allMatch((it) ->
            !components.containsKey(it.getKey()) || !(it.getValue() instanceof String text) ||
            text.getBytes(UTF_8).length <= Change.NAME_BYTES_MAX);
    }

    /** Returns a search as {@link ListingIndex#find} takes it. */
    Map<String, Object> treeOf(final Search.Terms<?> terms)
    {
        final List<List<Object>> conditions = terms.conditions().stream().map((it) ->
        {
            final String name = (String)it.get(0);
            return it.size() == 2 ? List.of(storedNameOf(name), valuesOf(name, it.get(1))) :
                List.of(numberOf(name), it.get(1), it.get(2));
        }).toList();
        return new TreeMap<>(Map.of("order", numberOf(terms.order()), "isDescending", terms.isDescending(),
            "cursor", terms.cursor(), "size", terms.size(), "conditions", conditions));
    }

    /** Returns the defaults of the fields of a search, other than 0, false and the empty text, by stored names. */
    Map<String, Object> defaultsOf(final Search.Terms<?> terms)
    {
        final Map<String, Object> initial = JsonValues.formOf(record).initial();
        final Map<String, Object> defaults = new TreeMap<>();
        Stream.concat(Stream.of(terms.order()), terms.conditions().stream().map((it) -> (String)it.getFirst()))
            .forEach((name) ->
            {
                final Object[] constants = components.get(name).getType().getEnumConstants();
                final Object value = initial.getOrDefault(name, constants == null ? "" : constants[0]);
                defaults.put(storedNameOf(name), JsonValues.treeOf(comparable(value)));
            });
        defaults.values().removeAll(List.of(0L, false, ""));
        return defaults;
    }

    /** True if a loaded value meets the conditions of a search. The index may be behind a save or a release. */
    boolean meets(final Record value, final Search.Terms<?> terms)
    {
        final Map<String, Object> values = JsonValues.formOf(record).valuesOf(value);
        return terms.conditions().stream().allMatch((it) ->
        {
            final Object own = comparable(values.get(it.getFirst()));
            return it.size() == 2 ? own.equals(comparable(it.get(1))) :
                (Long)own >= (Long)it.get(1) && (Long)own <= (Long)it.get(2);
        });
    }

    private static Object comparable(final Object value)
    {
        return value instanceof final Number number ? (Object)number.longValue() : value;
    }

    /** A document has a constant under the name that the constant had when the document was saved. */
    private List<?> valuesOf(final String name, final Object value)
    {
        final Class<?> type = MethodType.methodType(components.get(name).getType()).wrap().returnType();
        require(NUMBERS.contains(NUMBERS.contains(type) ? value.getClass() : type) || type.isInstance(value), name,
            "cannot be compared with a " + value.getClass().getSimpleName());
        return value instanceof Enum<?> constant ?
            Names.of((Field)Reflection.call(() -> type.getDeclaredField(constant.name())), constant.name()) :
            List.of(value);
    }

    private String numberOf(final String name)
    {
        final String stored = storedNameOf(name);
        require(NUMBERS.contains(components.get(name).getType()), name, "must be a number for an order or a range");
        return stored;
    }

    private String storedNameOf(final String name)
    {
        require(components.containsKey(name), name, "must have @Listed");
        return Names.of(components.get(name), name).get(0);
    }

    private void require(final boolean condition, final String name, final String rule)
    {
        JsonValues.require(condition, record.getSimpleName() + "." + name, rule);
    }
}
