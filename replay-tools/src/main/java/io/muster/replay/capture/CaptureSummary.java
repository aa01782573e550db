package io.muster.replay.capture;

import io.muster.node.capture.CaptureReader;

import java.util.Locale;

/** Counts what was read of a capture: messages and their parts, the period, restarts, and messages that are missing. */
final class CaptureSummary
{
    private String node = "";
    private long messages;
    private long commands;
    private long events;
    private long addLine;
    private long firstNs;
    private long lastNs;
    private long startMs;
    private long dropped;
    private long missing;
    private long missingTotal;
    private long damages;
    private long restarts;
    private boolean isAfterRestart;
    private boolean isAfterCorruption;

    /** Counts the captured message at which the reader is. */
    void addMessage(final CaptureReader reader)
    {
        messages++;
        lastNs = reader.captured().timeNs();
        firstNs = messages == 1 ? lastNs : firstNs;
        node = reader.kind().name().toLowerCase(Locale.ROOT) + " node " + reader.nodeId();
        isAfterCorruption = reader.corruptions() > damages;
        damages = reader.corruptions();
        isAfterRestart = messages > 1 && reader.startMs() != startMs;
        if (reader.startMs() != startMs)
        {
            dropped = 0;
            startMs = reader.startMs();
        }
        restarts += isAfterRestart ? 1 : 0;
        missing = Math.max(0, reader.dropped() - dropped);
        missingTotal += missing;
        dropped = reader.dropped();
    }

    /** Counts one command or event of a batch. */
    void addPart(final CaptureCursor.CaptureItemKind kind)
    {
        commands += kind == CaptureCursor.CaptureItemKind.COMMAND ? 1 : 0;
        events += kind == CaptureCursor.CaptureItemKind.EVENT ? 1 : 0;
    }

    void addLine()
    {
        addLine++;
    }

    long messages()
    {
        return messages;
    }

    /** Messages that the process dropped between the message before and this one. */
    long missing()
    {
        return missing;
    }

    /** True if another process of the same node captured the message before. */
    boolean isAfterRestart()
    {
        return isAfterRestart;
    }

    /** True if corrupt bytes were skipped between the message before and this one. */
    boolean isAfterCorruption()
    {
        return isAfterCorruption;
    }

    /** Returns one sentence for the end of the dump. */
    String summary()
    {
        if (messages == 0)
        {
            return "the capture has no complete message";
        }
        return String.format(Locale.ROOT,
            "%,d lines of %,d messages, with %,d commands and %,d events, that %s captured from %s to %s (UTC)%s%s",
            addLine, messages, commands, events, node, CaptureDump.instant(firstNs), CaptureDump.instant(lastNs),
            restarts == 0 ? "" : "; the process restarted " + restarts + " times",
            missingTotal == 0 ? "" : "; " + missingTotal + " messages were not captured, see the marks");
    }
}
