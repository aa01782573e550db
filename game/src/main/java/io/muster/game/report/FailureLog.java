package io.muster.game.report;

import io.muster.node.log.LogText;
import io.muster.node.log.NodeLog;
import org.agrona.ErrorHandler;

import java.io.PrintStream;
import java.util.HashSet;
import java.util.Set;

/**
 * Prints each failure of a game on one line, with the stack trace for the first failure at a code location. Any worker
 * may call it. It is synchronized: the lock does not matter, because the failed instance has ended anyway.
 */
public final class FailureLog implements ErrorHandler
{
    /** Number of code locations that are remembered. For further ones no stack trace is printed. */
    private static final int LOCATIONS_MAX = 256;

    private final PrintStream out;
    private final Set<String> locations = new HashSet<>();

    public FailureLog(final PrintStream out)
    {
        this.out = out;
    }

    @Override
    public synchronized void onError(final Throwable failure)
    {
        final Throwable thrown = failure.getCause() == null ? failure : failure.getCause();
        final StackTraceElement[] stack = thrown.getStackTrace();
        final String location = thrown.getClass().getName() + (stack.length == 0 ? "" : stack[0].toString());
        final boolean isFirst = locations.size() < LOCATIONS_MAX && locations.add(location);
        final String line = LogText.lineOf(failure.getMessage());
        out.println(isFirst ? NodeLog.withTrace(line, thrown) : line);
    }
}
