package io.muster.replay.capture;

import io.muster.codecs.CaptureWay;
import io.muster.node.capture.CaptureReader;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.replay.text.DumpWriter;
import io.muster.replay.text.MessagePrinter;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Prints the capture of a node: a line per message, or per command and event of a batch. */
public final class CaptureDump
{
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("HH:mm:ss.SSSSSS", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final long NS_PER_MS = 1_000_000;

    private final DumpWriter written;
    private final CaptureFilter filter;
    private final boolean isJson;
    private final StringBuilder lines;
    private final StringBuilder text = new StringBuilder();
    private final MessagePrinter message;
    private final CaptureSummary summary = new CaptureSummary();

    public CaptureDump(final Appendable out, final CaptureFilter filter, final boolean isJson)
    {
        written = new DumpWriter(out);
        lines = written.lines();
        this.filter = filter;
        this.isJson = isJson;
        message = new MessagePrinter(text, isJson);
    }

    /**
     * Prints the capture in a directory.
     *
     * @param isSalvaged true to continue after corrupt bytes.
     * @param err        receives the summary.
     * @throws CodedException LOG_CORRUPT once everything readable is printed, SCHEMA_TOO_NEW.
     */
    public void print(final Path dir, final boolean isSalvaged, final PrintWriter err)
    {
        try (CaptureCursor cursor = new CaptureCursor(dir, isSalvaged))
        {
            run(cursor);
            final CaptureReader reader = cursor.reader();
            err.println(summary.summary() + (filter.isAll() ? "" : "; --all shows heartbeats too"));
            if (reader.isTruncated())
            {
                err.println("the capture ends within a write: its process was killed or is still writing; every" +
                    " complete message is printed");
            }
            if (reader.corruption() != null)
            {
                throw ErrorCode.LOG_CORRUPT.exception(reader.corruption() + (isSalvaged ?
                    "; corrupt bytes were skipped " + reader.corruptions() + " times" :
                    " (--salvage continues after it)"));
            }
        }
    }

    private void run(final CaptureCursor cursor)
    {
        try
        {
            while (cursor.next())
            {
                write(cursor);
                written.flushIfLong();
            }
        }
        finally
        {
            written.flush();
        }
    }

    private void write(final CaptureCursor cursor)
    {
        final CaptureReader reader = cursor.reader();
        final boolean isFirst = cursor.messages() != summary.messages();
        final boolean isTaken = filter.acceptsPosition(reader);
        if (isFirst)
        {
            summary.addMessage(reader);
            message.learn(reader);
        }
        summary.addPart(cursor.kind());
        if (!isTaken)
        {
            return;
        }
        if (isFirst)
        {
            writeMarks();
        }
        text.setLength(0);
        message.reset();
        final String type = writeMessage(cursor);
        if (filter.accepts(cursor, message, type))
        {
            begin(cursor);
            lines.append(text).append(isJson ? "}\n" : "\n");
            summary.addLine();
        }
    }

    /** Prints marks even with a filter, since one may explain why a message is missing. */
    private void writeMarks()
    {
        if (summary.isAfterCorruption())
        {
            mark("damaged", "corrupt bytes were skipped here", 0);
        }
        if (summary.isAfterRestart())
        {
            mark("restarted", "the process restarted", 0);
        }
        if (summary.missing() > 0)
        {
            mark("not-captured", summary.missing() + " messages were not captured", summary.missing());
        }
    }

    private void mark(final String name, final String sentence, final long missing)
    {
        if (isJson)
        {
            lines.append("{\"mark\":\"").append(name).append('"')
                .append(missing == 0 ? "" : ",\"messages\":" + missing).append("}\n");
        }
        else
        {
            lines.append("-- ").append(sentence).append('\n');
        }
    }

    /** @return the type of the message. */
    private String writeMessage(final CaptureCursor cursor)
    {
        switch (cursor.kind())
        {
            case CONNECTION:
                text.append(isJson ? "{\"type\":\"" + cursor.wayName() + "\"}" : "");
                return cursor.wayName();

            case HEARTBEAT:
                text.append(isJson ? "{\"type\":\"heartbeat\",\"" : "heartbeat ").append(cursor.ackedField())
                    .append(isJson ? "\":" : "=").append(cursor.ackedSeq()).append(isJson ? "}" : "");
                return CaptureFilter.HEARTBEAT;

            default:
                message.print(cursor.buffer(), cursor.offset(), cursor.length(), cursor.reader().direction());
                return message.type();
        }
    }

    private void begin(final CaptureCursor cursor)
    {
        final CaptureReader reader = cursor.reader();
        final long timeNs = reader.captured().timeNs();
        if (isJson)
        {
            lines.append("{\"position\":").append(reader.captured().position())
                .append(",\"timeNs\":").append(timeNs)
                .append(",\"node\":").append(reader.nodeId())
                .append(",\"way\":\"").append(cursor.wayName()).append('"');
            beginPart(cursor, ",\"", "\":", ",\"userId\":");
            lines.append(",\"message\":");
            return;
        }
        written.appendDay(Math.floorDiv(timeNs, NS_PER_MS));
        lines.append(String.format(Locale.ROOT,
            "%13d  %s  %-11s", reader.captured().position(), TIME.format(instant(timeNs)),
            cursor.wayName()));
        beginPart(cursor, " ", " ", " user ");
        lines.append(text.isEmpty() ? "" : "  ");
    }

    private void beginPart(final CaptureCursor cursor, final String before, final String after, final String user)
    {
        final CaptureReader reader = cursor.reader();
        final String peer = cursor.isPlayerConnection() ? "connection" :
            reader.direction() == CaptureWay.JOURNAL ? "instance" : "peer";
        if (reader.captured().peer() != 0)
        {
            lines.append(before).append(peer).append(after).append(reader.captured().peer());
        }
        if (reader.captured().userId() != 0)
        {
            lines.append(user).append(reader.captured().userId());
        }
        if (isJson && cursor.incarnation() != 0)
        {
            lines.append(",\"incarnation\":").append(cursor.incarnation());
        }
        if (cursor.seq() != 0)
        {
            lines.append(!isJson ? " #" : cursor.kind() == CaptureCursor.CaptureItemKind.COMMAND ? ",\"commandSeq\":" :
                ",\"eventSeq\":").append(cursor.seq());
        }
    }

    static Instant instant(final long timeNs)
    {
        return Instant.ofEpochSecond(0, timeNs);
    }
}
