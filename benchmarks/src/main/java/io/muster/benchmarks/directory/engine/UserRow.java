package io.muster.benchmarks.directory.engine;

/**
 * A user as it is inserted.
 *
 * @param id        at least 1.
 * @param name      unique, ASCII, at most 32 bytes.
 * @param node      the session node, at least 1.
 * @param state     from 1 to 4.
 * @param party     0 for none.
 * @param guild     0 for none.
 * @param instance  0 for none.
 * @param rating    from 0 to 3,000.
 * @param createdMs time at which the account was created.
 * @param seenMs    time of the user's last activity.
 */
public record UserRow(
    long id,
    String name,
    int node,
    byte state,
    long party,
    long guild,
    long instance,
    int rating,
    long createdMs,
    long seenMs)
{
    /** Returns a copy with another rating. */
    UserRow rated(final int newRating, final long atMs)
    {
        return new UserRow(id, name, node, state, party, guild, instance, newRating, createdMs, atMs);
    }

    /** Returns a copy in another instance. */
    UserRow seated(final long newInstance, final long atMs)
    {
        return new UserRow(id, name, node, state, party, guild, newInstance, rating, createdMs, atMs);
    }

    /** Users are equal if their ids are, which makes collections of them fast. */
    @Override
    public boolean equals(final Object other)
    {
        return other instanceof UserRow row && row.id == id;
    }

    @Override
    public int hashCode()
    {
        return Long.hashCode(id);
    }
}
