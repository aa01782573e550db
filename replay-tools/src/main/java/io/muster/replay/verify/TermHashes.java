package io.muster.replay.verify;

import io.muster.master.engine.log.Digest;
import io.muster.master.recording.ReplicaFiles;
import io.muster.replay.log.LogEntry;
import io.muster.replay.log.LogReader;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Hashes all entries of each leadership term between two positions: their kinds, positions and times, and every byte
 * that a node sent. Frame headers are left out, since they may differ between replicas.
 */
public final class TermHashes
{
    private final SortedMap<Long, Long> byTerm = new TreeMap<>();
    private final String corruption;
    private final String tornWrite;

    private TermHashes(final LogReader reader, final long to)
    {
        Digest digest = new Digest();
        long termId = -1;
        while (reader.next())
        {
            final LogEntry entry = reader.entry();
            if (entry.position() > to)
            {
                // Reading on verifies the checksums of the remaining frames.
                continue;
            }
            if (entry.termId() != termId)
            {
                digest = new Digest();
                termId = entry.termId();
            }
            add(digest, entry);
            byTerm.put(termId, digest.value());
        }
        corruption = reader.corruption();
        tornWrite = reader.tornWrite();
    }

    /** Reads a log to its end, and hashes it up to a position. Corruption ends it, see {@link #corruption}. */
    public static TermHashes of(final ReplicaFiles files, final long from, final long to)
    {
        final LogReader reader = new LogReader(files).salvage();
        reader.seek(from);
        return new TermHashes(reader, to);
    }

    private static void add(final Digest digest, final LogEntry entry)
    {
        digest.add(entry.kind().ordinal());
        digest.add(entry.position());
        digest.add(entry.timestampMs());
        digest.add(entry.sessionId());
        digest.add(entry.buffer(), entry.offset(), entry.length());
    }

    SortedMap<Long, Long> byTerm()
    {
        return byTerm;
    }

    /** Describes the corruption that ended the log early, or null. */
    String corruption()
    {
        return corruption;
    }

    /** Describes the incomplete write at the end of a killed replica's log, or null. */
    String tornWrite()
    {
        return tornWrite;
    }
}
