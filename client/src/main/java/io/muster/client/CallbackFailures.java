package io.muster.client;

import org.agrona.LangUtil;

/**
 * Holds back the exceptions of an application's callbacks until the SDK has finished its own work. An exception that
 * passed through the SDK would skip the later messages of the same read, and leave a change half done.
 */
final class CallbackFailures
{
    /** Maximum number of exceptions that are attached to the first one; further ones are dropped. */
    private static final int SUPPRESSED_MAX = 16;

    private Throwable first;
    private boolean isPolling;

    void run(final Runnable callback)
    {
        try
        {
            callback.run();
        }
        catch (final Throwable failure)
        {
            add(failure);
        }
    }

    void add(final Throwable failure)
    {
        if (first == null)
        {
            first = failure;
        }
        else if (first != failure && first.getSuppressed().length < SUPPRESSED_MAX)
        {
            first.addSuppressed(failure);
        }
    }

    void isPolling(final boolean isInPoll)
    {
        isPolling = isInPoll;
    }

    /** Throws the first exception. Does nothing during a poll, which throws the exception at its end. */
    void rethrow()
    {
        if (first != null && !isPolling)
        {
            final Throwable failure = first;
            first = null;
            LangUtil.rethrowUnchecked(failure);
        }
    }
}
