package io.muster.node;

/** A wait ran out before its condition held. The cause may be a defect, such as a lost message. */
public final class WaitTimeoutException extends IllegalStateException
{
    private static final long serialVersionUID = 1L;

    /** @param message names the limit, the condition and the present state. */
    public WaitTimeoutException(final String message)
    {
        super(message);
    }
}
