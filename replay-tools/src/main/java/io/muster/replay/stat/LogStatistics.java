package io.muster.replay.stat;

import io.muster.replay.log.LogEntry;
import io.muster.replay.log.LogEntryKind;
import io.muster.replay.log.LogReader;
import io.muster.replay.text.BatchedMessages;
import io.muster.replay.text.MessageNames;
import io.muster.replay.text.ProbeEntries;
import org.agrona.collections.Int2ObjectHashMap;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts the entries and commands of a log, by kind, message and term. */
public final class LogStatistics
{
    /** Ticks come every 100 ms, so a longer gap than this means that there was no leader. */
    private static final long SILENCE_MS = 500;
    private static final int SILENCES_MAX = 1_000;

    /** One leadership term. */
    public static final class TermStatistics
    {
        private final long termId;
        private final int leaderId;
        private final long position;
        private final long timeMs;
        private long entries;
        private long commands;

        private TermStatistics(final LogEntry entry)
        {
            termId = entry.termId();
            leaderId = entry.leaderId();
            position = entry.position();
            timeMs = entry.timestampMs();
        }

        public long termId()
        {
            return termId;
        }

        /** Id of the leading member, or -1 if the entry that names it was purged. */
        public int leaderId()
        {
            return leaderId;
        }

        /** Position after the first entry. */
        public long position()
        {
            return position;
        }

        /** Time of the first entry. */
        public long timeMs()
        {
            return timeMs;
        }

        public long entries()
        {
            return entries;
        }

        public long commands()
        {
            return commands;
        }
    }

    /** A period in which nothing was recorded, and the position after the entry that ended it. */
    public record RecordingGap(long position, long timeMs, long lengthMs)
    {
    }

    private final BatchedMessages batch = new BatchedMessages();
    private final Map<LogEntryKind, Long> kinds = new EnumMap<>(LogEntryKind.class);
    private final Int2ObjectHashMap<long[]> templates = new Int2ObjectHashMap<>();
    private final List<TermStatistics> terms = new ArrayList<>();
    private final List<RecordingGap> gaps = new ArrayList<>();
    private final CommandRates rates = new CommandRates();
    private long entries;
    private long commands;
    private long heartbeats;
    private long malformed;
    private long firstMs = -1;
    private long lastMs;
    private long clockStepsBack;

    /** Reads a log to its end. */
    public void read(final LogReader reader)
    {
        while (reader.next())
        {
            add(reader.entry());
        }
    }

    private void add(final LogEntry entry)
    {
        entries++;
        kinds.merge(entry.kind(), 1L, Long::sum);
        addTime(entry);
        if (terms.isEmpty() || terms.get(terms.size() - 1).termId != entry.termId())
        {
            // The entry that begins a term may be purged; then the leader is unknown.
            terms.add(new TermStatistics(entry));
        }
        final int count = entry.kind() == LogEntryKind.BATCH ? addBatch(entry) : 0;
        commands += count;
        rates.add(entry.timestampMs(), entry.position(), count);
        final TermStatistics term = terms.get(terms.size() - 1);
        term.entries++;
        term.commands += count;
    }

    private void addTime(final LogEntry entry)
    {
        final long timeMs = entry.timestampMs();
        if (firstMs < 0)
        {
            firstMs = timeMs;
        }
        else if (timeMs - lastMs > SILENCE_MS && gaps.size() < SILENCES_MAX)
        {
            gaps.add(new RecordingGap(entry.position(), lastMs, timeMs - lastMs));
        }
        clockStepsBack += timeMs < lastMs ? 1 : 0;
        lastMs = timeMs;
    }

    private int addBatch(final LogEntry entry)
    {
        if (!batch.wrapEntry(entry.buffer(), entry.offset(), entry.length()))
        {
            malformed += ProbeEntries.idOf(entry.buffer(), entry.offset(), entry.length()) == 0 ? 1 : 0;
            return 0;
        }
        if (batch.count() == 0)
        {
            heartbeats++;
        }
        int found = 0;
        while (batch.next())
        {
            found++;
            templates.computeIfAbsent(batch.templateId(), (id) -> new long[1])[0]++;
        }
        return found;
    }

    /** Number of commands by message name. */
    public Map<String, Long> commandsByName()
    {
        final Map<String, Long> named = new TreeMap<>();
        templates.forEach((id, count) ->
            named.put(MessageNames.of(id) == null ? "template " + id : MessageNames.of(id), count[0]));
        return named;
    }

    public long count(final LogEntryKind kind)
    {
        return kinds.getOrDefault(kind, 0L);
    }

    public List<TermStatistics> terms()
    {
        return terms;
    }

    public List<RecordingGap> gaps()
    {
        return gaps;
    }

    public CommandRates rates()
    {
        return rates;
    }

    public long entries()
    {
        return entries;
    }

    public long commands()
    {
        return commands;
    }

    public long heartbeats()
    {
        return heartbeats;
    }

    public long malformed()
    {
        return malformed;
    }

    public long firstMs()
    {
        return firstMs;
    }

    public long lastMs()
    {
        return lastMs;
    }

    /** Number of entries whose time is before that of the entry before. */
    public long clockStepsBack()
    {
        return clockStepsBack;
    }
}
