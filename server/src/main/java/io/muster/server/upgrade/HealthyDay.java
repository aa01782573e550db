package io.muster.server.upgrade;

import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Counts the healthy minutes of one build. Time is the number of checks, so neither a step of the clock nor a stop adds
 * to it. Only an orderly stop writes the count into the file, so the day begins again after a crash. Any thread may use
 * this class.
 */
final class HealthyDay
{
    static final int MINUTES = 24 * 60;
    /** With more, the day begins again. A start after a long stop has an overdue backup for some minutes. */
    static final int UNHEALTHY_MINUTES_MAX = 15;

    private final Path file;
    private final String build;

    private int healthy;
    private int unhealthy;
    private String setback = "";

    /** Continues the count that the same build has left in the file. */
    HealthyDay(final Path file, final String build)
    {
        this.file = file;
        this.build = build;
        final String[] saved = read().split(" ", 4);
        if (saved.length == 4 && saved[0].equals(build) && (saved[1] + " " + saved[2]).matches("\\d{1,4} \\d{1,4}"))
        {
            healthy = Integer.parseInt(saved[1]);
            unhealthy = Integer.parseInt(saved[2]);
            setback = saved[3].strip();
        }
        write("0 0 a crash or a kill of the server");
    }

    /** Counts one minute. @param problem the name of an alert, or empty if the server is healthy. */
    synchronized void count(final String problem)
    {
        if (problem.isEmpty())
        {
            healthy = Math.min(MINUTES, healthy + 1);
        }
        else if (++unhealthy > UNHEALTHY_MINUTES_MAX)
        {
            healthy = 0;
            unhealthy = 0;
            setback = problem;
        }
    }

    synchronized int minutesLeft()
    {
        return Math.max(0, MINUTES - healthy);
    }

    /** Returns the cause for which the day last began again, or an empty text. */
    synchronized String setback()
    {
        return setback;
    }

    /** Writes the count. Call this at an orderly stop. */
    synchronized void save()
    {
        write(healthy + " " + unhealthy + " " + setback);
    }

    private String read()
    {
        try
        {
            return Files.readString(file);
        }
        catch (final IOException missingOrDamaged)
        {
            return "";
        }
    }

    private void write(final String count)
    {
        try
        {
            DurableFiles.write(file, build + " " + count + "\n");
        }
        catch (final IOException ex)
        {
            System.err.println(ErrorCode.FILE_UNWRITABLE.exception("cannot write " + file + ": " + ex).report());
        }
    }
}
