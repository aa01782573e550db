package io.muster.benchmarks.directory.engine;

/**
 * A directory of users in one of the compared engines.
 * <p>
 * Queries are synchronous. Changes may be asynchronous until {@link #flush} or the next query.
 */
public interface DirectoryEngine extends AutoCloseable
{
    /** Returned by a lookup if there is no such user. */
    long NOT_FOUND = -1;

    /** Maximum number of users in the result of {@link #findFromRating}. */
    int RANGE_LIMIT = 50;

    /** Returns a description of the indexes, on one line. */
    String indexes();

    /** Inserts a new user. */
    void insert(UserRow row);

    /** Changes the rating of an existing user. */
    void setRating(long id, int rating, long seenMs);

    /** Changes the instance of an existing user; 0 for none. */
    void setInstance(long id, long instance, long seenMs);

    /** Removes an existing user. */
    void remove(long id);

    /** Waits until all changes are applied. */
    void flush();

    /** Returns the {@link #summaryOf} of the user with an id, or {@link #NOT_FOUND}. */
    long lookUp(long id);

    /** Returns the {@link #summaryOf} of the user with a name, or {@link #NOT_FOUND}. */
    long lookUp(UserName name);

    /** Finds all members of a guild, in any order. */
    void findGuild(long guild, QueryResult result);

    /** Finds the first {@link #RANGE_LIMIT} users with at least this rating, by rating, then id. */
    void findFromRating(int rating, QueryResult result);

    /** Finds the users that match a conjunction, by rating, then id. */
    void find(ConjunctionQuery conjunction, QueryResult result);

    /** Returns the memory in use, as the process or the server reports it. */
    long bytesUsed();

    /**
     * Returns the memory that the engine itself counts, or 0. For few users it is more accurate than the heap's size.
     */
    default long bytesCounted()
    {
        return 0;
    }

    @Override
    void close();

    /** Combines two fields of a user, which proves that a lookup has read the record. */
    static long summaryOf(final int rating, final long instance)
    {
        return instance << 12 | rating;
    }
}
