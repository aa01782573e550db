package io.muster.game.log;

import java.util.Locale;
import java.util.ResourceBundle;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;

/**
 * Passes the lines of a game's {@code java.util.logging} to a {@link GameLogger}. Its static methods replace those of
 * {@link Logger} in the classes of games. The JDK's {@code LogManager} does not know such a logger, so a game and the
 * libraries of the node do not change each other's levels and handlers. Thread-safe.
 */
public final class JulLogger extends Logger
{
    private final GameLogger target;

    private JulLogger(final String name)
    {
        super(name, null);
        target = new GameLogger(name, null);
    }

    public static Logger getLogger(final String name)
    {
        return new JulLogger(name);
    }

    public static Logger getLogger(final String name, final String bundle)
    {
        return withBundle(name, bundle);
    }

    public static Logger getAnonymousLogger()
    {
        return global();
    }

    public static Logger getAnonymousLogger(final String bundle)
    {
        return withBundle(GLOBAL_LOGGER_NAME, bundle);
    }

    /** Replaces {@link Logger#getGlobal}, which no subclass may hide. */
    public static Logger global()
    {
        return new JulLogger(GLOBAL_LOGGER_NAME);
    }

    /** The bundle is in the jar of the class that has asked for the logger. */
    private static Logger withBundle(final String name, final String bundle)
    {
        final Logger logger = new JulLogger(name);
        if (bundle != null)
        {
            final Class<?> caller = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE).walk((frames) ->
                frames.<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                .filter((it) -> it != JulLogger.class && !it.getModule().isNamed()).findFirst().orElseThrow());
            logger.setResourceBundle(ResourceBundle.getBundle(bundle, Locale.ROOT, caller.getClassLoader()));
        }
        return logger;
    }

    @Override
    public boolean isLoggable(final Level level)
    {
        return level.intValue() >= Level.INFO.intValue() && level != Level.OFF;
    }

    @Override
    public void log(final LogRecord line)
    {
        if (isLoggable(line.getLevel()))
        {
            final int level = line.getLevel().intValue();
            final String text = target.localized(line.getResourceBundle(), line.getMessage());
            target.add(level >= Level.SEVERE.intValue() ? System.Logger.Level.ERROR :
                level >= Level.WARNING.intValue() ? System.Logger.Level.WARNING : System.Logger.Level.INFO,
                GameLogger.withParameters(text, line.getParameters()), line.getThrown());
        }
    }

    @Override
    public Level getLevel()
    {
        return Level.INFO;
    }

    @Override
    public Logger getParent()
    {
        return getName().isEmpty() ? null : new JulLogger("");
    }

    /** Programs expect the root to have a handler, and configure it. This handler gets no lines. */
    @Override
    public Handler[] getHandlers()
    {
        return getName().isEmpty() ? new Handler[]{ new StreamHandler() } : new Handler[0];
    }

    @Override
    public void setParent(final Logger parent)
    {
        // A parent of the JDK would list this logger among its children.
    }
}
