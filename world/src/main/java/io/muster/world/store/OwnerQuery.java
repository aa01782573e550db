package io.muster.world.store;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The rows of an owner that an operation needs beside the {@link OwnerHead}.
 *
 * @param writers     those whose marks are needed.
 * @param documents   those whose version and length are needed.
 * @param collections those whose documents are needed with their contents; null for all.
 * @param assets      those whose balances are needed; null for all.
 * @param beforeEntry the ledger is needed below this entry, the newest first.
 * @param entriesMax  the number of those entries.
 * @param list        or null.
 * @param names       for some of the collections, the documents that are needed. Any others suffice which show that the
 *                    collection has more than {@link ReadOperation#UNNAMED_DOCUMENTS_MAX}.
 */
record OwnerQuery(
    List<Long> writers, Set<DocumentKey> documents, Set<Long> collections, Set<String> assets, long beforeEntry,
    int entriesMax, ListQuery list, Map<Long, Set<String>> names)
{
    static final OwnerQuery HEAD = of(null);

    /** Creates a query of whole collections. */
    OwnerQuery(
        final List<Long> writers, final Set<DocumentKey> documents, final Set<Long> collections,
        final Set<String> assets, final long beforeEntry, final int entriesMax, final ListQuery list)
    {
        this(writers, documents, collections, assets, beforeEntry, entriesMax, list, Map.of());
    }

    static OwnerQuery of(final ListQuery list)
    {
        return new OwnerQuery(List.of(), Set.of(), Set.of(), Set.of(), 0, 0, list);
    }
}
