package io.muster.world.store;

import io.muster.codecs.RefusalCode;

import java.util.List;

/** Raises the read mark of a list, at most to its last entry. */
final class SeenOperation extends ListWrite
{
    private final long number;

    SeenOperation(final ListKey list, final long number)
    {
        super(list);
        this.number = number;
    }

    @Override
    OwnerQuery query()
    {
        return OwnerQuery.of(new ListQuery(name, List.of(), ListRange.NONE));
    }

    @Override
    ListChanges apply(final ListRows list)
    {
        final ListHead head = list.head;
        final long seen = Math.min(number, head.last());
        result = new ListOutcome(RefusalCode.NONE, List.of(), seen > head.seen());
        return result.isChanged() ?
            new ListChanges(name, new ListHead(head.first(), head.last(), seen, head.expiresMs()), List.of()) : null;
    }
}
