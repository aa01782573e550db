package io.muster.replay.log;

import io.muster.master.recording.ReplicaFiles;

/** Compares two logs entry by entry, up to the first difference. A corrupt log ends where it is corrupt. */
public final class LogComparison
{
    private final LogReader one;
    private final LogReader other;
    private final boolean hasCommon;
    private long commonEnd;
    private boolean isDifferent;

    /** Starts at the first position that both logs have. */
    public LogComparison(final ReplicaFiles files, final ReplicaFiles otherFiles)
    {
        one = new LogReader(files).salvage();
        other = new LogReader(otherFiles).salvage();
        commonEnd = Math.max(files.log().startPosition(), otherFiles.log().startPosition());
        hasCommon = commonEnd <= Math.min(files.log().stopPosition(), otherFiles.log().stopPosition());
        if (hasCommon)
        {
            one.seek(commonEnd);
            other.seek(commonEnd);
        }
    }

    /** Moves to the first entry that differs, or to the end of the shorter log. */
    public LogComparison findFirstDifference()
    {
        while (hasCommon && !isDifferent && one.next() && other.next())
        {
            isDifferent = !isEqual(one.entry(), other.entry());
            commonEnd = isDifferent ? commonEnd : one.entry().position();
        }
        return this;
    }

    /** Compares the contents of entries, since their frames may differ between replicas. */
    private static boolean isEqual(final LogEntry one, final LogEntry other)
    {
        if (one.kind() != other.kind() || one.position() != other.position() || one.termId() != other.termId() ||
            one.timestampMs() != other.timestampMs() || one.sessionId() != other.sessionId() ||
            one.length() != other.length())
        {
            return false;
        }
        for (int i = 0; i < one.length(); i++)
        {
            if (one.buffer().getByte(one.offset() + i) != other.buffer().getByte(other.offset() + i))
            {
                return false;
            }
        }
        return true;
    }

    /** True if an entry differs; false if one log only ends earlier. */
    public boolean isDifferent()
    {
        return isDifferent;
    }

    /** Position after the last entry that both logs have. */
    public long commonEnd()
    {
        return commonEnd;
    }

    /** The entry of the first log at the difference. */
    public LogEntry one()
    {
        return one.entry();
    }

    /** The entry of the other log. */
    public LogEntry other()
    {
        return other.entry();
    }
}
