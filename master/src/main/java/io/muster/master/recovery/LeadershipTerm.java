package io.muster.master.recovery;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.RecordingLog.Entry;

import java.util.ArrayList;
import java.util.List;

/**
 * A leadership term and its part of the log.
 *
 * @param begin     log position of its first entry.
 * @param end       log position after its last entry; {@link AeronArchive#NULL_POSITION} if it is the last term.
 * @param timestamp at which it began, in the log's time unit.
 */
record LeadershipTerm(long termId, long begin, long end, long timestamp)
{
    /** Returns the valid terms of a recording log, in order. */
    static List<LeadershipTerm> listedIn(final RecordingLog log)
    {
        final List<LeadershipTerm> terms = new ArrayList<>();
        for (final Entry entry : log.entries())
        {
            if (entry.isValid && entry.type == RecordingLog.ENTRY_TYPE_TERM)
            {
                terms.add(new LeadershipTerm(
                    entry.leadershipTermId, entry.termBaseLogPosition, entry.logPosition, entry.timestamp));
            }
        }
        return terms;
    }

    LeadershipTerm endingAt(final long position)
    {
        return new LeadershipTerm(termId, begin, position, timestamp);
    }

    /** True if both have the same id and positions. Replicas note different timestamps for the same term. */
    boolean isSameAs(final LeadershipTerm other)
    {
        return termId == other.termId && begin == other.begin && end == other.end;
    }

    @Override
    public String toString()
    {
        return "term " + termId + " at " + begin;
    }
}
