package io.muster.world.store;

/** Replaces all rows of an owner by a tombstone, so that a write that waits in a spool cannot create them again. */
final class EraseOperation extends Operation<Void>
{
    /** Set by a backend that has deleted only some of the rows, so that other owners need not wait. */
    boolean hasMoreRows;

    EraseOperation(final long owner)
    {
        super(owner, Kind.ERASE);
    }

    @Override
    OwnerQuery query()
    {
        return OwnerQuery.HEAD;
    }

    @Override
    OwnerChanges apply(final OwnerRows rows)
    {
        return rows.head.isErased() ? null : OwnerChanges.of(OwnerHead.ERASED, null);
    }
}
