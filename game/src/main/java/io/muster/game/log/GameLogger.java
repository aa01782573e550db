package io.muster.game.log;

import io.muster.game.runner.GameLog;
import io.muster.game.runner.GameLogs;
import io.muster.node.log.LogText;
import io.muster.node.log.NodeLog;

import java.text.MessageFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.ResourceBundle;

/**
 * A logger of a game. Thread-safe.
 * <p>
 * A game must behave equally as a primary, as a standby and in a replay. So the enabled levels are fixed, and each
 * enabled line is formatted, also if its log then drops it: formatting calls the game's {@code toString} methods.
 */
public final class GameLogger implements System.Logger
{
    /** A longer message or line of a stack trace is cut, and ends with dots. */
    static final int MESSAGE_CHARS_MAX = 2_000;
    /** A longer stack trace is cut too. */
    static final int TRACE_CHARS_MAX = 8_000;
    /** Of each exception in a stack trace. The outer frames are those of the node. */
    static final int FRAMES_MAX = 16;

    private static final int NAME_CHARS_MAX = 64;

    private final String name;
    private final ResourceBundle messages;

    GameLogger(final String name, final ResourceBundle messages)
    {
        this.name = Objects.requireNonNull(name);
        this.messages = messages;
    }

    /** Replaces {@link System#getLogger(String)} in the classes of games. */
    public static System.Logger getLogger(final String name)
    {
        return new GameLogger(name, null);
    }

    /** Replaces {@link System#getLogger(String, ResourceBundle)} in the classes of games. */
    public static System.Logger getLogger(final String name, final ResourceBundle messages)
    {
        return new GameLogger(name, Objects.requireNonNull(messages));
    }

    /** Replaces {@code LoggerFactory.getLogger} of a game's SLF4J. @param type that library's {@code Logger}. */
    public static Object forSlf4j(final String name, final Class<?> type)
    {
        return Slf4jCalls.loggerOf(new GameLogger(name, null), type);
    }

    @Override
    public String getName()
    {
        return name;
    }

    @Override
    public boolean isLoggable(final Level level)
    {
        return level.getSeverity() >= Level.INFO.getSeverity() && level != Level.OFF;
    }

    @Override
    public void log(final Level level, final ResourceBundle bundle, final String message, final Throwable thrown)
    {
        if (isLoggable(level))
        {
            add(level, localized(bundle, message), thrown);
        }
    }

    @Override
    public void log(final Level level, final ResourceBundle bundle, final String format, final Object... parameters)
    {
        if (isLoggable(level))
        {
            add(level, withParameters(localized(bundle, format), parameters), null);
        }
    }

    String localized(final ResourceBundle given, final String key)
    {
        final ResourceBundle bundle = given == null ? messages : given;
        return bundle != null && key != null && bundle.containsKey(key) ? bundle.getString(key) : key;
    }

    /** As with the logger of the JDK, a wrong format does not fail the game. */
    static String withParameters(final String format, final Object[] parameters)
    {
        try
        {
            return parameters == null || parameters.length == 0 ? format :
                new MessageFormat(format, Locale.ROOT).format(parameters);
        }
        catch (final RuntimeException ex)
        {
            return format;
        }
    }

    /** @param thrown may be null. */
    void add(final Level level, final String message, final Throwable thrown)
    {
        final String line = (level == Level.WARNING ? "WARN" : level.getName()) + " " +
            LogText.escaped(cut(name.substring(name.lastIndexOf('.') + 1), NAME_CHARS_MAX)) + ": " +
            LogText.escaped(cut(String.valueOf(message), MESSAGE_CHARS_MAX)) + (thrown == null ? "" : traceOf(thrown));
        final GameLog log = GameLogs.current();
        (log == null ? LogWriter.outsideOfMethods() : log).add(level != Level.INFO, line);
    }

    /** Each line is indented, so that the message of an exception cannot look like a line of the node. */
    private static String traceOf(final Throwable thrown)
    {
        final List<String> lines = NodeLog.withTrace("", thrown).lines().skip(1).toList();
        final StringBuilder trace = new StringBuilder();
        int frames = 0;
        for (final String line : lines)
        {
            frames = line.stripLeading().startsWith("at ") ? frames + 1 : 0;
            if (frames <= FRAMES_MAX + 1)
            {
                trace.append(System.lineSeparator()).append('\t')
                    .append(frames > FRAMES_MAX ? "\t..." : cut(line, MESSAGE_CHARS_MAX));
            }
        }
        return cut(trace.toString(), TRACE_CHARS_MAX);
    }

    private static String cut(final String text, final int charsMax)
    {
        return text.length() <= charsMax ? text : text.substring(0, charsMax) + "...";
    }
}
