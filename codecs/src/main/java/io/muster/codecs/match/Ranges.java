package io.muster.codecs.match;

/**
 * Ranges of points, each with the match node that owns it. A range ends where the next begins, so there is no gap and
 * no overlap.
 */
public final class Ranges
{
    public static final int COUNT_MAX = 32;

    private final long[] lows = new long[COUNT_MAX];
    private final int[] nodeIds = new int[COUNT_MAX];
    private int count;

    public int count()
    {
        return count;
    }

    public long low(final int range)
    {
        return lows[range];
    }

    public int nodeId(final int range)
    {
        return nodeIds[range];
    }

    /** Returns the range that contains a point. */
    public int rangeOf(final long point)
    {
        int range = count - 1;
        while (range > 0 && lows[range] > point)
        {
            range--;
        }
        return range;
    }

    /** True if a node owns a range. */
    public boolean has(final int nodeId)
    {
        for (int i = 0; i < count; i++)
        {
            if (nodeIds[i] == nodeId)
            {
                return true;
            }
        }
        return false;
    }

    void clear()
    {
        count = 0;
    }

    /** Appends a range, or extends the last one if it has the same owner. */
    void add(final long low, final int nodeId)
    {
        if (count == 0 || nodeIds[count - 1] != nodeId)
        {
            lows[count] = low;
            nodeIds[count++] = nodeId;
        }
    }

    /** Copies ranges, which may be these, and gives those of one node to another. */
    void copy(final Ranges source, final int nodeId, final int byNodeId)
    {
        final int sourceCount = source.count;
        clear();
        for (int i = 0; i < sourceCount; i++)
        {
            add(source.lows[i], source.nodeIds[i] == nodeId ? byNodeId : source.nodeIds[i]);
        }
    }
}
