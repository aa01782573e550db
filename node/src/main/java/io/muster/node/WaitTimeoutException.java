package io.muster.node;

/**
 * A wait ran out before its condition held. A slow machine can cause this, so it does not prove a defect, unlike a
 * wrong result.
 */
public final class WaitTimeoutException extends IllegalStateException
{
    private static final long serialVersionUID = 1L;

    /** @param message names the limit, the condition and the present state. */
    public WaitTimeoutException(final String message)
    {
        super(message);
    }
}
