package io.muster.build;

import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The first start of a cluster or another program that a long test needs. Its time-out is the only failure after which
 * a test runs again. A restart, or a start with stored data, is a part of the test and must not use this class.
 */
public final class FirstStart
{
    /** The errors of a node that is not ready in time, and of a missing leader. */
    private static final Pattern LATE = Pattern.compile("(^|muster: )M020[67] ");

    private FirstStart()
    {
    }

    /** Runs the start. @throws LateException after a time-out. Any other failure, such as a crash, is passed on. */
    public static void run(final Runnable start)
    {
        try
        {
            start.run();
        }
        catch (final RuntimeException | AssertionError failure)
        {
            if (Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause).anyMatch(FirstStart::isLate))
            {
                throw new LateException(failure);
            }

            throw failure;
        }
    }

    /** Libraries have their own types of time-outs. */
    private static boolean isLate(final Throwable failure)
    {
        return failure.getClass().getSimpleName().matches("\\w*Timeout(Exception|Error)") ||
            LATE.matcher(String.valueOf(failure.getMessage())).find();
    }

    /** Each module compiles its own copy, so {@code TestSummary} knows this class by its name. */
    public static final class LateException extends RuntimeException
    {
        private static final long serialVersionUID = 1L;

        private LateException(final Throwable cause)
        {
            super(cause);
        }
    }
}
