package io.muster.world.store;

import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Reads a page of an owner's ledger. */
final class LedgerOperation extends Operation<List<LedgerEntry>>
{
    private final long beforeEntry;
    private final int entriesMax;

    LedgerOperation(final long owner, final long beforeEntry, final int entriesMax)
    {
        super(owner, Kind.LEDGER);
        this.beforeEntry = beforeEntry;
        this.entriesMax = Math.max(0, entriesMax);
    }

    @Override
    OwnerQuery query()
    {
        return new OwnerQuery(List.of(), Set.of(), Set.of(), Set.of(), beforeEntry, entriesMax, null);
    }

    @Override
    OwnerChanges apply(final OwnerRows rows)
    {
        result = rows.ledger.stream().filter((entry) -> entry.entry() < beforeEntry && !rows.head.isErased())
            .sorted(Comparator.comparingLong(LedgerEntry::entry).reversed()).limit(entriesMax).toList();
        return null;
    }
}
