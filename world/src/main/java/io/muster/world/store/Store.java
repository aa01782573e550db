package io.muster.world.store;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Documents, balances and ordered lists by owner. Operations of one owner run in the order of their calls, and those of
 * different owners in parallel. No method blocks. Futures complete on a thread of the store, so their callbacks must
 * not block.
 */
public interface Store extends AutoCloseable
{
    /**
     * Applies all changes of a write or none, once. The store keeps the last number of each writer and owner with its
     * result, also if that was a refusal, so a repeated write has the same outcome. The future never fails.
     *
     * @return UNKNOWN with STORE_AWAY if the database did not reply or the queues are full; the writer then repeats
     *     this write before it sends its next one. REFUSED with STORE_REJECTED, WRITE_DIVERGED or STORE_OLDER
     *     leaves the number unused, and needs an operator; every other result is final.
     */
    CompletableFuture<WriteOutcome> write(Write write);

    /** Applies all changes of a commit or none. The future never fails. */
    CompletableFuture<CommitOutcome> commit(Commit commit);

    /**
     * Returns owners that have a document of {@link DueNames} from before a time: of each shard that replies, those
     * with the earliest documents. The future never fails.
     */
    CompletableFuture<List<Long>> dueOwners(long beforeMs, int ownersMax);

    /** Reads balances and documents. The future never fails. */
    CompletableFuture<OwnerState> read(Read read);

    /** Makes a {@link Read} of whole collections and all balances. */
    default CompletableFuture<OwnerState> read(final long owner, final long fence, final Set<Long> collections)
    {
        return read(owner, fence, collections, null);
    }

    /** Makes a {@link Read} of whole collections. */
    default CompletableFuture<OwnerState> read(
        final long owner, final long fence, final Set<Long> collections, final Set<String> assets)
    {
        return read(new Read(owner, fence, collections, assets, Set.of(), Map.of()));
    }

    /**
     * Reads entries of an owner's ledger, the newest first. The future fails if the database is away.
     *
     * @param beforeEntry the lowest entry number of the previous page, or {@link Long#MAX_VALUE}.
     */
    CompletableFuture<List<LedgerEntry>> ledger(long owner, long beforeEntry, int entriesMax);

    /**
     * Appends entries to a list, all or none. The database gives each its number, so all nodes agree on the order. An
     * entry whose id the list has is not appended again, and the outcome has the stored entry. The future never fails.
     */
    CompletableFuture<ListOutcome> append(ListKey list, Retention retention, List<NewEntry> entries);

    /** Reads a page of a list. A list that was never written is empty. The future never fails. */
    CompletableFuture<ListPage> page(ListKey list, ListRange range);

    /** Reads a page with only the entry that has an id, if the list has it. The future never fails. */
    CompletableFuture<ListPage> find(ListKey list, long id);

    /**
     * Replaces the contents of an entry, which keeps its number, id and time. The future never fails.
     *
     * @return DOCUMENT_UNKNOWN if the list does not have the entry.
     */
    CompletableFuture<ListOutcome> replace(ListKey list, long number, byte[] contents);

    /** Raises the read mark of a list, at most to its last entry. The mark never falls. The future never fails. */
    CompletableFuture<ListOutcome> markSeen(ListKey list, long number);

    /**
     * Deletes all data of an owner, and refuses its later reads and writes with OWNER_DELETED. It may be repeated. The
     * future fails if the database is away.
     */
    CompletableFuture<Void> erase(long owner);

    @Override
    void close();
}
