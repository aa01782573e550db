package io.muster.master;

import org.agrona.ErrorHandler;
import org.agrona.concurrent.status.AtomicCounter;

import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Counts the errors of Aeron's agents by kind and passes them on. The counts are printed when the process ends. Any
 * thread may report an error. After {@value #KINDS_MAX} kinds, errors of new kinds are only included in the total.
 */
final class ErrorRecorder implements ErrorHandler
{
    private static final int KINDS_MAX = 256;

    private final Map<String, Integer> timesByKind = new LinkedHashMap<>();
    private final ErrorHandler next;
    private final AtomicCounter errors;

    ErrorRecorder(final ErrorHandler next, final AtomicCounter errors)
    {
        this.next = next;
        this.errors = errors;
    }

    @Override
    public void onError(final Throwable error)
    {
        errors.increment();
        count(error.toString());
        next.onError(error);
    }

    private synchronized void count(final String kind)
    {
        if (timesByKind.containsKey(kind) || timesByKind.size() < KINDS_MAX)
        {
            timesByKind.merge(kind, 1, Integer::sum);
        }
    }

    /** Prints a line for each kind of error. */
    synchronized void printTo(final PrintStream out)
    {
        timesByKind.forEach((kind, times) -> out.println("muster: " + times + " x " + kind));
    }
}
