package io.muster.world.store;

import io.muster.codecs.RefusalCode;

import java.util.List;

/** Reads a page of a list. */
final class PageOperation extends Operation<ListPage>
{
    private final ListQuery query;

    /** @param ids selects the entries in place of the range. */
    PageOperation(final ListKey list, final ListRange range, final Long... ids)
    {
        super(list.owner(), Kind.LIST_READ);
        query = new ListQuery(list.name(), List.of(ids), range);
    }

    @Override
    OwnerQuery query()
    {
        return OwnerQuery.of(query);
    }

    @Override
    OwnerChanges apply(final OwnerRows rows)
    {
        final ListRows list = rows.lists.getOrDefault(query.name(), new ListRows());
        final List<ListEntry> entries = query.ids().isEmpty() ? list.select(query.range(), nowMs) :
            list.entries.values().stream().filter((it) -> query.ids().contains(it.id())).toList();
        result = rows.head.isErased() ? ListPage.refused(RefusalCode.OWNER_DELETED) :
            new ListPage(RefusalCode.NONE, entries, list.head.last(), list.head.seen());
        return null;
    }

    /** All readers of a channel notice a gap at the same time, and then share a few reads. */
    @Override
    boolean repeats(final Operation<?> earlier, final boolean isLastAndWaiting)
    {
        return isLastAndWaiting && earlier instanceof PageOperation other && other.query.equals(query);
    }

    @Override
    void fail(final RefusalCode code)
    {
        future.complete(ListPage.refused(RefusalCode.STORE_AWAY));
    }
}
