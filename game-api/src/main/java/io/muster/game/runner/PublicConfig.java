package io.muster.game.runner;

import io.muster.game.Config;
import io.muster.game.json.JsonText;
import io.muster.game.old.OldJarRule;

import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the part of balance data that has {@link Config.Public} as JSON. An empty Optional is left out. */
final class PublicConfig
{
    /** The order of {@link Map#copyOf} differs between processes, but all nodes must write the same text. */
    private static final Class<?> UNORDERED = Map.of().getClass();

    /** By the class of a record, and by whether it is inside something public. */
    private final Map<List<?>, List<Shown>> shown = new HashMap<>();
    private final boolean keepsDigits;

    /** @param isPublic true if the value is public unless its own records say otherwise. */
    private record Shown(Field field, boolean isPublic)
    {
    }

    private PublicConfig(final boolean keepsDigits)
    {
        this.keepsDigits = keepsDigits;
    }

    static String jsonOf(final Object record)
    {
        return new PublicConfig(!OldJarRule.ROUNDED_LONGS.holdsFor(record.getClass())).json(record, false);
    }

    /** @param isPublic true inside a record or a component with the annotation. */
    private String json(final Object value, final boolean isPublic)
    {
        if (value instanceof Optional<?> optional)
        {
            return json(optional.orElse(null), isPublic);
        }

        if (value instanceof List<?> list)
        {
            return list.stream().map((it) -> json(it, isPublic)).collect(Collectors.joining(",", "[", "]"));
        }

        if (value instanceof Map<?, ?> map)
        {
            final Stream<String> members =
                map.entrySet().stream().map((it) -> json(it.getKey(), true) + ":" + json(it.getValue(), isPublic));
            return (map.getClass() == UNORDERED ? members.sorted() : members)
                .collect(Collectors.joining(",", "{", "}"));
        }

        if (value instanceof Record)
        {
            final StringJoiner members = new StringJoiner(",", "{", "}");
            for (final Shown it : shown.computeIfAbsent(List.of(value.getClass(), isPublic),
                (key) -> shownOf(value.getClass(), isPublic)))
            {
                final String member = json(valueOf(it.field, value), it.isPublic);
                if (!member.equals("null"))
                {
                    Names.of(it.field, it.field.getName())
                        .forEach((name) -> members.add(JsonText.quoted(name) + ":" + member));
                }
            }

            return members.toString();
        }

        return value instanceof Enum<?> constant ? JsonText.quoted(constant.name()) :
            value instanceof String || keepsDigits && Spellings.isRounded(value) ? JsonText.quoted(value.toString()) :
            value instanceof Number number && !Double.isFinite(number.doubleValue()) ? "null" : String.valueOf(value);
    }

    private static List<Shown> shownOf(final Class<?> record, final boolean isInPublic)
    {
        final boolean isWhole = record.isAnnotationPresent(Config.Public.class) || isInPublic && !hasMark(record);
        final Map<String, Field> fields =
            Stream.of(record.getDeclaredFields()).collect(Collectors.toMap(Field::getName, (it) -> it));
        final List<Shown> shown = new ArrayList<>();
        for (final RecordComponent component : record.getRecordComponents())
        {
            final boolean isPublic = isWhole || component.isAnnotationPresent(Config.Public.class);
            if (isPublic || ConfigTypes.recordsIn(component.getGenericType()).stream().anyMatch(PublicConfig::hasMark))
            {
                shown.add(new Shown(fields.get(component.getName()), isPublic));
            }
        }

        return shown;
    }

    private static boolean hasMark(final Class<?> record)
    {
        return record.isAnnotationPresent(Config.Public.class) ||
            Stream.of(record.getRecordComponents()).anyMatch((it) -> it.isAnnotationPresent(Config.Public.class));
    }

    private static Object valueOf(final Field field, final Object record)
    {
        try
        {
            field.setAccessible(true);
            return field.get(record);
        }
        catch (final IllegalAccessException ex)
        {
            throw new IllegalStateException(ex);
        }
    }
}
