package io.muster.world.store;

import io.muster.codecs.RefusalCode;

import java.util.List;
import java.util.Map;

/** The rules that all changes of a list share. */
abstract class ListWrite extends Operation<ListOutcome>
{
    final String name;

    ListWrite(final ListKey list)
    {
        super(list.owner(), Kind.LIST_WRITE);
        name = list.name();
    }

    /** Sets the result for an owner that exists. @return the rows to store, or null if nothing changes. */
    abstract ListChanges apply(ListRows list);

    @Override
    final OwnerChanges apply(final OwnerRows rows)
    {
        if (rows.head.isErased() || owner < 1)
        {
            result = ListOutcome.refused(owner < 1 ? RefusalCode.WRITE_MALFORMED : RefusalCode.OWNER_DELETED);
            return null;
        }
        final ListChanges changes = apply(rows.lists.getOrDefault(name, new ListRows()));
        return changes == null ? null : new OwnerChanges(rows.head, null, Map.of(), Map.of(), List.of(), changes);
    }

    @Override
    final void fail(final RefusalCode code)
    {
        future.complete(ListOutcome.refused(code));
    }
}
