package io.muster.admin.access;

import io.muster.node.error.CodedException;

/** A refusal that ends after some time. */
public final class RetryLaterException extends RuntimeException
{
    private static final long serialVersionUID = 1;

    private final long retryAfterMs;

    RetryLaterException(final CodedException cause, final long retryAfterMs)
    {
        super(cause);
        this.retryAfterMs = retryAfterMs;
    }

    /** Returns the time until a repetition can succeed. */
    public long retryAfterMs()
    {
        return retryAfterMs;
    }
}
