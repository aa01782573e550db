package io.muster.benchmarks.directory.engine;

/**
 * A query for users with a node, a state and a range of ratings. Returns the first {@link #LIMIT} by rating, then id.
 *
 * @param node  the required node.
 * @param state the required state.
 * @param low   the minimum rating.
 * @param high  the maximum rating.
 */
public record ConjunctionQuery(int node, byte state, int low, int high)
{
    /** Maximum number of users in the result. */
    public static final int LIMIT = 20;
}
