package io.muster.failover.fault.environment;

/** Thrown if a tool of the operating system fails or does not exist; the message has its output. */
public final class SystemToolException extends RuntimeException
{
    private static final long serialVersionUID = 1;

    SystemToolException(final String sentence)
    {
        super(sentence);
    }
}
