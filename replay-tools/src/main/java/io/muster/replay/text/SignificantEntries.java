package io.muster.replay.text;

import io.muster.replay.log.LogEntry;
import io.muster.replay.log.LogEntryKind;

import java.util.function.Predicate;

/** Selects entries that are neither ticks nor heartbeats. */
public final class SignificantEntries implements Predicate<LogEntry>
{
    private final BatchedMessages batch = new BatchedMessages();

    @Override
    public boolean test(final LogEntry entry)
    {
        return entry.kind() == LogEntryKind.BATCH ?
            batch.wrapEntry(entry.buffer(), entry.offset(), entry.length()) && batch.count() > 0 :
            entry.kind() != LogEntryKind.TICK;
    }
}
