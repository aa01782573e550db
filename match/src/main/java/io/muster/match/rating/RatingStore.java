package io.muster.match.rating;

import java.util.Map;

/** Keeps ratings across restarts. The master still has the latest results, so the last saves may be lost. */
public interface RatingStore
{
    /** A store that keeps nothing. Ratings then begin with the oldest result that the master has. */
    RatingStore NONE = (resultSeq, changed) ->
    {
    };

    /**
     * Reads all ratings at the start.
     *
     * @return the number of the last result in them.
     */
    default long load(final Map<Long, Rating> ratings)
    {
        return 0;
    }

    /** Stores the ratings that one result has changed, all or none. Must not block. */
    void save(long resultSeq, Map<Long, Rating> changed);
}
