package io.muster.benchmarks.directory.engine;

/** The size and two checksums of a query's result: one depends on the order of the users, the other does not. */
public final class QueryResult
{
    private static final long FACTOR = 0x9E37_79B9_7F4A_7C15L;

    private int count;
    private long sum;
    private long inOrder;

    /** Resets to an empty result. */
    public void reset()
    {
        count = 0;
        sum = 0;
        inOrder = 0;
    }

    /** Adds a user. */
    public void add(final long id)
    {
        count++;
        sum += id * FACTOR;
        inOrder = inOrder * 31 + id;
    }

    /** Returns the number of users. */
    public int count()
    {
        return count;
    }

    /** Returns the checksum that does not depend on the order. */
    public long sum()
    {
        return sum;
    }

    /** Returns the checksum that depends on the order. */
    public long inOrder()
    {
        return inOrder;
    }
}
