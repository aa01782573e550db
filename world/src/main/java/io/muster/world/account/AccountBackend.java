package io.muster.world.account;

import java.util.List;

/** A database that keeps the rows of accounts. Methods block, and a failure is a {@code DatabaseException}. */
interface AccountBackend extends AutoCloseable
{
    /**
     * Connects, creates or migrates what accounts need, and checks that the database accepts writes.
     *
     * @return the random id of the database, or 0 if it has lost its id.
     * @throws io.muster.node.error.CodedException if the first contact shows that waiting does not help.
     */
    long open();

    /** Throws if the database is away or is another one. The node calls this method once a second. */
    default void check()
    {
    }

    /** Returns a number that tells a file from its copies; 0 for a server. */
    default long locationId()
    {
        return 0;
    }

    /** Overwrites what the database still has of deleted rows. @return false if that must be repeated. */
    default boolean scrub()
    {
        return true;
    }

    /** Runs transactions and commits them. Only a file gets several at once; a refusal then ends only its own. */
    void run(List<AccountTransaction<?>> group, boolean isWrite);

    @Override
    void close();
}
