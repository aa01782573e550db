package io.muster.master.engine.directory;

import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;

/** Copies a table as a snapshot would. */
final class SlabCopy
{
    private SlabCopy()
    {
    }

    /** Copies all records into an empty table and builds its indexes. */
    static void restore(final Table source, final Table target)
    {
        final Slab slab = source.slab();
        final int blockBytes = slab.linkOffset(0);
        for (int slot = slab.next(0); slot != Slab.NONE; slot = slab.next(slot + 1))
        {
            target.slab().restore(
                slot, slab.buffer(slot), slab.offset(slot), blockBytes, slab.recordBytes() - blockBytes);
        }
        target.rebuild();
    }
}
