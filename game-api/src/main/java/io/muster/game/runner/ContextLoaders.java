package io.muster.game.runner;

import java.util.function.Supplier;

/** Switches the context class loader, through which libraries find the services and resources of a game's jar. */
public final class ContextLoaders
{
    private ContextLoaders()
    {
    }

    /** Sets the context class loader of this thread. Returns the previous loader, which the caller must set again. */
    public static ClassLoader swap(final ClassLoader loader)
    {
        final Thread thread = Thread.currentThread();
        final ClassLoader previous = thread.getContextClassLoader();
        if (previous != loader)
        {
            thread.setContextClassLoader(loader);
        }
        return previous;
    }

    /** Returns the result of an action that runs with a context class loader. */
    public static <T> T call(final ClassLoader loader, final Supplier<T> action)
    {
        final ClassLoader outer = swap(loader);
        try
        {
            return action.get();
        }
        finally
        {
            swap(outer);
        }
    }
}
