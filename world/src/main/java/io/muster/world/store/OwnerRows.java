package io.muster.world.store;

import java.util.ArrayList;
import java.util.Comparator;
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
    final Map<String, ListRows> lists = new HashMap<>();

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
            lists.clear();
        }
        if (changes.mark() != null)
        {
            marks.values().removeIf((mark) -> mark.timeMs() < changes.mark().timeMs() - Mark.KEPT_MS);
            marks.remove(changes.mark().writer());
            marks.values().stream().filter(Mark::isOfPlayer).sorted(Comparator.comparingLong(Mark::timeMs).reversed())
                .skip(Mark.PLAYERS_MAX - (changes.mark().isOfPlayer() ? 1 : 0)).toList()
                .forEach((old) -> marks.remove(old.writer()));
            marks.put(changes.mark().writer(), changes.mark());
        }
        changes.documents().forEach((key, row) -> documents.compute(key, (same, old) -> row));
        changes.balances().forEach((asset, amount) -> balances.compute(asset, (same, old) ->
            amount == 0 ? null : amount));
        ledger.addAll(changes.entries());
        if (changes.list() != null)
        {
            lists.computeIfAbsent(changes.list().name(), (name) -> new ListRows()).merge(changes.list());
        }
    }
}
