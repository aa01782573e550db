package io.muster.game.log;

import io.muster.game.runner.GameLog;

import java.util.ArrayList;
import java.util.List;

/**
 * Holds the lines of one run of a call. A run that lacks a document is repeated, and only the last run prints its
 * lines. Thread-safe.
 */
public final class CallLog implements GameLog
{
    private final List<Line> lines = new ArrayList<>();

    private int warnings;
    private long dropped;

    private record Line(boolean isWarning, String text)
    {
    }

    @Override
    public synchronized void add(final boolean isWarning, final String line)
    {
        if ((isWarning ? warnings : lines.size() - warnings) < LineBudget.SOURCE_LINES_MAX)
        {
            lines.add(new Line(isWarning, line));
            warnings += isWarning ? 1 : 0;
        }
        else
        {
            dropped++;
        }
    }

    public synchronized boolean isEmpty()
    {
        return lines.isEmpty();
    }

    /** Passes the lines to the {@link LogWriter}. */
    public synchronized void print(final String method, final long accountId, final long callId)
    {
        final String source = method + " account=" + accountId;
        lines.forEach((line) -> LogWriter.add(source, " call=" + callId, line.isWarning, line.text));
        LogWriter.countDropped(source, dropped);
    }
}
