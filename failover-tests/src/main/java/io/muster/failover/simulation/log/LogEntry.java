package io.muster.failover.simulation.log;

import org.agrona.DirectBuffer;

/** An entry of the log, with a reference to the one before it. A log is identified by its last entry. */
public final class LogEntry
{
    /** Kinds of entries. */
    public enum LogEntryKind
    {
        /** The start of the log. */
        BEGIN,
        /** The first entry of a leader. */
        TERM,
        /** A command batch. */
        BATCH,
        /** A tick of the clock. */
        TICK,
        /** A request for a snapshot of every replica. */
        SNAPSHOT
    }

    private static final int HEADER_BYTES = 64;
    private static final int ALIGNMENT = 32;

    private final LogEntry previous;
    private final long index;
    private final long position;
    private final long term;
    private final long timestampMs;
    private final LogEntryKind kind;
    private final DirectBuffer payload;
    private final long[] digests = new long[SimulatedCluster.MEMBERS];
    private int appliedMembers;
    private int suspects;
    private boolean isCorruptionClaimed;

    private LogEntry(
        final LogEntry previous, final long term, final long timestampMs, final LogEntryKind kind,
            final DirectBuffer payload)
    {
        this.previous = previous;
        this.term = term;
        this.timestampMs = timestampMs;
        this.kind = kind;
        this.payload = payload;
        index = previous == null ? 0 : previous.index + 1;
        final int bytes = HEADER_BYTES + (payload == null ? 0 : payload.capacity());
        position = previous == null ? 0 : previous.position + (bytes + ALIGNMENT - 1 & -ALIGNMENT);
    }

    static LogEntry begin()
    {
        return new LogEntry(null, 0, 0, LogEntryKind.BEGIN, null);
    }

    LogEntry next(final long newTerm, final long newTimestampMs, final LogEntryKind newKind,
        final DirectBuffer newPayload)
    {
        return new LogEntry(this, newTerm, newTimestampMs, newKind, newPayload);
    }

    /** Returns the entry with an index in the log that ends here, or null if the log is shorter. */
    public LogEntry at(final long targetIndex)
    {
        LogEntry entry = this;
        while (entry != null && entry.index > targetIndex)
        {
            entry = entry.previous;
        }
        return entry != null && entry.index == targetIndex ? entry : null;
    }

    /** True if another entry is in the log that ends here. */
    public boolean isDescendantOf(final LogEntry other)
    {
        return at(other.index) == other;
    }

    /** Returns the last entry that both logs have. */
    LogEntry commonAncestor(final LogEntry other)
    {
        LogEntry one = at(Math.min(index, other.index));
        LogEntry two = other.at(one.index);
        while (one != two)
        {
            one = one.previous;
            two = two.previous;
        }
        return one;
    }

    boolean isOlderThan(final LogEntry other)
    {
        return term < other.term || term == other.term && index < other.index;
    }

    /** Allows one member to apply a corrupted copy of this entry; a second one might be wrong in the same way. */
    boolean claimCorruption()
    {
        final boolean isFirst = !isCorruptionClaimed;
        isCorruptionClaimed = true;
        return isFirst;
    }

    /** Records the result of a member. */
    void appliedBy(final int memberId, final long digest, final boolean isSuspect)
    {
        digests[memberId] = digest;
        appliedMembers |= 1 << memberId;
        suspects = isSuspect ? suspects | 1 << memberId : suspects & ~(1 << memberId);
    }

    /** True if another member has the same result as this one. */
    public boolean isConfirmed(final int memberId)
    {
        return isConfirmed(memberId, digests[memberId]);
    }

    /** True if a member other than this one has a result. */
    boolean isConfirmed(final int memberId, final long digest)
    {
        for (int other = 0; other < digests.length; other++)
        {
            if (other != memberId && (appliedMembers & 1 << other) != 0 && digests[other] == digest)
            {
                return true;
            }
        }
        return false;
    }

    /** Returns another member with a different result, if neither state is suspect; or -1. */
    public int conflictingMember(final int memberId)
    {
        for (int other = 0; other < digests.length; other++)
        {
            final boolean isTrusted = (appliedMembers & 1 << other) != 0 && !isSuspect(other) && !isSuspect(memberId);
            if (other != memberId && isTrusted && digests[other] != digests[memberId])
            {
                return other;
            }
        }
        return SimulatedCluster.NO_MEMBER;
    }

    /** True if the result of a member is suspect: its state was corrupted, or it applied entries that were lost. */
    boolean isSuspect(final int memberId)
    {
        return (suspects & 1 << memberId) != 0;
    }

    /** Digest of a member after this entry. */
    public long digest(final int memberId)
    {
        return digests[memberId];
    }

    public LogEntry previous()
    {
        return previous;
    }

    public long index()
    {
        return index;
    }

    public long position()
    {
        return position;
    }

    long term()
    {
        return term;
    }

    public long timestampMs()
    {
        return timestampMs;
    }

    public LogEntryKind kind()
    {
        return kind;
    }

    /** Content of a batch, or null. */
    public DirectBuffer payload()
    {
        return payload;
    }

    @Override
    public String toString()
    {
        return kind + " at " + position + " of term " + term;
    }
}
