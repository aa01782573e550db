package io.muster.game.typed;

import io.muster.game.GameRandom;
import io.muster.game.Stage;
import io.muster.game.typed.wire.Shape;
import io.muster.game.typed.wire.Values;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Adds the fields without slots, which stay on the server, to the {@link Values} of a state. For tools. */
final class ServerFields
{
    /** Such a field may have cycles, and any size. Beyond these limits a tool sees only the name of a class. */
    private static final int DEPTH_MAX = 4;
    private static final int VALUES_MAX = 2_000;

    private int left = VALUES_MAX;

    private ServerFields()
    {
    }

    /** @param values that were read from the slots of the object. */
    @SuppressWarnings("unchecked")
    static void add(final Object values, final Object object, final Shape shape)
    {
        if (shape.is(Shape.HIDDEN) || shape.is(Shape.OPTIONAL))
        {
            add(values, object instanceof Optional<?> it ? it.orElse(null) : object, shape.element());
        }
        else if (values instanceof Map<?, ?> map && object instanceof Entities<?> entities)
        {
            map.forEach((id, entity) -> add(entity, entities.get((Integer)id), shape.element()));
        }
        else if (values instanceof List<?> list && object instanceof List<?> elements)
        {
            IntStream.range(0, list.size()).forEach((i) -> add(list.get(i), elements.get(i), shape.element()));
        }
        else if (values instanceof Map<?, ?> && object != null && shape.kind() == Shape.ValueKind.RECORD)
        {
            final Map<String, Object> fields = (Map<String, Object>)values;
            final Shape record =
                shape.is(Shape.UNION) ? shape.member((String)fields.get(Values.TYPE)).shape().element() : shape;
            for (final Field field : ObjectFields.of(object.getClass()).fields())
            {
                final Object value = ObjectFields.valueOf(field, object);
                if (!fields.containsKey(field.getName()) && !field.isSynthetic())
                {
                    fields.put(field.getName(), new ServerFields().plain(value, 0));
                }
                else if (!field.getType().isPrimitive() && record.member(field.getName()) != null)
                {
                    add(fields.get(field.getName()), value, record.member(field.getName()).shape());
                }
            }
        }
    }

    private Object plain(final Object value, final int depth)
    {
        left--;
        if (value == null || value instanceof Number || value instanceof Boolean || value instanceof String)
        {
            return value;
        }
        if (value instanceof Enum<?> || value instanceof Character || value instanceof Optional<?>)
        {
            return value instanceof Optional<?> it ? plain(it.orElse(null), depth) : value.toString();
        }
        if (depth == DEPTH_MAX || left <= 0)
        {
            return value.getClass().getSimpleName();
        }
        if (value instanceof Collection<?> || value.getClass().isArray())
        {
            return (value instanceof Collection<?> all ? all.stream() :
                IntStream.range(0, Array.getLength(value)).mapToObj((i) -> Array.get(value, i)))
                .takeWhile((it) -> left > 0).map((it) -> plain(it, depth + 1)).toList();
        }

        final Map<String, Object> parts = partsOf(value);
        parts.replaceAll((name, part) -> plain(part, depth + 1));
        return parts.isEmpty() && !(value instanceof Map<?, ?>) ? value.getClass().getSimpleName() : parts;
    }

    private Map<String, Object> partsOf(final Object value)
    {
        final Map<String, Object> parts = new LinkedHashMap<>();
        if (value instanceof Map<?, ?> map)
        {
            map.entrySet().stream().limit(left).forEach((it) -> parts.put(String.valueOf(it.getKey()), it.getValue()));
        }
        else if (value instanceof Entities<?> entities)
        {
            IntStream.range(0, entities.places()).filter((place) -> entities.idAt(place) >= 0).limit(left)
                .forEach((place) -> parts.put(String.valueOf(entities.idAt(place)), entities.at(place)));
        }
        else if (ObjectFields.of(value.getClass()) != null && !(value instanceof Stage || value instanceof GameRandom))
        {
            Stream.of(ObjectFields.of(value.getClass()).fields()).filter((it) -> !it.isSynthetic())
                .forEach((it) -> parts.put(it.getName(), ObjectFields.valueOf(it, value)));
        }

        return parts;
    }
}
