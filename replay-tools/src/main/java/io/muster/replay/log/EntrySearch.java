package io.muster.replay.log;

import io.muster.master.recording.ReplicaFiles;

import java.util.ArrayDeque;
import java.util.function.Predicate;

/** Finds the position that is a number of entries before another one. */
public final class EntrySearch
{
    private EntrySearch()
    {
    }

    /**
     * Returns the end of the entry from which {@code count} more entries of a kind lead to a position, or {@code first}
     * if there are fewer. Reads backwards in growing ranges, so that a position near the end is found quickly.
     *
     * @param first lowest position to return.
     */
    public static long before(
        final ReplicaFiles files, final long first, final long from, final long count, final Predicate<LogEntry> kind)
    {
        final LogReader reader = new LogReader(files).salvage();
        long stretch = files.log().termBytes();
        long begin = from;
        while (begin > first)
        {
            begin = Math.max(first, from - stretch);
            stretch *= 2;
            final ArrayDeque<Long> last = new ArrayDeque<>();
            reader.seek(begin);
            while (reader.next() && reader.entry().position() <= from)
            {
                if (kind.test(reader.entry()))
                {
                    last.add(reader.entry().position());
                }
                if (last.size() > count + 1)
                {
                    last.removeFirst();
                }
            }
            if (reader.corruption() != null)
            {
                return first;
            }
            if (last.size() > count)
            {
                return last.getFirst();
            }
        }
        return first;
    }
}
