package io.muster.world.service;

import io.muster.codecs.ChangeKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.StoreLimits;
import io.muster.game.limit.AccountLimits;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.CommitOutcome;
import io.muster.world.store.Document;
import io.muster.world.store.OwnerState;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** An owner in memory, with the commits of a {@link CallBatch} so far. */
final class OwnerDraft
{
    final List<Commit> commits = new ArrayList<>();
    OwnerCopy copy;

    private final Set<List<Object>> changed = new HashSet<>();
    private final Set<Long> readCollections = new HashSet<>();
    private final OwnerState base;

    /** @param read is whole. */
    OwnerDraft(final OwnerCopy read)
    {
        copy = read;
        base = read.state();
    }

    /** Applies a commit whose reads are of {@link #copy}. The store checks the other limits later. */
    CommitOutcome apply(final Commit commit)
    {
        if (commit.reads() == Commit.Reads.IMPOSSIBLE)
        {
            return CommitOutcome.refused(RefusalCode.STORE_AWAY);
        }
        commit.reads().documents().forEach((it) -> readCollections.add(it.collection()));
        readCollections.addAll(commit.reads().collections());

        final Map<String, Long> amounts = new HashMap<>();
        for (final Change it : commit.changes().stream().filter((it) -> it.kind() == ChangeKind.ADD).toList())
        {
            final long before = amounts.getOrDefault(it.name(), copy.state().balances().getOrDefault(it.name(), 0L));
            final RefusalCode code = RefusalCode.valueOf(AccountLimits.refusalOf(before, it.delta()));
            if (code != RefusalCode.NONE)
            {
                return CommitOutcome.refused(code);
            }
            amounts.put(it.name(), before + it.delta());
        }
        commits.add(new Commit(commit.owner(), commit.callId(), Commit.Reads.NONE,
            commit.changes().stream().map(this::forStore).toList(), commit.receipt(), false, false));
        copy = copy.after(commit.changes(), commits.size());
        return new CommitOutcome(RefusalCode.NONE, null, 0, false, false, 0);
    }

    /** The store does not know the version that this draft has given a document. */
    private Change forStore(final Change it)
    {
        return it.kind() == ChangeKind.ADD || changed.add(List.of(it.collection(), it.name())) ? it :
            new Change(it.kind(), it.collection(), it.name(), StoreLimits.ANY_VERSION, 0, it.contents());
    }

    /** Returns all commits as one, which relies on the fence, the balances and the collections that they have read. */
    Commit toCommit()
    {
        readCollections.remove(StoreLimits.SERVICES);
        final List<Document> read = Stream.concat(Stream.of(Books.of(base).get(Books.FENCE)),
            base.documents().stream().filter((it) -> readCollections.contains(it.collection()))).toList();
        return Commit.ofAll(new Commit.Reads(read, readCollections, base.balances(), true), commits);
    }
}
