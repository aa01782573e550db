package io.muster.replay.text;

import java.io.Flushable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Buffers the text of a dump, and writes a heading above the first line of each day (UTC). */
public final class DumpWriter
{
    private static final int FLUSH_CHARS = 1 << 14;
    private static final DateTimeFormatter DAY =
        DateTimeFormatter.ofPattern("uuuu-MM-dd", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Appendable out;
    private final StringBuilder lines = new StringBuilder();
    private long appendDay = Long.MIN_VALUE;
    private long markedDay;
    private int markedLength;

    public DumpWriter(final Appendable out)
    {
        this.out = out;
    }

    /** Returns the buffered text, to which callers append. */
    public StringBuilder lines()
    {
        return lines;
    }

    /** Appends a heading if the time is on another day than the last one. */
    public void appendDay(final long timeMs)
    {
        final long now = Math.floorDiv(timeMs, TimeUnit.DAYS.toMillis(1));
        if (now != appendDay)
        {
            appendDay = now;
            lines.append("--- ").append(DAY.format(Instant.ofEpochMilli(timeMs))).append(" (UTC)\n");
        }
    }

    /** Marks the present end of the text for {@link #reset}. */
    public void mark()
    {
        markedLength = lines.length();
        markedDay = appendDay;
    }

    /** Removes what was appended since {@link #mark}. */
    public void reset()
    {
        lines.setLength(markedLength);
        appendDay = markedDay;
    }

    /** Writes the buffered text if there is much of it. */
    public void flushIfLong()
    {
        if (lines.length() > FLUSH_CHARS)
        {
            flush();
        }
    }

    /** Writes the buffered text, and flushes the output, so that a summary on another stream follows the text. */
    public void flush()
    {
        try
        {
            out.append(lines);
            lines.setLength(0);
            if (out instanceof Flushable buffered)
            {
                buffered.flush();
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
