package io.muster.failover.sdk.declared;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.util.stream.Stream;

/** Reaches the members of generated games. */
final class Members
{
    private Members()
    {
    }

    interface Access<T>
    {
        T get() throws ReflectiveOperationException;
    }

    static <T> T unchecked(final Access<T> access)
    {
        try
        {
            return access.get();
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    static Field field(final Class<?> type, final String name)
    {
        return open(unchecked(() -> type.getDeclaredField(name)));
    }

    static Object get(final Object owner, final String name)
    {
        return unchecked(() -> field(owner.getClass(), name).get(owner));
    }

    static void set(final Object owner, final String name, final Object value)
    {
        unchecked(() ->
        {
            field(owner.getClass(), name).set(owner, value);
            return null;
        });
    }

    static Object call(final Class<?> type, final Object owner, final String name, final Object... arguments)
    {
        return unchecked(() -> open(Stream.of(type.getDeclaredMethods()).filter((it) -> it.getName().equals(name))
            .findFirst().orElseThrow()).invoke(owner, arguments));
    }

    static Object create(final Class<?> type, final Object... arguments)
    {
        return unchecked(() -> open(type.getDeclaredConstructors()[0]).newInstance(arguments));
    }

    private static <T extends AccessibleObject> T open(final T member)
    {
        member.setAccessible(true);
        return member;
    }
}
