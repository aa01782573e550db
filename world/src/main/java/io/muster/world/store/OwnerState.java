package io.muster.world.store;

import io.muster.codecs.ChangeKind;
import io.muster.codecs.RefusalCode;
import io.muster.game.limit.AccountLimits;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The result of a read.
 *
 * @param code           NONE, or the reason why nothing was read.
 * @param balances       those that are not zero, by asset.
 * @param documents      in {@link Document#ORDER}.
 * @param entry          the last entry of the ledger.
 * @param hasAllBalances false if the state has only the balances that the read has named.
 * @param freeBalances   the number of further assets that the owner can take.
 * @param partial        the collections of which the state has only the documents that the read has named.
 */
public record OwnerState(
    RefusalCode code,
    Map<String, Long> balances,
    List<Document> documents,
    long entry,
    boolean hasAllBalances,
    int freeBalances,
    Set<Long> partial)
{
    public static OwnerState refused(final RefusalCode code)
    {
        return new OwnerState(code, Map.of(), List.of(), 0, true, Integer.MAX_VALUE, Set.of());
    }

    public List<Document> documentsOf(final long collection)
    {
        final List<Document> found = new ArrayList<>(documents);
        found.removeIf((it) -> it.collection() != collection);
        return found;
    }

    /** Returns this state after changes that the store accepts. @param version of the documents that they store. */
    public OwnerState after(final List<Change> changes, final long version)
    {
        final Map<String, Long> amounts = new TreeMap<>(balances);
        final List<Document> stored = new ArrayList<>(documents);
        for (final Change change : changes)
        {
            if (change.kind() == ChangeKind.ADD)
            {
                amounts.merge(change.name(), change.delta(), Long::sum);
                amounts.remove(change.name(), 0L);
                continue;
            }
            final Document document = new Document(change.collection(), change.name(), version, change.contents());
            final int index = Collections.binarySearch(stored, document, Document.ORDER);
            if (index >= 0)
            {
                stored.remove(index);
            }
            if (change.kind() == ChangeKind.PUT)
            {
                stored.add(index < 0 ? -index - 1 : index, document);
            }
        }
        return new OwnerState(code, amounts, stored, entry, hasAllBalances, freeBalances, partial);
    }

    /** True if no limit is known to keep the owner from receiving some amounts, which the read has named. */
    public boolean canTake(final Map<String, Long> amounts)
    {
        return AccountLimits.canTake(balances, freeBalances, amounts);
    }
}
