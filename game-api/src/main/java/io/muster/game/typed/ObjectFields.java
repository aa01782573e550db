package io.muster.game.typed;

import org.agrona.DirectBuffer;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The fields of a class of a game, and the way to create its objects.
 *
 * @param fields of a record in the order of its constructor; of a class with those of its superclasses, by name.
 */
record ObjectFields(Field[] fields, Constructor<?> constructor)
{
    private static final ClassValue<ObjectFields> BY_CLASS = new ClassValue<>()
    {
        @Override
        protected ObjectFields computeValue(final Class<?> type)
        {
            try
            {
                return isOpen(type) ? new ObjectFields(fieldsOf(type), constructorOf(type)) : null;
            }
            catch (final ReflectiveOperationException ex)
            {
                throw new IllegalStateException("cannot create objects of " + type.getName(), ex);
            }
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
            .sorted(type.isRecord() ? Comparator.comparingInt(ObjectFields::placeInRecord) :
            Comparator.comparing(Field::getName)).toArray(Field[]::new);
        Field.setAccessible(fields, true);
        return fields;
    }

    private static int placeInRecord(final Field field)
    {
        return Stream.of(field.getDeclaringClass().getRecordComponents()).map(RecordComponent::getName).toList()
            .indexOf(field.getName());
    }

    /** A class gets the constructor that serialization uses, which runs none of the game's code. */
    private static Constructor<?> constructorOf(final Class<?> type) throws ReflectiveOperationException
    {
        final Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
        final Constructor<?> constructor = type.isRecord() ?
            type.getDeclaredConstructor(Stream.of(fieldsOf(type)).map(Field::getType).toArray(Class<?>[]::new)) :
            (Constructor<?>)factory.getMethod("newConstructorForSerialization", Class.class, Constructor.class)
            .invoke(factory.getMethod("getReflectionFactory").invoke(null), type, Object.class.getConstructor());
        constructor.setAccessible(true);
        return constructor;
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
        return field.getDeclaringClass().getSimpleName() + "." + field.getName();
    }
}
