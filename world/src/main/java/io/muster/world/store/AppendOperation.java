package io.muster.world.store;

import io.muster.codecs.RefusalCode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Numbers the entries whose ids a list does not have yet, and drops the oldest entries beyond the list's limit. */
final class AppendOperation extends ListWrite
{
    private final Retention retention;
    private final List<NewEntry> entries;
    private final int bytesMax;
    private final int spareMax;

    AppendOperation(final ListKey list, final Retention retention, final List<NewEntry> entries)
    {
        this(list, retention, entries, ListEntry.BYTES_MAX, 0);
    }

    /** @param spareMax the entries beyond the limit that stay until they are dropped together. */
    AppendOperation(
        final ListKey list, final Retention retention, final List<NewEntry> entries, final int bytesMax,
        final int spareMax)
    {
        super(list);
        this.bytesMax = bytesMax;
        this.spareMax = spareMax;
        this.retention = retention;
        this.entries = List.copyOf(entries);
    }

    @Override
    OwnerQuery query()
    {
        return OwnerQuery.of(new ListQuery(name, entries.stream().map(NewEntry::id).toList(), ListRange.NONE));
    }

    @Override
    ListChanges apply(final ListRows list)
    {
        final boolean isTooLarge = entries.stream().anyMatch((it) -> it.contents().length > bytesMax);
        if (isTooLarge || entries.size() > Math.min(ListEntry.APPENDED_MAX, retention.entriesMax()))
        {
            result = ListOutcome.refused(isTooLarge ? RefusalCode.DOCUMENT_TOO_LARGE : RefusalCode.WRITE_MALFORMED);
            return null;
        }

        final ListHead head = list.head;
        final long expiresMs = Math.max(head.expiresMs(), retention.expiresMs(nowMs));
        final Map<Long, ListEntry> byId = new HashMap<>();
        list.entries.values().forEach((entry) -> byId.put(entry.id(), entry));
        final List<ListEntry> added = new ArrayList<>();
        for (final NewEntry entry : entries)
        {
            if (!byId.containsKey(entry.id()))
            {
                added.add(
                    new ListEntry(head.last() + added.size() + 1, entry.id(), nowMs, expiresMs, entry.contents()));
                byId.put(entry.id(), added.get(added.size() - 1));
            }
        }

        result = new ListOutcome(
            RefusalCode.NONE, entries.stream().map((entry) -> byId.get(entry.id())).toList(), !added.isEmpty());
        final long last = head.last() + added.size();
        final long kept = last - retention.entriesMax() + 1;
        final long first = kept - head.first() > spareMax ? kept : head.first();
        return added.isEmpty() ? null : new ListChanges(name, new ListHead(first, last, head.seen(), expiresMs), added);
    }

    @Override
    int bytes()
    {
        return entries.stream().mapToInt((entry) -> entry.contents().length).sum();
    }
}
