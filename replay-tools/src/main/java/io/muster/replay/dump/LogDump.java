package io.muster.replay.dump;

import io.muster.replay.log.LogEntry;
import io.muster.replay.log.LogEntryKind;
import io.muster.replay.log.LogReader;
import io.muster.replay.text.BatchedMessages;
import io.muster.replay.text.DumpWriter;
import io.muster.replay.text.MessagePrinter;
import io.muster.replay.text.ProbeEntries;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.function.LongConsumer;

/** Prints the entries of a log: a line per command of a batch, and a line per other entry. */
public final class LogDump
{
    private static final long PROGRESS_ENTRIES = 1 << 12;
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final DumpWriter text;
    private final LogFilter filter;
    private final boolean isJson;
    private final long committedPosition;
    private final StringBuilder lines;
    private final MessagePrinter message;
    private final BatchedMessages batch = new BatchedMessages();
    private LongConsumer onProgress = (count) -> {};
    private long timeMs = Long.MIN_VALUE;
    private String time;
    private long entries;
    private long commands;
    private long shown;
    private boolean isTailMarked;

    /** @param committedPosition up to which a quorum is known to have the log; {@link Long#MAX_VALUE}: unknown. */
    public LogDump(final Appendable out, final LogFilter filter, final boolean isJson, final long committedPosition)
    {
        text = new DumpWriter(out);
        lines = text.lines();
        this.filter = filter;
        this.isJson = isJson;
        this.committedPosition = committedPosition;
        message = new MessagePrinter(lines, isJson);
    }

    /**
     * Prints a whole log as text, for a benchmark.
     *
     * @param onProgress receives the number of commands so far, now and then.
     * @return the number of commands.
     */
    public static long dumpAll(final LogReader reader, final Appendable out, final LongConsumer onProgress)
    {
        final LogDump dump = new LogDump(out, new LogFilter(null, null, 0, 0, null, true), false, Long.MAX_VALUE);
        dump.onProgress = onProgress;
        dump.run(reader, Long.MAX_VALUE);
        return dump.commands;
    }

    /** Prints the entries from the reader's position up to another one. */
    public void run(final LogReader reader, final long to)
    {
        try
        {
            while (reader.next() && reader.entry().position() <= to)
            {
                if (++entries % PROGRESS_ENTRIES == 0)
                {
                    onProgress.accept(commands);
                }
                write(reader.entry());
                text.flushIfLong();
            }
        }
        finally
        {
            text.flush();
        }
    }

    private void write(final LogEntry entry)
    {
        markTail(entry);
        if (entry.kind() != LogEntryKind.BATCH)
        {
            if (filter.accepts(entry.kind()))
            {
                writeOther(entry);
            }
            return;
        }
        if (!batch.wrapEntry(entry.buffer(), entry.offset(), entry.length()))
        {
            writeMalformed(entry);
            return;
        }
        commands += batch.count();
        if (filter.accepts(batch.nodeId()))
        {
            writeBatch(entry);
        }
    }

    private void writeMalformed(final LogEntry entry)
    {
        final long probeId = ProbeEntries.idOf(entry.buffer(), entry.offset(), entry.length());
        if (probeId != 0)
        {
            writeProbe(entry, probeId);
        }
        else if (filter.accepts(LogEntryKind.BATCH))
        {
            begin(entry, 0, 0, 0);
            message.print(entry.buffer(), entry.offset(), entry.length());
            end();
        }
    }

    private void writeProbe(final LogEntry entry, final long probeId)
    {
        if (filter.acceptsProbes())
        {
            begin(entry, 0, 0, 0);
            lines.append(isJson ? "{\"type\":\"Probe\",\"probeId\":" : "Probe probeId=").append(probeId)
                .append(isJson ? "}" : "");
            end();
        }
    }

    private void writeBatch(final LogEntry entry)
    {
        if (batch.count() == 0 && filter.acceptsHeartbeats())
        {
            begin(entry, batch.nodeId(), batch.incarnation(), 0);
            lines.append(isJson ? "{\"type\":\"heartbeat\",\"ackedEventSeq\":" : "heartbeat ackedEventSeq=")
                .append(batch.ackedSeq()).append(isJson ? "}" : "");
            end();
        }
        while (batch.next())
        {
            text.mark();
            begin(entry, batch.nodeId(), batch.incarnation(), batch.seq());
            message.print(batch.buffer(), batch.offset(), batch.length());
            if (filter.accepts(message))
            {
                end();
            }
            else
            {
                text.reset();
            }
        }
    }

    private void writeOther(final LogEntry entry)
    {
        begin(entry, 0, 0, 0);
        lines.append(isJson ? "{\"type\":\"" : "").append(entry.kind().label()).append(isJson ? "\"" : "");
        if (!entry.description().isEmpty())
        {
            lines.append(isJson ? ",\"words\":" : " ");
            if (isJson)
            {
                message.printQuoted(entry.description());
            }
            else
            {
                lines.append(entry.description());
            }
        }
        lines.append(isJson ? "}" : "");
        end();
    }

    private void begin(final LogEntry entry, final int nodeId, final long incarnation, final long commandSeq)
    {
        if (isJson)
        {
            lines.append("{\"position\":").append(entry.position())
                .append(",\"timeMs\":").append(entry.timestampMs())
                .append(",\"term\":").append(entry.termId())
                .append(",\"leader\":").append(entry.leaderId())
                .append(",\"committed\":").append(committedPosition == Long.MAX_VALUE ? "null" :
                    entry.position() <= committedPosition ? "true" : "false");
            if (nodeId != 0)
            {
                lines.append(",\"node\":").append(nodeId).append(",\"incarnation\":").append(incarnation);
            }
            lines.append(commandSeq == 0 ? "" : ",\"commandSeq\":" + commandSeq).append(",\"message\":");
            return;
        }
        text.appendDay(entry.timestampMs());
        pad(entry.position(), 13);
        lines.append("  ").append(time(entry.timestampMs())).append("  t").append(entry.termId());
        if (nodeId != 0)
        {
            lines.append("  node ").append(nodeId);
        }
        lines.append(commandSeq == 0 ? "  " : " #" + commandSeq + "  ");
    }

    private void end()
    {
        shown++;
        lines.append(isJson ? "}\n" : "\n");
    }

    private void markTail(final LogEntry entry)
    {
        if (!isTailMarked && entry.position() > committedPosition)
        {
            isTailMarked = true;
            lines.append(isJson ? "" : "--- uncommitted tail: no quorum of the given replicas has what follows\n");
        }
    }

    /** Formats a time; many entries in a row have the same millisecond. */
    private String time(final long atMs)
    {
        if (atMs != timeMs)
        {
            timeMs = atMs;
            time = TIME.format(Instant.ofEpochMilli(atMs));
        }
        return time;
    }

    private void pad(final long number, final int width)
    {
        final String digits = Long.toString(number);
        lines.append(" ".repeat(Math.max(0, width - digits.length()))).append(digits);
    }

    /** Number of entries read. */
    public long entries()
    {
        return entries;
    }

    /** Number of commands in them. */
    public long commands()
    {
        return commands;
    }

    /** Number of lines printed. */
    public long shown()
    {
        return shown;
    }
}
