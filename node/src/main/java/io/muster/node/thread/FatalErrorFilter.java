package io.muster.node.thread;

import io.aeron.exceptions.AeronException;
import io.muster.node.error.CodedException;
import org.agrona.ErrorHandler;

import java.io.PrintStream;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Separates errors that a process cannot survive from those that Aeron reports and survives itself, such as an unknown
 * host name of a peer. Any thread may call it.
 * <p>
 * An Aeron client also reports, and survives, exceptions that our own handlers throw during a poll. These are bugs and
 * end the process.
 */
final class FatalErrorFilter implements ErrorHandler
{
    /** Number of different errors that are printed. Later ones are only in the error log of the driver. */
    private static final int KINDS_MAX = 64;
    private static final Pattern UNRESOLVED = Pattern.compile("UnknownHostException: unresolved - \\w+=([^,]+)");

    private final ErrorHandler onFailure;
    private final PrintStream err;
    private final boolean runsOurHandlers;
    private final Set<String> printed = new HashSet<>();

    FatalErrorFilter(final ErrorHandler onFailure, final PrintStream err, final boolean runsOurHandlers)
    {
        this.runsOurHandlers = runsOurHandlers;
        this.onFailure = onFailure;
        this.err = err;
    }

    @Override
    public void onError(final Throwable thrown)
    {
        final boolean isOurs = runsOurHandlers && !(thrown instanceof AeronException);
        if (isOurs || CodedException.isFatal(thrown))
        {
            onFailure.onError(thrown);
        }
        else if (isNew(thrown.toString()))
        {
            final Matcher host = UNRESOLVED.matcher(thrown.toString());
            err.println(!host.find() ? "muster: survived " + thrown :
                "muster: cannot resolve the host of " + host.group(1) + "; the node keeps trying");
        }
    }

    private synchronized boolean isNew(final String kind)
    {
        return printed.size() < KINDS_MAX && printed.add(kind);
    }
}
