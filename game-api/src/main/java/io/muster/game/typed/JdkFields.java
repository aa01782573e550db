package io.muster.game.typed;

import org.agrona.UnsafeApi;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.Map;

/** Reads and sets the fields of the JDK's classes that have no getter, such as the list behind a view. */
final class JdkFields
{
    private static final ClassValue<Map<String, Long>> OFFSETS = new ClassValue<>()
    {
        @Override
        protected Map<String, Long> computeValue(final Class<?> type)
        {
            final Map<String, Long> offsets = new HashMap<>();
            for (Class<?> next = type; next != null; next = next.getSuperclass())
            {
                for (final Field field : next.getDeclaredFields())
                {
                    if (!Modifier.isStatic(field.getModifiers()))
                    {
                        offsets.putIfAbsent(field.getName(), UnsafeApi.objectFieldOffset(field));
                    }
                }
            }
            return offsets;
        }
    };

    private JdkFields()
    {
    }

    static boolean has(final Object owner, final String name)
    {
        return OFFSETS.get(owner.getClass()).containsKey(name);
    }

    static long offsetOf(final Object owner, final String name)
    {
        if (!has(owner, name))
        {
            throw new IllegalStateException("this JDK has no field " + name + " in " + owner.getClass().getName());
        }

        return OFFSETS.get(owner.getClass()).get(name);
    }

    static Object get(final Object owner, final String name)
    {
        return UnsafeApi.getReference(owner, offsetOf(owner, name));
    }

    static int getInt(final Object owner, final String name)
    {
        return UnsafeApi.getInt(owner, offsetOf(owner, name));
    }

    static void set(final Object owner, final String name, final Object value)
    {
        UnsafeApi.putReference(owner, offsetOf(owner, name), value);
    }

    static void setInt(final Object owner, final String name, final int value)
    {
        UnsafeApi.putInt(owner, offsetOf(owner, name), value);
    }
}
