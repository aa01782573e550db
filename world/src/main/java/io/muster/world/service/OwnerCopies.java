package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.Owners;
import io.muster.world.store.Commit;
import io.muster.world.store.CommitOutcome;

import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * The small accounts that this node has just served, so that their next call needs no read.
 * <p>
 * Any node may change an account at any time. So a commit from a copy relies on all of the copy, with its books, and a
 * refusal is confirmed first. A stale copy then costs a second run, and dropping a copy only saves that run.
 */
final class OwnerCopies
{
    /** Beyond this number the oldest copy is dropped. */
    private static final int COPIES_MAX = 1_024;
    private static final int BYTES_MAX = 8 * 1024;
    private static final int BALANCES_MAX = 32;

    private final SequencedMap<Long, OwnerCopy> copies = new LinkedHashMap<>();

    /** Removes the copy of an owner. @return null if there is none. */
    OwnerCopy take(final long owner)
    {
        return copies.remove(owner);
    }

    /** Keeps an account after a commit, unless it has work, whose end would make the copy stale at once. */
    void onCommitted(final OwnerCopy before, final Commit commit, final CommitOutcome outcome)
    {
        if (outcome.code() != RefusalCode.NONE || outcome.earlier() != null || !Owners.isAccount(commit.owner()) ||
            !before.isWhole() || before.state().balances().size() > BALANCES_MAX)
        {
            return;
        }
        final OwnerCopy after = before.after(commit.changes(), outcome.version());
        if (RunInput.bytesOf(after.state().documents()) <= BYTES_MAX &&
            Books.of(after.state()).waiting().stream().noneMatch(Books::isDelivery))
        {
            copies.put(commit.owner(), after);
        }
        if (copies.size() > COPIES_MAX)
        {
            copies.pollFirstEntry();
        }
    }
}
