package io.muster.game.runner;

import io.muster.game.json.JsonText;
import io.muster.game.old.OldJarRule;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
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
import java.util.function.ObjIntConsumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Creates the value of a record from the text of its file. The types have passed {@link ConfigTypes#check}. */
final class ConfigReader
{
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]+(\\.[0-9]+)?([eE][-+]?[0-9]+)?");
    private static final Pattern WORD = Pattern.compile("[\\w-]+");

    /** The records, lists and maps that have been read, by their paths. */
    final Map<String, Object> parts = new LinkedHashMap<>();

    /** Reflection creates the components anew at each call. */
    private final Map<Class<?>, RecordComponent[]> components = new HashMap<>();
    private final JsonText text;
    private final boolean refusesLeadingZeros;

    ConfigReader(final JsonText text, final boolean refusesLeadingZeros)
    {
        this.text = text;
        this.refusesLeadingZeros = refusesLeadingZeros;
    }

    Object readFile(final Class<?> record)
    {
        final Object value = read(record, "");
        text.requireEnd();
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

        final Object value = raw == List.class ? readList(type, path) :
            raw == Map.class ? readMap((ParameterizedType)type, path) : readRecord(raw, path);
        parts.put(path, value);
        return value;
    }

    private Object plain(final Class<?> type, final String path)
    {
        if (type == String.class)
        {
            require(text.string() != null, path, "a text in quotes");
            return text.string();
        }

        if (type == boolean.class || type == Boolean.class)
        {
            require(text.token().equals("true") || text.token().equals("false"), path, "true or false");
            return Boolean.valueOf(text.token());
        }

        if (type.isEnum())
        {
            return constant(type, path, text.string(), text.line());
        }

        if (type == int.class || type == Integer.class)
        {
            return (int)whole(path, Integer.MAX_VALUE);
        }

        if (type == long.class || type == Long.class)
        {
            return whole(path, Long.MAX_VALUE);
        }

        final String digits = digits(path, "a number");
        final boolean isFloat = type == float.class || type == Float.class;
        final Number number = isFloat ? (Number)Float.valueOf(digits) : (Number)Double.valueOf(digits);
        require(Double.isFinite(number.doubleValue()), path, "within the range of a " + (isFloat ? "float" : "double"));
        return number;
    }

    private long whole(final String path, final long max)
    {
        final String digits = digits(path, "a whole number");
        require(!JsonText.mayHaveThousands(digits), path, "a whole number without a separator of thousands");
        try
        {
            final BigDecimal number = new BigDecimal(digits);
            if (number.compareTo(BigDecimal.valueOf(~max)) >= 0 && number.compareTo(BigDecimal.valueOf(max)) <= 0)
            {
                return number.longValueExact();
            }
        }
        catch (final ArithmeticException | NumberFormatException ex)
        {
            throw text.unexpected(path + " must be a whole number");
        }

        throw text.unexpected(path + " must be from " + ~max + " to " + max);
    }

    /** The export of a spreadsheet may put a number in quotes. */
    private String digits(final String path, final String rule)
    {
        final String digits = text.string() == null ? text.token() : text.string();
        require(NUMBER.matcher(digits).matches(), path, rule);
        return refusesLeadingZeros && text.string() == null ? text.number() : digits;
    }

    private Object constant(final Class<?> type, final String subject, final String name, final int line)
    {
        final List<String> names = Stream.of(type.getEnumConstants()).map((it) -> ((Enum<?>)it).name()).toList();
        final String present = Spellings.constantOf(type, name);
        if (present == null)
        {
            final String rule = subject + " must be one of \"" + String.join("\", \"", names) + "\"";
            throw name == null ? text.unexpected(rule) :
                text.error(line, rule + ", not " + JsonText.shortened(JsonText.quoted(name)));
        }

        return type.getEnumConstants()[names.indexOf(present)];
    }

    private List<Object> readList(final Type type, final String path)
    {
        final List<Object> list = new ArrayList<>();
        require(text.readList((index) -> list.add(read(ConfigTypes.elementOf(type), path + "[" + index + "]"))),
            path, "a list in [ ]");
        return Collections.unmodifiableList(list);
    }

    private Map<Object, Object> readMap(final ParameterizedType type, final String path)
    {
        final Class<?> keyType = ConfigTypes.rawOf(type.getActualTypeArguments()[0]);
        final Map<Object, Object> map = new LinkedHashMap<>();
        readMembers(path, (name, line) -> requireOnce(map.put(
            keyType.isEnum() ? constant(keyType, "a key of " + path, name, line) : name,
            read(ConfigTypes.elementOf(type), memberOf(path, name))) == null, memberOf(path, name), line));
        return Collections.unmodifiableMap(map);
    }

    private Object readRecord(final Class<?> type, final String path)
    {
        final int line = text.line();
        final RecordComponent[] fields = components.computeIfAbsent(type, Class::getRecordComponents);
        final List<String> names = Stream.of(fields).map(RecordComponent::getName).toList();
        final Object[] values = new Object[fields.length];
        readMembers(path, (name, nameLine) ->
        {
            final int index = names.indexOf(JsonValues.formOf(type).presentOf(name));
            if (index >= 0)
            {
                requireOnce(values[index] == null, memberOf(path, name), nameLine);
                values[index] = read(fields[index].getGenericType(), memberOf(path, name));
                checkLimits(values[index], JsonValues.formOf(type).fields.get(names.get(index)), path, nameLine);
            }
            else if (path.isEmpty() && name.equals(JsonText.SCHEMA))
            {
                read(String.class, name);
            }
            else
            {
                throw text.error(nameLine, memberOf(path, name) + " is unknown; " + adviceFor(name, names));
            }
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

    private void requireOnce(final boolean isFirst, final String member, final int line)
    {
        if (!isFirst)
        {
            throw text.error(line, member + " is there under two names");
        }
    }

    private void checkLimits(final Object value, final Field field, final String path, final int line)
    {
        try
        {
            if (!OldJarRule.UNCHECKED_LIMITS.holdsFor(field.getDeclaringClass()))
            {
                ValueLimits.check(value, field, field.getDeclaringClass(), memberOf(path, field.getName()));
            }
        }
        catch (final IllegalArgumentException ex)
        {
            throw text.error(line, ex.getMessage());
        }
    }

    private void readMembers(final String path, final ObjIntConsumer<String> onMember)
    {
        final Set<String> names = new HashSet<>();
        require(text.token().equals("{"), path, "an object in { }");
        text.readObject((name, line) ->
        {
            if (!names.add(name))
            {
                throw text.error(line, memberOf(path, name) + " is there twice");
            }

            onMember.accept(name, line);
        });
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
        return !WORD.matcher(name).matches() ? path + "[" + JsonText.quoted(name) + "]" :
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
