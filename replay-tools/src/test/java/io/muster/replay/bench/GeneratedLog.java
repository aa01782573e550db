package io.muster.replay.bench;

import io.muster.console.command.ProgressLine;

import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;

/** Generates a log for tests, as the benchmark does. */
public final class GeneratedLog
{
    private GeneratedLog()
    {
    }

    /** Lets the archive purge the segments before a position. */
    public static void purge(final Path dir, final long position)
    {
        try (LogGenerator maker = new LogGenerator(dir))
        {
            maker.launch();
            maker.archive().purgeSegments(0, position);
        }
    }

    /** Generates the log. @return the number of its commands. */
    public static long make(final Path dir, final long commands)
    {
        try (LogGenerator maker = new LogGenerator(dir))
        {
            return maker.make(commands, new ProgressLine(new PrintWriter(Writer.nullWriter())));
        }
    }
}
