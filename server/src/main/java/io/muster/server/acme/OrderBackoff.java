package io.muster.server.acme;

import io.muster.node.disk.DurableFiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;

/**
 * The wait after failed orders. It is in a file, so that a server in a loop of restarts does not use up the limits of
 * its authority. Other names, another authority or another port begin without a wait.
 */
final class OrderBackoff
{
    private static final Duration FIRST = Duration.ofMinutes(1);
    private static final int DOUBLINGS_MAX = 16;
    /** The longest rate limits last a week. A later Retry-After counts as this time. */
    private static final Duration RETRY_AFTER_MAX = Duration.ofDays(7);

    private final Path file;
    private final String subject;

    private int failures;
    private Instant failed = Instant.MIN;
    private Instant next = Instant.MIN;
    private String problem;

    OrderBackoff(final AcmeSettings settings)
    {
        file = settings.folder().resolve("retry.txt");
        subject = settings.order() + " on port " + settings.httpPort();
    }

    /** Reads the file. A missing or damaged file means no wait. */
    void load()
    {
        try
        {
            final List<String> lines = Files.readAllLines(file);
            if (lines.get(0).equals(subject))
            {
                set(Integer.parseUnsignedInt(lines.get(1)), Instant.parse(lines.get(2)), Instant.parse(lines.get(3)),
                    lines.get(4));
            }
        }
        catch (final IOException | IndexOutOfBoundsException | NumberFormatException | DateTimeException ex)
        {
            failures = 0;
        }
    }

    /** Returns the failed orders since the last success. */
    int failures()
    {
        return failures;
    }

    /** True if an order may begin. A clock that was set back must not lengthen the wait. */
    boolean isOver(final Instant now)
    {
        return !now.isBefore(next) || now.isBefore(failed);
    }

    /** Returns the cause of the last failure and the time of the next order, or null. */
    String problem()
    {
        return failures == 0 ? null : problem + "; the next attempt is at " + next.truncatedTo(ChronoUnit.SECONDS);
    }

    /**
     * Records a failure. The wait counts even if the file cannot be written.
     *
     * @param count      of the failures with this one.
     * @param waitMax    limits the server's own wait, which doubles with each failure.
     * @param retryAfter the time that the authority has named.
     * @param sentence   one line.
     */
    void fail(
        final int count, final Instant now, final Duration waitMax, final Instant retryAfter, final String sentence)
        throws IOException
    {
        final Duration wait =
            Collections.min(List.of(FIRST.multipliedBy(1L << Math.min(count - 1, DOUBLINGS_MAX)), waitMax));
        final Instant wanted = Collections.min(List.of(retryAfter, now.plus(RETRY_AFTER_MAX)));
        set(count, now, Collections.max(List.of(now.plus(wait), wanted)), sentence);
        DurableFiles.createDirectories(file.getParent());
        DurableFiles.write(file, subject + "\n" + failures + "\n" + failed + "\n" + next + "\n" + problem + "\n");
    }

    void succeed() throws IOException
    {
        set(0, Instant.MIN, Instant.MIN, null);
        DurableFiles.delete(file);
    }

    private void set(final int count, final Instant failedAt, final Instant nextAt, final String sentence)
    {
        failures = count;
        failed = failedAt;
        next = nextAt;
        problem = sentence;
    }
}
