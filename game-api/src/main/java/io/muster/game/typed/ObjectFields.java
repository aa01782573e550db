package io.muster.game.typed;

import org.agrona.DirectBuffer;
import org.agrona.UnsafeApi;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.AbstractCollection;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractQueue;
import java.util.AbstractSequentialList;
import java.util.AbstractSet;
import java.util.Comparator;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The fields of a class of a game. A restore creates objects and sets their fields without the game's constructors,
 * which could reject a half-built graph or change it.
 *
 * @param fields     with those of its superclasses, by name.
 * @param extendsJdk true if a superclass is an abstract class of the JDK, such as {@link AbstractList}.
 */
record ObjectFields(Field[] fields, boolean extendsJdk)
{
    /** These classes have no fields but caches, and a count of changes. */
    private static final Set<Class<?>> BASES = Set.of(AbstractCollection.class, AbstractList.class,
        AbstractSequentialList.class, AbstractSet.class, AbstractQueue.class, AbstractMap.class, Number.class);

    private static final ClassValue<ObjectFields> BY_CLASS = new ClassValue<>()
    {
        @Override
        protected ObjectFields computeValue(final Class<?> type)
        {
            return !isOpen(type) ? null :
                new ObjectFields(fieldsOf(type), BASES.stream().anyMatch((it) -> it.isAssignableFrom(type)));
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
            .filter((it) -> it != Object.class && it != Record.class && !BASES.contains(it));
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

    /** Returns a new object whose fields have the same values. */
    static Object shallowCopyOf(final Object object)
    {
        final Object copy = create(object.getClass());
        Stream.of(of(object.getClass()).fields()).forEach((field) -> set(field, copy, valueOf(field, object)));
        return copy;
    }

    static long offsetOf(final Class<?> type, final String field)
    {
        return UnsafeApi.objectFieldOffset(type, field);
    }

    /** Sets any field. Reflection could not set the fields of a record. */
    static void set(final Field field, final Object owner, final Object value)
    {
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
