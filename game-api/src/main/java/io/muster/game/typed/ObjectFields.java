package io.muster.game.typed;

import org.agrona.DirectBuffer;
import org.agrona.UnsafeApi;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The fields of a class of a game. A restore creates objects and sets their fields without the game's constructors,
 * which could reject a half-built graph or change it.
 *
 * @param fields with those of its superclasses, by name.
 */
record ObjectFields(Field[] fields)
{
    private static final ClassValue<ObjectFields> BY_CLASS = new ClassValue<>()
    {
        @Override
        protected ObjectFields computeValue(final Class<?> type)
        {
            return isOpen(type) ? new ObjectFields(fieldsOf(type)) : null;
        }
    };

    /** Returns null for a lambda, and for a class that has fields of the JDK or of Agrona's buffers. */
    static ObjectFields of(final Class<?> type)
    {
        return BY_CLASS.get(type);
    }

    private static Stream<Class<?>> lineageOf(final Class<?> type)
    {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
            .filter((it) -> it != Object.class && it != Record.class);
    }

    /** A buffer has an address, which means nothing in another process. */
    private static boolean isOpen(final Class<?> type)
    {
        return !type.isHidden() && !DirectBuffer.class.isAssignableFrom(type) &&
            lineageOf(type).noneMatch((it) -> it.getModule().isNamed());
    }

    private static Field[] fieldsOf(final Class<?> type)
    {
        final Field[] fields = lineageOf(type).flatMap((it) -> Stream.of(it.getDeclaredFields()))
            .filter((it) -> !Modifier.isStatic(it.getModifiers()))
            .sorted(Comparator.comparing(Field::getName)).toArray(Field[]::new);
        Field.setAccessible(fields, true);
        return fields;
    }

    static Object create(final Class<?> type)
    {
        return UnsafeApi.allocateInstance(type);
    }

    static long offsetOf(final Class<?> type, final String field)
    {
        return UnsafeApi.objectFieldOffset(type, field);
    }

    /** Reflection cannot set the fields of a record. */
    static void set(final Field field, final Object owner, final Object value) throws IllegalAccessException
    {
        if (!(owner instanceof Record))
        {
            field.set(owner, value);
            return;
        }

        final long offset = UnsafeApi.objectFieldOffset(field);
        switch (field.getType().getName())
        {
            case "boolean" -> UnsafeApi.putBoolean(owner, offset, (Boolean)value);
            case "byte" -> UnsafeApi.putByte(owner, offset, (Byte)value);
            case "short" -> UnsafeApi.putShort(owner, offset, (Short)value);
            case "char" -> UnsafeApi.putChar(owner, offset, (Character)value);
            case "int" -> UnsafeApi.putInt(owner, offset, (Integer)value);
            case "long" -> UnsafeApi.putLong(owner, offset, (Long)value);
            case "float" -> UnsafeApi.putFloat(owner, offset, (Float)value);
            case "double" -> UnsafeApi.putDouble(owner, offset, (Double)value);
            default -> UnsafeApi.putReference(owner, offset, field.getType().cast(value));
        }
    }

    static Object valueOf(final Field field, final Object owner)
    {
        try
        {
            return field.get(owner);
        }
        catch (final IllegalAccessException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    static String nameOf(final Field field)
    {
        final String owner = field.getDeclaringClass().getName();
        return owner.substring(owner.lastIndexOf('.') + 1).replace('$', '.') + "." + field.getName();
    }
}
