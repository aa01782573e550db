package io.muster.game.runner;

import io.muster.game.GameEvent;
import org.agrona.DirectBuffer;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The actions of a game in one call, as values that a {@link RestoreCheck} can compare. */
final class RecordedActions
{
    /** @param name that of a method of {@link GameListener}. */
    private record Action(String name, List<Object> arguments)
    {
        /** Returns {@code event sent} for {@code onEventSent}. */
        String words()
        {
            return name.substring(2).replaceAll("(?<=.)(?=\\p{Lu})", " ").toLowerCase(Locale.ROOT);
        }
    }

    private final List<Action> actions = new ArrayList<>();

    /** Returns a listener that records each action, and passes it on. @param next null for none. */
    GameListener before(final GameListener next)
    {
        return (GameListener)Proxy.newProxyInstance(GameListener.class.getClassLoader(),
            new Class<?>[]{ GameListener.class }, (proxy, method, arguments) -> on(proxy, method, arguments, next));
    }

    private Object on(final Object proxy, final Method method, final Object[] arguments, final GameListener next)
        throws Throwable
    {
        final boolean isAction = method.getName().startsWith("on");
        if (isAction)
        {
            actions.add(new Action(method.getName(), valuesOf(arguments == null ? new Object[0] : arguments)));
        }

        try
        {
            return next != null ? method.invoke(next, arguments) :
                isAction ? null : InvocationHandler.invokeDefault(proxy, method, arguments);
        }
        catch (final InvocationTargetException ex)
        {
            throw ex.getCause();
        }
    }

    /** A payload is followed by its offset and its length. */
    private static List<Object> valuesOf(final Object[] arguments)
    {
        final List<Object> values = new ArrayList<>();
        for (int i = 0; i < arguments.length; i++)
        {
            if (arguments[i] instanceof DirectBuffer payload && i + 2 < arguments.length)
            {
                final byte[] bytes = new byte[(Integer)arguments[i + 2]];
                payload.getBytes((Integer)arguments[i + 1], bytes);
                values.add(ByteBuffer.wrap(bytes));
                break;
            }
            values.add(valueOf(arguments[i]));
        }

        return values;
    }

    private static Object valueOf(final Object argument)
    {
        if (argument instanceof GameWrite write)
        {
            return List.of(write.accountId(), write.changes().stream()
                .map((it) -> List.of(it.toString(), it.expectedVersion(), it.contents())).toList());
        }

        return argument instanceof GameEvent event ? List.of(event.name(), event.userId(), event.fields().toString()) :
            argument instanceof int[] ints ? Arrays.toString(ints) :
            argument instanceof long[] longs ? Arrays.toString(longs) : argument;
    }

    boolean isLike(final RecordedActions other)
    {
        return actions.equals(other.actions);
    }

    /** Describes the first action in which a copy differs. */
    String differenceOf(final RecordedActions copy)
    {
        final int index = Arrays.mismatch(actions.toArray(), copy.actions.toArray());
        return index == copy.actions.size() ? "the copy lacks the action '" + actions.get(index).words() + "'" :
            "the copy has another action '" + copy.actions.get(index).words() + "'";
    }

    void clear()
    {
        actions.clear();
    }
}
