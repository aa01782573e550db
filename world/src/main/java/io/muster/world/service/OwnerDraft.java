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

/** A shared owner in memory, with the commits of a {@link QuestionBatch} so far. One execution uses it at a time. */
final class OwnerDraft
{
    private final Map<List<Object>, Document> documents = new HashMap<>();
    private final Set<List<Object>> changed = new HashSet<>();
    private final Set<Long> readCollections = new HashSet<>();
    private final List<Commit> commits = new ArrayList<>();
    private final OwnerState base;
    private Map<String, Long> balances;

    /** @param base has all documents and balances. */
    OwnerDraft(final OwnerState base)
    {
        this.base = base;
        balances = base.balances();
        base.documents().forEach((it) -> documents.put(List.of(it.collection(), it.name()), it));
    }

    OwnerState state()
    {
        return new OwnerState(base.code(), balances, documents.values().stream().sorted(Document.ORDER).toList(),
            base.entry(), true, base.freeBalances());
    }

    /** Applies a commit whose reads are of {@link #state}. The store checks the other limits later. */
    CommitOutcome apply(final Commit commit)
    {
        if (commit.reads() == Commit.Reads.IMPOSSIBLE)
        {
            return CommitOutcome.refused(RefusalCode.STORE_AWAY);
        }
        commit.reads().documents().forEach((it) -> readCollections.add(it.collection()));
        readCollections.addAll(commit.reads().collections());
        final Map<String, Long> after = new HashMap<>(balances);
        for (final Change it : commit.changes().stream().filter((it) -> it.kind() == ChangeKind.ADD).toList())
        {
            final String code = AccountLimits.refusalOf(after.getOrDefault(it.name(), 0L), it.delta());
            if (!code.equals(RefusalCode.NONE.name()))
            {
                return CommitOutcome.refused(RefusalCode.valueOf(code));
            }
            after.merge(it.name(), it.delta(), Long::sum);
        }
        after.values().removeIf((it) -> it == 0);
        balances = after;
        commits.add(new Commit(commit.owner(), commit.callId(), Commit.Reads.NONE,
            commit.changes().stream().map(this::apply).toList(), commit.receipt(), false, false));
        return new CommitOutcome(RefusalCode.NONE, null, 0, false, false, 0);
    }

    /** The store does not know the version that this draft has given a document. */
    private Change apply(final Change it)
    {
        if (it.kind() == ChangeKind.ADD)
        {
            return it;
        }
        final List<Object> key = List.of(it.collection(), it.name());
        documents.compute(key, (same, old) -> it.kind() == ChangeKind.DELETE ?
            null : new Document(it.collection(), it.name(), old == null ? 1 : old.version() + 1, it.contents()));
        return changed.add(key) ? it :
            new Change(it.kind(), it.collection(), it.name(), StoreLimits.ANY_VERSION, 0, it.contents());
    }

    /** Returns all commits as one, which relies on the fence, the balances and the collections that they have read. */
    Commit toCommit()
    {
        readCollections.remove(StoreLimits.SERVICES);
        final List<Document> read = Stream.concat(Stream.of(Books.of(base).get(Books.FENCE)),
            base.documents().stream().filter((it) -> readCollections.contains(it.collection()))).toList();
        final Commit first = commits.get(0);
        return new Commit(first.owner(), first.callId(), new Commit.Reads(read, readCollections, base.balances(), true),
            first.changes(), first.receipt(), false, false, commits.subList(1, commits.size()));
    }
}
