package io.muster.world.store;

import java.util.List;

/**
 * A database that keeps the rows of owners. It knows none of the store's rules, which are in the subclasses of
 * {@link Operation}. Methods block, any thread may call them, and a failure is a {@code DatabaseException}.
 */
interface Backend extends AutoCloseable
{
    /**
     * Connects, creates or migrates what the store needs, and checks that the database accepts writes. The store calls
     * this method at the start and after each failure, until it succeeds.
     *
     * @return the random id of the store.
     * @throws io.muster.node.error.CodedException if waiting does not help.
     */
    long open();

    /** Throws like {@link #open} if the database is away or is another one. The store calls this once a second. */
    default void check()
    {
    }

    /** Returns the events in this database that wait for their sinks. */
    EventQueue events();

    /** As {@link Store#dueOwners}. An owner may occur several times. */
    List<Long> dueOwners(long beforeMs, int ownersMax);

    /** Returns the number of threads that should write at the same time. */
    int writers();

    /** Returns the number of threads that should read at the same time. */
    default int readers()
    {
        return Shard.READERS;
    }

    /**
     * True if owners are on several servers, which fail one by one. Operations then run alone, and the failure of an
     * operation says nothing about other owners.
     */
    default boolean isDistributed()
    {
        return false;
    }

    /** Deletes what has expired in one slot. The store visits all slots in turn. */
    void purge(int slot, long nowMs);

    /**
     * Runs operations of different owners. For each one, it loads at least the rows of {@link Operation#query}, calls
     * {@link Operation#apply}, and stores the changes of those rows, atomically and durably. If another node has
     * changed the owner in between, it starts again with new rows. The group need not be atomic.
     *
     * @param isWrite false if no operation changes anything.
     */
    void run(List<Operation<?>> group, boolean isWrite);

    @Override
    void close();
}
