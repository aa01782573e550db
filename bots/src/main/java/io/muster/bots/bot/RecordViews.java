package io.muster.bots.bot;

import io.muster.game.typed.wire.Shape;

import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Fills the records of a script from the maps and lists of a state, an event or the result of a call. */
final class RecordViews
{
    private record Form(Constructor<?> constructor, List<String> names, List<Type> types)
    {
    }

    private static final ClassValue<Form> FORMS = new ClassValue<>()
    {
        @Override
        protected Form computeValue(final Class<?> record)
        {
            final RecordComponent[] components = record.getRecordComponents();
            try
            {
                final Constructor<?> constructor = record.getDeclaredConstructor(
                    Stream.of(components).map(RecordComponent::getType).toArray(Class[]::new));
                constructor.setAccessible(true);
                return new Form(constructor, Stream.of(components).map(RecordComponent::getName).toList(),
                    Stream.of(components).map(RecordComponent::getGenericType).toList());
            }
            catch (final NoSuchMethodException ex)
            {
                throw new IllegalStateException(ex);
            }
        }
    };

    private RecordViews()
    {
    }

    /** Throws if a view has a field that the game lacks. Otherwise a misspelled field would look like a hidden one. */
    static void checkNames(final Type view, final Shape shape)
    {
        if (shape.element() != null && (shape.is(Shape.HIDDEN) || shape.is(Shape.OPTIONAL)))
        {
            checkNames(rawOf(view) == Optional.class ? argumentOf(view, 0) : view, shape.element());
        }
        else if (shape.element() != null && view instanceof ParameterizedType container)
        {
            checkNames(argumentOf(view, container.getActualTypeArguments().length - 1),
                shape.is(Shape.DICT) ? shape.element().member("value").shape() : shape.element());
        }
        else if (rawOf(view).isRecord() && shape.kind() == Shape.ValueKind.RECORD && !shape.is(Shape.UNION))
        {
            final Form form = FORMS.get(rawOf(view));
            for (int i = 0; i < form.names.size(); i++)
            {
                final Shape.Member member = shape.member(form.names.get(i));
                if (member == null)
                {
                    throw new IllegalArgumentException(rawOf(view).getSimpleName() + "." + form.names.get(i) +
                        " is none of the game's fields " + shape.members().stream().map(Shape.Member::name).toList());
                }
                checkNames(form.types.get(i), member.shape());
            }
        }
    }

    @SuppressWarnings("unchecked")
    static <T> T read(final Object value, final Class<T> type)
    {
        return (T)read(value, type, type.getSimpleName());
    }

    private static Object read(final Object value, final Type type, final String field)
    {
        final Class<?> raw = rawOf(type);
        if (raw == Optional.class)
        {
            return Optional.ofNullable(value).map((it) -> read(it, argumentOf(type, 0), field));
        }
        if (value == null)
        {
            return raw.isPrimitive() ? Array.get(Array.newInstance(raw, 1), 0) : null;
        }
        if (raw == List.class && value instanceof List<?> list)
        {
            return list.stream().map((it) -> read(it, argumentOf(type, 0), field)).toList();
        }
        if (raw == Map.class && value instanceof Map<?, ?> entries)
        {
            final Map<Object, Object> map = new LinkedHashMap<>();
            entries.forEach((key, it) ->
                map.put(read(key, argumentOf(type, 0), field), read(it, argumentOf(type, 1), field)));
            return map;
        }
        return raw.isRecord() && value instanceof Map<?, ?> fields ? recordOf(fields, raw) : plainOf(value, raw, field);
    }

    private static Object recordOf(final Map<?, ?> fields, final Class<?> record)
    {
        final Form form = FORMS.get(record);
        final Object[] values = new Object[form.names.size()];
        for (int i = 0; i < values.length; i++)
        {
            values[i] = read(fields.get(form.names.get(i)), form.types.get(i), form.names.get(i));
        }
        try
        {
            return form.constructor.newInstance(values);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new IllegalArgumentException(record.getSimpleName() + " cannot be created: " + ex.getCause(), ex);
        }
    }

    private static Object plainOf(final Object value, final Class<?> raw, final String field)
    {
        final boolean isWhole = value instanceof Integer || value instanceof Long;
        if (isWhole && (raw == int.class || raw == Integer.class))
        {
            return Math.toIntExact(((Number)value).longValue());
        }
        if (isWhole && (raw == long.class || raw == Long.class))
        {
            return ((Number)value).longValue();
        }
        if (value instanceof Number number && (raw == double.class || raw == Double.class))
        {
            return number.doubleValue();
        }
        if (value instanceof Number number && (raw == float.class || raw == Float.class))
        {
            return number.floatValue();
        }
        if (value instanceof String digits && (raw == long.class || raw == Long.class) && digits.matches("-?\\d{1,19}"))
        {
            return Long.valueOf(digits); // A result has a long beyond 2^53 as a text.
        }
        if (MethodType.methodType(raw).wrap().returnType().isInstance(value))
        {
            return value;
        }
        return Stream.of(raw.isEnum() ? raw.getEnumConstants() : new Object[0])
            .filter((it) -> ((Enum<?>)it).name().equals(value)).findFirst()
            .orElseThrow(() -> new IllegalArgumentException(
                field + " is " + value + ", which is no " + raw.getSimpleName()));
    }

    private static Class<?> rawOf(final Type type)
    {
        return type instanceof ParameterizedType generic ? (Class<?>)generic.getRawType() :
            type instanceof Class<?> plain ? plain : Object.class;
    }

    private static Type argumentOf(final Type type, final int index)
    {
        return type instanceof ParameterizedType generic ? generic.getActualTypeArguments()[index] : Object.class;
    }
}
