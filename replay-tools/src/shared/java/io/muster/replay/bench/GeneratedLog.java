package io.muster.replay.bench;

import io.muster.operations.progress.ProgressLine;

import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;

/** Generates a log for tests, as the benchmark does. */
public final class GeneratedLog
{
    private static final int SEGMENT_BYTES = 2 << 20;

    private GeneratedLog()
    {
    }

    /** Lets the archive purge the segments before a position. */
    public static void purge(final Path dir, final long position)
    {
        try (LogGenerator maker = new LogGenerator(dir, SEGMENT_BYTES))
        {
            maker.launch();
            maker.archive().purgeSegments(0, position);
        }
    }

    /** Generates the log. @return the number of its commands. */
    public static long make(final Path dir, final long commands)
    {
        try (LogGenerator maker = new LogGenerator(dir, SEGMENT_BYTES))
        {
            return maker.make(commands, new ProgressLine(new PrintWriter(Writer.nullWriter())));
        }
    }
}
