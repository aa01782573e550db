package io.muster.game.runner;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Creates the value of a record from the text of its file. The types have passed {@link ConfigTypes#check}. */
final class ConfigReader
{
    private static final int DEPTH_MAX = 32;
    private static final Pattern WHOLE = Pattern.compile("-?[0-9]+");
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]+(\\.[0-9]+)?([eE][-+]?[0-9]+)?");
    private static final Pattern WORD = Pattern.compile("[\\w-]+");

    /** The records, lists and maps that have been read, by their paths. */
    final Map<String, Object> parts = new LinkedHashMap<>();

    /** Reflection creates the components anew at each call. */
    private final Map<Class<?>, RecordComponent[]> components = new HashMap<>();
    private final ConfigText text;
    private int depth;

    ConfigReader(final ConfigText text)
    {
        this.text = text;
    }

    Object readFile(final Class<?> record)
    {
        final Object value = read(record, "");
        if (!text.token.isEmpty())
        {
            throw text.unexpected("the file must end after its object");
        }

        return value;
    }

    private Object read(final Type type, final String path)
    {
        final Class<?> raw = ConfigTypes.rawOf(type);
        if (raw == Optional.class)
        {
            return text.skip("null") ? Optional.empty() : Optional.of(read(ConfigTypes.elementOf(type), path));
        }

        if (raw != List.class && raw != Map.class && !raw.isRecord())
        {
            final Object plain = plain(raw, path);
            text.next();
            return plain;
        }

        if (++depth > DEPTH_MAX)
        {
            throw text.error(text.line, ConfigText.shortened(path) + " is nested deeper than " + DEPTH_MAX + " levels");
        }

        final Object value = raw == List.class ? readList(type, path) :
            raw == Map.class ? readMap((ParameterizedType)type, path) : readRecord(raw, path);
        depth--;
        parts.put(path, value);
        return value;
    }

    private Object plain(final Class<?> type, final String path)
    {
        if (type == String.class)
        {
            require(text.string != null, path, "a text in quotes");
            return text.string;
        }

        if (type == boolean.class || type == Boolean.class)
        {
            require(text.token.equals("true") || text.token.equals("false"), path, "true or false");
            return Boolean.valueOf(text.token);
        }

        if (type.isEnum())
        {
            return constant(type, path);
        }

        if (type == int.class || type == Integer.class)
        {
            return (int)whole(path, Integer.MAX_VALUE);
        }

        if (type == long.class || type == Long.class)
        {
            return whole(path, Long.MAX_VALUE);
        }

        require(NUMBER.matcher(text.token).matches(), path, "a number");
        final boolean isFloat = type == float.class || type == Float.class;
        final Number number = isFloat ? (Number)Float.valueOf(text.token) : (Number)Double.valueOf(text.token);
        require(Double.isFinite(number.doubleValue()), path, "within the range of a " + (isFloat ? "float" : "double"));
        return number;
    }

    private long whole(final String path, final long max)
    {
        require(WHOLE.matcher(text.token).matches(), path, "a whole number");
        try
        {
            final long number = Long.parseLong(text.token);
            if (number >= ~max && number <= max)
            {
                return number;
            }
        }
        catch (final NumberFormatException ignore)
        {
            // It is beyond a long.
        }

        throw text.unexpected(path + " must be from " + ~max + " to " + max);
    }

    private Object constant(final Class<?> type, final String subject)
    {
        final List<String> names = Stream.of(type.getEnumConstants()).map((it) -> ((Enum<?>)it).name()).toList();
        if (text.string == null || !names.contains(text.string))
        {
            throw text.unexpected(subject + " must be one of \"" + String.join("\", \"", names) + "\"");
        }

        return type.getEnumConstants()[names.indexOf(text.string)];
    }

    private List<Object> readList(final Type type, final String path)
    {
        require(text.skip("["), path, "a list in [ ]");
        final List<Object> list = new ArrayList<>();
        while (!text.skip("]"))
        {
            final String element = path + "[" + list.size() + "]";
            list.add(read(ConfigTypes.elementOf(type), element));
            skipComma(element, "]");
        }

        return Collections.unmodifiableList(list);
    }

    private Map<Object, Object> readMap(final ParameterizedType type, final String path)
    {
        final Class<?> keyType = ConfigTypes.rawOf(type.getActualTypeArguments()[0]);
        final Map<Object, Object> map = new LinkedHashMap<>();
        readMembers(path, (member) ->
        {
            final Object key = keyType.isEnum() ? constant(keyType, "a key of " + path) : text.string;
            map.put(key, readValue(ConfigTypes.elementOf(type), member));
        });
        return Collections.unmodifiableMap(map);
    }

    private Object readRecord(final Class<?> type, final String path)
    {
        final int line = text.line;
        final RecordComponent[] fields = components.computeIfAbsent(type, Class::getRecordComponents);
        final List<String> names = Stream.of(fields).map(RecordComponent::getName).toList();
        final Object[] values = new Object[fields.length];
        readMembers(path, (member) ->
        {
            final int index = names.indexOf(text.string);
            if (index < 0)
            {
                throw text.error(text.line, member + " is unknown; " + adviceFor(text.string, names));
            }

            values[index] = readValue(fields[index].getGenericType(), member);
        });
        for (int i = 0; i < values.length; i++)
        {
            if (values[i] == null && fields[i].getType() != Optional.class)
            {
                throw text.error(line, memberOf(path, names.get(i)) + " is missing");
            }

            values[i] = values[i] == null ? Optional.empty() : values[i];
        }

        try
        {
            final Constructor<?> constructor =
                type.getDeclaredConstructor(Stream.of(fields).map(RecordComponent::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return constructor.newInstance(values);
        }
        catch (final ReflectiveOperationException | LinkageError ex)
        {
            final Throwable cause = ex.getCause() == null ? ex : ex.getCause();
            final boolean isSentence = ex instanceof InvocationTargetException &&
                cause instanceof IllegalArgumentException && cause.getMessage() != null;
            final IllegalArgumentException error =
                text.error(line, subjectOf(path) + " is invalid: " + (isSentence ? cause.getMessage() : cause));
            error.initCause(cause);
            throw error;
        }
    }

    /** @param onMember gets the path of each member while its name is the present token, and reads the member. */
    private void readMembers(final String path, final Consumer<String> onMember)
    {
        require(text.skip("{"), path, "an object in { }");
        final Set<String> names = new HashSet<>();
        while (!text.skip("}"))
        {
            if (text.string == null)
            {
                throw text.unexpected(subjectOf(path) + " must go on with a name in quotes or with }");
            }

            final String member = memberOf(path, text.string);
            if (!names.add(text.string))
            {
                throw text.error(text.line, member + " is there twice");
            }

            onMember.accept(member);
            skipComma(member, "}");
        }
    }

    private Object readValue(final Type type, final String member)
    {
        text.next();
        require(text.skip(":"), member, "followed by a colon");
        return read(type, member);
    }

    private void skipComma(final String path, final String end)
    {
        require(text.skip(",") || text.token.equals(end), path, "followed by a comma or " + end);
    }

    private void require(final boolean condition, final String path, final String rule)
    {
        if (!condition)
        {
            throw text.unexpected(subjectOf(path) + " must be " + rule);
        }
    }

    private static String subjectOf(final String path)
    {
        return path.isEmpty() ? "the file" : path;
    }

    private static String memberOf(final String path, final String name)
    {
        return !WORD.matcher(name).matches() ? path + "[" + ConfigText.quoted(name) + "]" :
            path.isEmpty() ? name : path + "." + name;
    }

    private static String adviceFor(final String name, final List<String> names)
    {
        return names.stream().filter((it) -> distance(name, it) <= Math.max(2, it.length() / 3))
            .min(Comparator.comparingInt((it) -> distance(name, it))).map((it) -> "did you mean " + it + "?")
            .orElse("the fields are " + String.join(", ", names));
    }

    /** Returns the Levenshtein distance, ignoring case. */
    private static int distance(final String from, final String to)
    {
        final int[] row = IntStream.rangeClosed(0, to.length()).toArray();
        for (int i = 0; i < from.length(); i++)
        {
            int diagonal = row[0]++;
            for (int j = 0; j < to.length(); j++)
            {
                final int replaced = diagonal + (from.regionMatches(true, i, to, j, 1) ? 0 : 1);
                diagonal = row[j + 1];
                row[j + 1] = Math.min(replaced, 1 + Math.min(row[j], diagonal));
            }
        }

        return row[to.length()];
    }
}
