package io.muster.world.store;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Rows of one list, as a backend has loaded them. */
final class ListRows
{
    final NavigableMap<Long, ListEntry> entries = new TreeMap<>();

    ListHead head = ListHead.NEW;

    void add(final ListEntry entry)
    {
        entries.put(entry.number(), entry);
    }

    /** Returns the entries of a range that have not expired. */
    List<ListEntry> select(final ListRange range, final long nowMs)
    {
        final Map<Long, ListEntry> beside = range.isAscending() ?
            entries.tailMap(range.number(), false) : entries.headMap(range.number(), false).descendingMap();
        return beside.values().stream().filter((entry) -> entry.expiresMs() > nowMs).limit(range.entriesMax()).toList();
    }

    /** Applies changes, for a backend that keeps rows of a list together. */
    void merge(final ListChanges changes)
    {
        head = changes.head();
        changes.entries().forEach(this::add);
        entries.headMap(head.first()).clear();
    }
}
