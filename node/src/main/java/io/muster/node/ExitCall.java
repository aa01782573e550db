package io.muster.node;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/** A call of {@code System.exit}, with the stack trace of its caller. */
public final class ExitCall extends Exception
{
    private static final long serialVersionUID = 1;

    private final transient Thread thread;

    private ExitCall(final Thread thread, final StackTraceElement[] stack)
    {
        super("System.exit was called");
        this.thread = thread;
        setStackTrace(stack);
    }

    /**
     * Finds the call that has started the shutdown of the JVM. Its thread waits in the call while shutdown hooks run.
     *
     * @return empty if a signal has started the shutdown.
     */
    public static Optional<ExitCall> find()
    {
        for (final Map.Entry<Thread, StackTraceElement[]> entry : Thread.getAllStackTraces().entrySet())
        {
            final StackTraceElement[] stack = entry.getValue();
            for (int i = 0; i < stack.length; i++)
            {
                if (stack[i].getClassName().equals(Runtime.class.getName()) && stack[i].getMethodName().equals("exit"))
                {
                    return Optional.of(new ExitCall(entry.getKey(), Arrays.copyOfRange(stack, i, stack.length)));
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the thread that has called. */
    public Thread thread()
    {
        return thread;
    }
}
