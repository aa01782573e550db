package io.muster.game.output;

import org.agrona.concurrent.status.AtomicCounter;

/**
 * The memory that the buffers of all workers of a node may use. Workers and the game agent read it; each
 * {@link BufferPool} reports what it allocates and frees.
 * <p>
 * From half of the limit the node starts no new instances. From three quarters memory is short: players may have fewer
 * unacknowledged outputs, and pools free their buffers at once. At the limit, outputs get no larger buffers.
 */
public final class BufferBudget
{
    private final AtomicCounter usedBytes;
    private final long bytesMax;

    /** @param usedBytes memory of all buffers of the node, in use or not. */
    public BufferBudget(final AtomicCounter usedBytes, final long bytesMax)
    {
        this.usedBytes = usedBytes;
        this.bytesMax = bytesMax;
    }

    /** True from three quarters of the limit. */
    public boolean isShort()
    {
        return usedBytes.get() >= bytesMax - bytesMax / 4;
    }

    /** True below half of the limit: the node may start instances. */
    public boolean hasRoomForInstances()
    {
        return usedBytes.get() < bytesMax / 2;
    }

    /** True below a quarter of the limit: a node that had no room for instances may announce that it has again. */
    public boolean isAmple()
    {
        return usedBytes.get() < bytesMax / 4;
    }

    boolean isExhausted()
    {
        return usedBytes.get() >= bytesMax;
    }

    void add(final int bytes)
    {
        usedBytes.getAndAdd(bytes);
    }
}
