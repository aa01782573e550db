package io.muster.session.limit;

import org.agrona.concurrent.status.AtomicCounter;

/**
 * The memory for data of connections that is not complete yet, or that its player has not read yet. It is counted by
 * the capacity of the buffers. Shared by the event loops.
 * <p>
 * One connection may use an eighth of what is free. When memory becomes scarce, this closes the connections with most
 * data first, and those of players that read always find some.
 */
public final class MemoryBudget
{
    /** Capacity that a connection may always use, so that scarcity never affects a player that is only a bit late. */
    static final int CONNECTION_BYTES_MIN = 4 * 1024;

    private static final int FREE_SHARE = 8;

    private final AtomicCounter usedBytes;
    private final long bytesMax;
    private final int connectionBytesMax;

    /**
     * @param usedBytes          shows the memory in use.
     * @param bytesMax           limit for all connections.
     * @param connectionBytesMax limit of data for one player.
     */
    public MemoryBudget(final AtomicCounter usedBytes, final long bytesMax, final int connectionBytesMax)
    {
        this.usedBytes = usedBytes;
        this.bytesMax = bytesMax;
        this.connectionBytesMax = connectionBytesMax;
    }

    /** Counts the new capacity of a buffer instead of its old one; 0 if there is no buffer. */
    public void replace(final int oldBytes, final int newBytes)
    {
        if (oldBytes != newBytes)
        {
            usedBytes.getAndAdd(newBytes - oldBytes);
        }
    }

    /** Returns the capacity that data for one player may use now. */
    public long connectionLimit()
    {
        return Math.min(connectionBytesMax, share());
    }

    /** Returns the capacity that incomplete messages of one player may use now. */
    public long share()
    {
        return Math.max(CONNECTION_BYTES_MIN, (bytesMax - usedBytes.get()) / FREE_SHARE);
    }
}
