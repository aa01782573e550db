package io.muster.world.store;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Rows of one owner, as a backend has loaded them. An operation only reads them. */
final class OwnerRows
{
    final Map<Long, Mark> marks = new HashMap<>();
    final Map<DocumentKey, DocumentRow> documents = new HashMap<>();
    /** Only balances that are not zero have a row. */
    final Map<String, Long> balances = new HashMap<>();
    /** In any order. */
    final List<LedgerEntry> ledger = new ArrayList<>();

    OwnerHead head = OwnerHead.NEW;

    /** Applies changes, for a backend that keeps all rows of an owner together. */
    void merge(final OwnerChanges changes)
    {
        head = changes.head();
        if (head.isErased())
        {
            marks.clear();
            documents.clear();
            balances.clear();
            ledger.clear();
        }
        if (changes.mark() != null)
        {
            marks.values().removeIf((mark) -> mark.timeMs() < changes.mark().timeMs() - Mark.KEPT_MS);
            marks.put(changes.mark().writer(), changes.mark());
        }
        changes.documents().forEach((key, row) -> documents.compute(key, (same, old) -> row));
        changes.balances().forEach((asset, amount) -> balances.put(asset, amount));
        balances.values().removeIf((amount) -> amount == 0);
        ledger.addAll(changes.entries());
    }
}
