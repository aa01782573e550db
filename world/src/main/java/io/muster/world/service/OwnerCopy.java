package io.muster.world.service;

import io.muster.codecs.ChangeKind;
import io.muster.codecs.RefusalCode;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.OwnerState;

import java.util.List;
import java.util.Set;

/**
 * An owner as a read has found it.
 *
 * @param collections those that were read, with the {@link Books}.
 */
record OwnerCopy(OwnerState state, Set<Long> collections)
{
    /** True if the copy has all balances, and all documents of its collections. */
    boolean isWhole()
    {
        return state.code() == RefusalCode.NONE && state.hasAllBalances() && state.partial().isEmpty();
    }

    /** Returns the reads of a commit that relies on all of a whole copy. */
    Commit.Reads reads()
    {
        return new Commit.Reads(state.documents(), collections, state.balances(), true);
    }

    /** Returns the copy after a commit. @param version of the documents that the commit has stored. */
    OwnerCopy after(final List<Change> changes, final long version)
    {
        return new OwnerCopy(state.after(changes.stream()
            .filter((it) -> it.kind() == ChangeKind.ADD || collections.contains(it.collection())).toList(), version),
            collections);
    }
}
