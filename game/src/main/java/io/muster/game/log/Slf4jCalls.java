package io.muster.game.log;

import java.lang.System.Logger.Level;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;

/**
 * Passes the calls of a logger of SLF4J to a {@link GameLogger}. The interface is that of the game's own SLF4J, in
 * version 1.7 or 2, so the logger is a proxy. That library also formats the messages.
 */
final class Slf4jCalls implements InvocationHandler
{
    private final GameLogger logger;
    private final Method arrayFormat;

    private Slf4jCalls(final GameLogger logger, final Method arrayFormat)
    {
        this.logger = logger;
        this.arrayFormat = arrayFormat;
    }

    static Object loggerOf(final GameLogger logger, final Class<?> type)
    {
        try
        {
            final Method arrayFormat = type.getClassLoader().loadClass("org.slf4j.helpers.MessageFormatter")
                .getMethod("arrayFormat", String.class, Object[].class);
            return Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[]{ type }, new Slf4jCalls(logger, arrayFormat));
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new IllegalStateException("the jar has only a part of slf4j-api", ex);
        }
    }

    @Override
    public Object invoke(final Object proxy, final Method method, final Object[] arguments) throws Throwable
    {
        return switch (method.getName())
        {
            case "trace", "debug" -> null;
            case "info" -> log(Level.INFO, method, arguments);
            case "warn" -> log(Level.WARNING, method, arguments);
            case "error" -> log(Level.ERROR, method, arguments);
            case "isTraceEnabled", "isDebugEnabled" -> false;
            case "isInfoEnabled", "isWarnEnabled", "isErrorEnabled" -> true;
            case "getName", "toString" -> logger.getName();
            case "hashCode" -> logger.getName().hashCode();
            case "equals" -> proxy == arguments[0];
            default -> InvocationHandler.invokeDefault(proxy, method, arguments);
        };
    }

    /** The arguments are an optional marker, the message, and then an exception, an array or up to two values. */
    private Object log(final Level level, final Method method, final Object[] arguments) throws Throwable
    {
        final Class<?>[] types = method.getParameterTypes();
        final int message = types[0] == String.class ? 0 : 1;
        final Class<?> lastType = types[types.length - 1];
        final Object last = arguments[types.length - 1];
        if (lastType == String.class || lastType == Throwable.class)
        {
            logger.add(level, (String)arguments[message], last instanceof Throwable thrown ? thrown : null);
            return null;
        }
        try
        {
            final Object formatted = arrayFormat.invoke(null, arguments[message],
                lastType.isArray() ? last : Arrays.copyOfRange(arguments, message + 1, types.length));
            logger.add(level, (String)partOf(formatted, "getMessage"), (Throwable)partOf(formatted, "getThrowable"));
            return null;
        }
        catch (final InvocationTargetException ex)
        {
            throw ex.getCause();
        }
    }

    private static Object partOf(final Object formatted, final String getter) throws ReflectiveOperationException
    {
        return formatted.getClass().getMethod(getter).invoke(formatted);
    }
}
