package io.muster.world.store;

import java.util.List;
import java.util.Map;

/**
 * The rows that a backend must store for an operation.
 *
 * @param head      if it is erased, all other rows of the owner are deleted.
 * @param mark      or null.
 * @param documents a null value deletes the document.
 * @param balances  an amount of 0 deletes the balance.
 * @param entries   are appended to the ledger.
 * @param list      or null.
 */
record OwnerChanges(
    OwnerHead head, Mark mark, Map<DocumentKey, DocumentRow> documents, Map<String, Long> balances,
    List<LedgerEntry> entries, ListChanges list)
{
    static OwnerChanges of(final OwnerHead head, final Mark mark)
    {
        return new OwnerChanges(head, mark, Map.of(), Map.of(), List.of(), null);
    }
}
