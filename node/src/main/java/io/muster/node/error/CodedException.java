package io.muster.node.error;

import io.aeron.exceptions.DriverTimeoutException;
import io.aeron.exceptions.StorageSpaceException;
import org.agrona.concurrent.AgentTerminationException;

import java.net.BindException;
import java.nio.file.InvalidPathException;

/** An error with a code: a process or a command cannot start or continue. The message is the code and one sentence. */
public final class CodedException extends RuntimeException
{
    private static final long serialVersionUID = 1;

    private final ErrorCode error;

    public CodedException(final ErrorCode error, final String sentence)
    {
        this(error, sentence, null);
    }

    public CodedException(final ErrorCode error, final String sentence, final Throwable cause)
    {
        super(error.code() + " " + sentence, cause);
        this.error = error;
    }

    /** Returns the first coded error in the chain of causes, or one with {@link ErrorCode#BUG}. */
    public static CodedException of(final Throwable thrown)
    {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause())
        {
            if (cause instanceof CodedException known)
            {
                return known;
            }
            if (isDiskFull(cause))
            {
                return new CodedException(ErrorCode.DISK_FULL, "no space left on the disk: " + cause, thrown);
            }
            if (cause instanceof BindException || contains(cause, "Address already in use"))
            {
                return new CodedException(ErrorCode.PORT_IN_USE, "a port is in use: " + cause, thrown);
            }
            if (cause instanceof InvalidPathException path)
            {
                return new CodedException(ErrorCode.SETTING_MALFORMED, "'" + path.getInput() + "' is not a path " +
                    "here; letters beyond ASCII need a locale such as LC_ALL=C.UTF-8", thrown);
            }
            if (cause instanceof DriverTimeoutException)
            {
                return new CodedException(ErrorCode.DRIVER_LOST, "the media driver does not respond: " + cause, thrown);
            }
        }
        return new CodedException(ErrorCode.BUG, String.valueOf(thrown), thrown);
    }

    /** True if the process cannot continue after this error. */
    public static boolean isFatal(final Throwable thrown)
    {
        return thrown instanceof Error || thrown instanceof AgentTerminationException ||
            of(thrown).error.exitStatus() != ErrorCode.BUG.exitStatus();
    }

    /** True if the operating system or Aeron reports that a disk is full. */
    public static boolean isDiskFull(final Throwable thrown)
    {
        return thrown instanceof StorageSpaceException || contains(thrown, "No space left on device");
    }

    private static boolean contains(final Throwable thrown, final String text)
    {
        return thrown.getMessage() != null && thrown.getMessage().contains(text);
    }

    public ErrorCode error()
    {
        return error;
    }

    /** Returns the text for the operator: {@code muster: M0110 ...}, and a second line with a hint, if there is one. */
    public String report()
    {
        final String line = "muster: " + getMessage();
        return error.remedy().isEmpty() ? line : line + System.lineSeparator() + "hint: " + error.remedy();
    }
}
