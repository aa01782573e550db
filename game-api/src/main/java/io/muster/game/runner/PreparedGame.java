package io.muster.game.runner;

import io.muster.game.BalanceChange;
import io.muster.game.Game;
import io.muster.game.LoadingGame;
import org.agrona.MutableDirectBuffer;

/**
 * A game that has been created but not started. A {@link LoadingGame} must load first.
 * <p>
 * Owned by one thread at a time: the worker that creates it, the loader thread that runs {@link #load}, and the worker
 * again. The host's queue between them makes the loaded data visible.
 */
public final class PreparedGame
{
    private final GameSetup setup;
    private final GameLog log;
    private Game game;
    private Throwable failure;
    private long checksum;

    static
    {
        GameErrors.load();
    }

    /** Creates a game whose log lines are dropped until its start. */
    public PreparedGame(final GameSetup setup)
    {
        this(setup, GameLog.MUTED);
    }

    /** Creates the game. Exceptions of the game are not thrown: see {@link #failure}. */
    public PreparedGame(final GameSetup setup, final GameLog log)
    {
        this.setup = setup;
        this.log = log;
        try
        {
            game = GameLogs.call(
                log, () -> ContextLoaders.call(setup.type().getClass().getClassLoader(), setup.type()::newGame));
            failure = game == null ? new NullPointerException("newGame returned null") : null;
        }
        catch (final Throwable thrown)
        {
            failure = GameErrors.rethrowIfFatal(thrown);
        }
    }

    /** True if {@link #load} must run, on a thread that may block, before the instance starts. */
    public boolean needsLoading()
    {
        return game instanceof LoadingGame;
    }

    /** True if the game overrides {@link Game#balanceChanged}. */
    public boolean watchesBalances()
    {
        return overrides("balanceChanged", int.class, BalanceChange.class);
    }

    /** True if the game overrides {@link Game#snapshot}. */
    public boolean hasSnapshot()
    {
        return overrides("snapshot", MutableDirectBuffer.class, int.class);
    }

    private boolean overrides(final String method, final Class<?>... parameters)
    {
        try
        {
            return game != null && game.getClass().getMethod(method, parameters).getDeclaringClass() != Game.class;
        }
        catch (final NoSuchMethodException | LinkageError ex)
        {
            // Another public method names a class that the jar lacks. Such a game can still run.
            return false;
        }
    }

    /**
     * Loads a {@link LoadingGame}; does nothing for others. Exceptions of the game are not thrown: see
     * {@link #failure}.
     */
    public void load()
    {
        if (game instanceof final LoadingGame loading)
        {
            final ClassLoader outer = ContextLoaders.swap(game.getClass().getClassLoader());
            final GameLog outerLog = GameLogs.swap(log);
            try
            {
                checksum = loading.load(setup.parameters());
            }
            catch (final Throwable thrown)
            {
                failure = GameErrors.rethrowIfFatal(thrown);
            }
            finally
            {
                GameLogs.swap(outerLog);
                ContextLoaders.swap(outer);
            }
        }
    }

    /** Forgets a game that has failed, so that its memory is free. */
    public void release()
    {
        game = null;
    }

    public GameSetup setup()
    {
        return setup;
    }

    /** Returns the game, or null when its creation failed. */
    public Game game()
    {
        return game;
    }

    /** Returns the exception thrown when the game was created or loaded, or null. After a failure it cannot start. */
    public Throwable failure()
    {
        return failure;
    }

    /** Returns the result of {@link LoadingGame#load}; 0 for other games. */
    public long checksum()
    {
        return checksum;
    }
}
