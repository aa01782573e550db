package io.muster.game.runner;

import java.util.function.Supplier;

/** Knows the {@link GameLog} of the method that runs on each thread. All instances of a game share its loggers. */
public final class GameLogs
{
    private static final ThreadLocal<GameLog> CURRENT = new ThreadLocal<>();

    private GameLogs()
    {
    }

    /** Returns the log of this thread; null while no method of an instance or a call runs. */
    public static GameLog current()
    {
        return CURRENT.get();
    }

    /** Sets the log of this thread. Returns the previous log, which the caller must set again. */
    static GameLog swap(final GameLog log)
    {
        final GameLog previous = CURRENT.get();
        CURRENT.set(log);
        return previous;
    }

    /** Returns the result of an action whose lines go to a log. */
    public static <T> T call(final GameLog log, final Supplier<T> action)
    {
        final GameLog outer = swap(log);
        try
        {
            return action.get();
        }
        finally
        {
            swap(outer);
        }
    }

    /** Returns the result of an action whose lines are dropped. */
    public static <T> T muted(final Supplier<T> action)
    {
        return call(GameLog.MUTED, action);
    }
}
