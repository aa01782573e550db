package io.muster.game.runner;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;

/** Calls the code of an author by reflection, so that its exceptions arrive as it has thrown them. */
final class Reflection
{
    /** A call of a method or a constructor. */
    interface Invocation
    {
        Object invoke() throws ReflectiveOperationException;
    }

    private Reflection()
    {
    }

    static <T extends AccessibleObject> T opened(final T member)
    {
        member.setAccessible(true);
        return member;
    }

    static Constructor<?> constructorOf(final Class<?> type, final Class<?>... parameters)
    {
        try
        {
            return opened(type.getDeclaredConstructor(parameters));
        }
        catch (final NoSuchMethodException ex)
        {
            throw new IllegalArgumentException(type.getName() + " needs a constructor without parameters", ex);
        }
    }

    static Object call(final Invocation invocation)
    {
        try
        {
            return invocation.invoke();
        }
        catch (final ReflectiveOperationException ex)
        {
            if (ex.getCause() instanceof Error error)
            {
                throw error;
            }
            throw ex.getCause() instanceof RuntimeException thrown ? thrown :
                new IllegalStateException(ex.getCause() == null ? ex : ex.getCause());
        }
    }
}
