package io.muster.game.runner;

import io.muster.game.json.JsonText;
import io.muster.game.old.OldJarRule;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Converts between the trees of {@link Json} and values of the {@link ConfigTypes}. */
public final class JsonValues
{
    /** Reads what a client has sent: a missing or an unknown field is an error. */
    static final JsonValues STRICT = new JsonValues(true, false, null);

    /** Reads what another version has stored: a missing field has its default, and an unknown field is passed over. */
    static final JsonValues LENIENT = new JsonValues(false, false, null);

    /** Reflection creates the components anew at each call. They are kept in their class, which can so be unloaded. */
    private static final ClassValue<RecordForm> FORMS = new ClassValue<>()
    {
        @Override
        protected RecordForm computeValue(final Class<?> record)
        {
            return new RecordForm(record);
        }
    };

    private final boolean isStrict;
    private final boolean hidesUnknown;
    private final Map<Object, Map<?, ?>> origins;

    private JsonValues(final boolean isStrict, final boolean hidesUnknown, final Map<Object, Map<?, ?>> origins)
    {
        this.isStrict = isStrict;
        this.hidesUnknown = hidesUnknown;
        this.origins = origins;
    }

    /**
     * Returns a lenient reader.
     *
     * @param hidesUnknown true to hide {@link UnknownConstants}, and false to reject them.
     * @param origins      gets the tree of each record that is read; may be null.
     */
    static JsonValues ofStore(final boolean hidesUnknown, final Map<Object, Map<?, ?>> origins)
    {
        return new JsonValues(false, hidesUnknown, origins);
    }

    /** Returns the stored members of a record as its author sees them: with defaults, and without unknown parts. */
    static Map<String, Object> seenOf(final Map<?, ?> members, final Class<?> record)
    {
        return membersOf(treeOf(ofStore(true, null).valueOf(members, record, record.getSimpleName())));
    }

    @SuppressWarnings("unchecked")
    static Map<String, Object> membersOf(final Object tree)
    {
        return (Map<String, Object>)tree;
    }

    /**
     * Returns the JSON of a result or a notice.
     *
     * @param project      a class of the project.
     * @param isForPlayers false for the backend, which gets each long as a number.
     */
    static String forClients(final Object value, final Type type, final Class<?> project, final boolean isForPlayers)
    {
        ValueLimits.checkOwn(value, project, ConfigTypes.rawOf(type).getSimpleName());
        return Json.print(
            Spellings.forClients(treeOf(value), type, isForPlayers && !OldJarRule.ROUNDED_LONGS.holdsFor(project)));
    }

    static RecordForm formOf(final Class<?> record)
    {
        return FORMS.get(record);
    }

    /** Returns a record from JSON that another version may have written. */
    public static <T extends Record> T read(final String json, final Class<T> record)
    {
        return record.cast(LENIENT.valueOf(Json.parse(record.getSimpleName(), json), record, record.getSimpleName()));
    }

    /** Returns the tree of a value. @throws IllegalArgumentException for null, NaN or a type that JSON lacks. */
    public static Object treeOf(final Object value)
    {
        return treeOf(value, (record, members) -> {});
    }

    /** @param onRecord gets each record with its tree. */
    static Object treeOf(final Object value, final BiConsumer<Record, Object> onRecord)
    {
        if (value instanceof Optional<?> optional)
        {
            return optional.map((it) -> treeOf(it, onRecord)).orElse(null);
        }
        if (value instanceof List<?> list)
        {
            return list.stream().map((it) -> treeOf(it, onRecord)).collect(Collectors.toCollection(ArrayList::new));
        }
        if (value instanceof Record record)
        {
            final Object members = treeOfMembers(formOf(record.getClass()).valuesOf(record), onRecord);
            onRecord.accept(record, members);
            return members;
        }
        if (value instanceof Map<?, ?> map)
        {
            // Map.of has another order in each process, and a replay must give the same text.
            return treeOfMembers(map instanceof LinkedHashMap ? map : new TreeMap<>(map), onRecord);
        }
        if (value instanceof String || value instanceof Boolean ||
            value instanceof Number number && Double.isFinite(number.doubleValue()))
        {
            return value instanceof Integer whole ? (Object)whole.longValue() : value;
        }
        if (value instanceof Enum<?> constant)
        {
            return constant.name();
        }
        throw new IllegalArgumentException(
            value + " cannot be sent or saved" + (value == null ? "; use an Optional" : ""));
    }

    private static Map<String, Object> treeOfMembers(final Map<?, ?> values, final BiConsumer<Record, Object> onRecord)
    {
        final Map<String, Object> members = new LinkedHashMap<>();
        values.forEach((name, it) -> members.compute(treeOf(name).toString(), (same, none) -> treeOf(it, onRecord)));
        return members;
    }

    /** @throws IllegalArgumentException if the tree does not fit the type; the message begins with the path. */
    Object valueOf(final Object tree, final Type type, final String path)
    {
        final Class<?> raw = ConfigTypes.rawOf(type);
        if (raw == Optional.class)
        {
            return Optional.ofNullable(tree).filter((it) -> shows(it, type))
                .map((it) -> valueOf(it, ConfigTypes.elementOf(type), path));
        }
        if (tree == null)
        {
            require(!isStrict, path, "is missing");
            return valueOf(emptyTreeOf(raw), type, path);
        }
        if (raw == List.class)
        {
            require(tree instanceof List, path, "must be a list");
            final List<?> list = (List<?>)tree;
            return IntStream.range(0, list.size()).filter((i) -> shows(list.get(i), type))
                .mapToObj((i) -> valueOf(list.get(i), ConfigTypes.elementOf(type), path + "[" + i + "]")).toList();
        }
        if (raw == Map.class || raw.isRecord())
        {
            require(tree instanceof Map, path, "must be an object");
            return raw == Map.class ? mapOf((Map<?, ?>)tree, (ParameterizedType)type, path) :
                recordOf((Map<?, ?>)tree, formOf(raw), path);
        }
        return plainOf(tree, raw, path);
    }

    private boolean shows(final Object element, final Type container)
    {
        return !hidesUnknown || !UnknownConstants.hides(element, container);
    }

    private static Object emptyTreeOf(final Class<?> type)
    {
        return type == List.class ? List.of() : type == Map.class || type.isRecord() ? Map.of() :
            type == String.class ? "" : type.isEnum() ? treeOf(type.getEnumConstants()[0]) :
            type == boolean.class || type == Boolean.class ? (Object)false : (Object)0L;
    }

    private Map<Object, Object> mapOf(final Map<?, ?> members, final ParameterizedType type, final String path)
    {
        final Map<Object, Object> map = new LinkedHashMap<>();
        final Map<?, ?> shown = new LinkedHashMap<>(members);
        shown.entrySet().removeIf((it) -> hidesUnknown && UnknownConstants.hidesEntry(it, type));
        shown.forEach((name, tree) -> map.put(valueOf(name, type.getActualTypeArguments()[0], "a key of " + path),
            valueOf(tree, ConfigTypes.elementOf(type), path + "." + JsonText.shortened((String)name))));
        return Collections.unmodifiableMap(map);
    }

    private Object recordOf(final Map<?, ?> members, final RecordForm form, final String path)
    {
        final Map<Object, Object> all = new LinkedHashMap<>(members);
        all.entrySet().removeIf((it) -> hidesUnknown && it.getValue() instanceof String &&
            UnknownConstants.isUnknown(it.getValue(), form.types.get(it.getKey())));
        if (!isStrict && !all.keySet().containsAll(form.types.keySet()))
        {
            form.initial().forEach((name, value) -> all.computeIfAbsent(name, (same) ->
                form.isOptional(name) && members.containsKey(name) &&
                !OldJarRule.DOCUMENTS_OF_0_4.holdsFor(form.record) ? null : treeOf(value)));
        }
        final Object value = form.create(valuesOf(all, form.types, path + "."), path);
        if (origins != null)
        {
            origins.put(value, members);
        }
        return value;
    }

    /** Returns the values of some members, in the order of their types. */
    Object[] valuesOf(final Map<?, ?> members, final Map<String, Type> types, final String prefix)
    {
        members.keySet().forEach((name) ->
            require(!isStrict || types.containsKey(name), prefix + JsonText.shortened((String)name), "is unknown"));
        return types.entrySet().stream()
            .map((it) -> valueOf(members.get(it.getKey()), it.getValue(), prefix + it.getKey())).toArray();
    }

    private static Object plainOf(final Object tree, final Class<?> type, final String path)
    {
        if (type.isEnum())
        {
            return Stream.of(type.getEnumConstants()).filter((it) -> treeOf(it).equals(tree)).findFirst().orElseThrow(
                () -> new IllegalArgumentException(path + " must be one of " + List.of(type.getEnumConstants())));
        }
        if (type == String.class || type == boolean.class || type == Boolean.class)
        {
            require(type == String.class ? tree instanceof String : tree instanceof Boolean, path,
                type == String.class ? "must be a text" : "must be true or false");
            return tree;
        }
        if (type == long.class || type == Long.class)
        {
            // The SDK for TypeScript has ids as texts.
            final Object whole = tree instanceof String digits ? Json.wholeOf(digits) : tree;
            require(whole instanceof Long, path, "must be a whole number");
            return whole;
        }
        if (type == int.class || type == Integer.class)
        {
            require(tree instanceof Long whole && whole == whole.intValue(), path, "must be a whole number of 32 bits");
            return ((Long)tree).intValue();
        }
        final boolean isFloat = type == float.class || type == Float.class;
        require(tree instanceof Number number && Double.isFinite(isFloat ? number.floatValue() : number.doubleValue()),
            path, "must be a number");
        return isFloat ? (Object)((Number)tree).floatValue() : (Object)((Number)tree).doubleValue();
    }

    static void require(final boolean condition, final String path, final String rule)
    {
        if (!condition)
        {
            throw new IllegalArgumentException(path + " " + rule);
        }
    }
}
