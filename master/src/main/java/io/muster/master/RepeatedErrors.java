package io.muster.master;

import io.aeron.ErrorCode;
import io.aeron.exceptions.AeronEvent;
import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.RegistrationException;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.NanoClock;

import java.util.concurrent.TimeUnit;

/**
 * Detects a replica that keeps failing. Aeron's agents survive most errors and try again, so such a replica would look
 * well. Warnings and errors about the address of another process do not count: they hit all healthy replicas at once.
 * Any thread may call this class.
 */
final class RepeatedErrors
{
    /** An error after a longer pause begins a new series. */
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(5);
    /** A shorter series may belong to one event, such as an election. */
    private static final long SERIES_NS = TimeUnit.SECONDS.toNanos(2);
    private static final int SERIES_ERRORS = 3;

    private final NanoClock clock;
    private long firstNs;
    private long lastNs;
    private long count;
    private Throwable last;

    RepeatedErrors(final NanoClock clock)
    {
        this.clock = clock;
    }

    /** Returns a handler that counts each error and passes it on. */
    ErrorHandler before(final ErrorHandler next)
    {
        return (error) ->
        {
            if (isOwn(error))
            {
                add(error);
            }
            next.onError(error);
        };
    }

    private static boolean isOwn(final Throwable error)
    {
        if (error instanceof final RegistrationException refusal &&
            (refusal.errorCode() == ErrorCode.UNKNOWN_HOST || refusal.errorCode() == ErrorCode.INVALID_CHANNEL))
        {
            return false;
        }
        return !(error instanceof AeronEvent ||
            error instanceof final AeronException known && known.category() == AeronException.Category.WARN);
    }

    private synchronized void add(final Throwable error)
    {
        final long nowNs = clock.nanoTime();
        if (count == 0 || nowNs - lastNs > PAUSE_NS)
        {
            firstNs = nowNs;
            count = 0;
        }
        lastNs = nowNs;
        last = error;
        count++;
    }

    /** Returns a sentence while a series of errors lasts, or null. Probes need no token, so it has only the type. */
    synchronized String problem()
    {
        return count < SERIES_ERRORS || lastNs - firstNs < SERIES_NS || clock.nanoTime() - lastNs > PAUSE_NS ? null :
            "this master keeps failing: " + count + " errors in " + TimeUnit.NANOSECONDS.toSeconds(lastNs - firstNs) +
            " s, the last one " + last.getClass().getSimpleName() + "; see its log";
    }
}
