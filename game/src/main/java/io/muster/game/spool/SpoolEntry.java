package io.muster.game.spool;

/** The index entry of a write in the spool. The message itself is only on the disk. */
public final class SpoolEntry
{
    static final long REMOVED = -1;

    final long id;
    final int length;
    /** The position of the latest copy of the record, or {@link #REMOVED}. */
    long position;

    private final boolean isDeferred;
    private final long owner;
    private final long storeId;
    private final long timeMs;

    SpoolEntry(
        final long id,
        final int length,
        final boolean isDeferred,
        final long owner,
        final long storeId,
        final long timeMs)
    {
        this.id = id;
        this.length = length;
        this.isDeferred = isDeferred;
        this.owner = owner;
        this.storeId = storeId;
        this.timeMs = timeMs;
    }

    /** Returns the bytes of the record. */
    public int length()
    {
        return length;
    }

    /** True for a write that is sent only if it is still in the spool after a restart. */
    public boolean isDeferred()
    {
        return isDeferred;
    }

    public long owner()
    {
        return owner;
    }

    /** Returns the store for which the write was made. */
    public long storeId()
    {
        return storeId;
    }

    /** Returns the epoch time at which the write was appended. */
    public long timeMs()
    {
        return timeMs;
    }
}
