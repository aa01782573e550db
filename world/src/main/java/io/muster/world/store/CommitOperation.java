package io.muster.world.store;

import io.muster.codecs.ChangeKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.StoreLimits;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The rules for the receipt, the reads and the held collections of a commit. */
final class CommitOperation extends Operation<CommitOutcome>
{
    /** Dropping one receipt with each call would change two more pages of the database each time. */
    private static final int SPARE_RECEIPTS_MAX = 32;

    private final Commit commit;
    private final long holderLostAfterMs;
    private final List<Change> changes;
    private final RefusalCode formCode;

    /** The collections of games and services that the commit changes. */
    private final Set<Long> changed = new HashSet<>();

    /** Null without a receipt. */
    private final AppendOperation append;
    private int bytes;

    CommitOperation(final Commit commit, final long holderLostAfterMs)
    {
        super(commit.owner(), Kind.WRITE);
        this.commit = commit;
        this.holderLostAfterMs = holderLostAfterMs;
        formCode = WriteDraft.checkForm(commit.allChanges());
        changes = formCode == RefusalCode.NONE ? commit.allChanges() : List.of();
        for (final Change it : changes)
        {
            if (it.kind() != ChangeKind.ADD && !StoreLimits.isInternal(it.collection()))
            {
                changed.add(it.collection());
            }
            bytes += it.contents().length;
        }
        final Commit.Receipt receipt = commit.receipt();
        append = receipt == null ? null : new AppendOperation(new ListKey(owner, receipt.list()), receipt.retention(),
            commit.chain().map((it) -> it.receipt().entry()).toList(),
            StoreLimits.RESULT_BYTES_MAX + ListEntry.BYTES_MAX,
            Math.min(SPARE_RECEIPTS_MAX, receipt.retention().entriesMax() / 8));
        bytes += append == null ? 0 : append.bytes();
    }

    @Override
    OwnerQuery query()
    {
        final Commit.Reads reads = commit.reads();
        final Set<Long> collections = new HashSet<>(reads.collections());
        if (!changed.isEmpty())
        {
            collections.add(StoreLimits.SERVICES);
        }
        final Set<DocumentKey> documents = new HashSet<>();
        final Set<String> assets = reads.hasAllBalances() ? null : new HashSet<>(reads.balances().keySet());
        reads.documents().forEach((it) -> documents.add(new DocumentKey(it.collection(), it.name())));
        for (final Change it : changes)
        {
            if (it.kind() != ChangeKind.ADD)
            {
                documents.add(new DocumentKey(it.collection(), it.name()));
            }
            else if (assets != null)
            {
                assets.add(it.name());
            }
        }
        documents.removeIf((it) -> collections.contains(it.collection()));
        return new OwnerQuery(
            List.of(), documents, collections, assets, 0, 0, append == null ? null : append.query().list());
    }

    @Override
    OwnerChanges apply(final OwnerRows rows)
    {
        if (rows.head.isErased())
        {
            return refuse(RefusalCode.OWNER_DELETED);
        }
        final ListChanges receipt = append == null ? null : receiptOf(rows);
        if (append != null && !commit.followers().isEmpty() &&
            (receipt == null || receipt.entries().size() <= commit.followers().size()))
        {
            return refuse(RefusalCode.VERSION_CONFLICT);
        }
        if (append != null && receipt == null)
        {
            result = append.result.code() != RefusalCode.NONE ? CommitOutcome.refused(append.result.code()) :
                new CommitOutcome(RefusalCode.NONE, append.result.entries().get(0).contents(), rows.head.entries(),
                rows.head.holder().isHeld(), false, 0);
            return null;
        }
        if (formCode != RefusalCode.NONE || !areReadsUnchanged(rows))
        {
            return refuse(formCode != RefusalCode.NONE ? formCode : RefusalCode.VERSION_CONFLICT);
        }
        final OwnerHead.Holder holder = rows.head.holder();
        final boolean isOfSeat = HeldCollections.includeAny(rows, changed);
        if (isOfSeat && holder.isHeld() &&
            !(commit.maySeatBeLost() && holder.isLost(nowMs, reachableSinceMs, holderLostAfterMs)))
        {
            refuse(RefusalCode.DOCUMENT_IN_PLAY);
            return commit.maySeatBeLost() ? OwnerChanges.of(rows.head.with(holder.awaited(nowMs)), null) : null;
        }

        final WriteDraft draft = new WriteDraft(rows, -commit.callId(), nowMs);
        RefusalCode code = draft.apply(commit.changes(), false, balancesMax());
        for (final Commit next : commit.followers())
        {
            code = code != RefusalCode.NONE ?
                code : draft.next(-next.callId()).apply(next.changes(), false, balancesMax());
        }
        if (code != RefusalCode.NONE)
        {
            return refuse(code);
        }
        final OwnerChanges stored = draft.changes(isOfSeat ? holder.overtaken() : holder, null);
        result = new CommitOutcome(RefusalCode.NONE, null, stored.head().entries(), holder.isHeld(),
            !isOfSeat && HeldCollections.watchesAny(rows, changed), draft.storedVersion());
        return new OwnerChanges(stored.head(), null, stored.documents(), stored.balances(), stored.entries(), receipt);
    }

    private ListChanges receiptOf(final OwnerRows rows)
    {
        append.start(nowMs, reachableSinceMs);
        return append.apply(rows.lists.getOrDefault(append.name, new ListRows()));
    }

    private OwnerChanges refuse(final RefusalCode code)
    {
        result = CommitOutcome.refused(code);
        return null;
    }

    /** A database that was restored gives a version again, so the contents count too where the rows have them. */
    private boolean areReadsUnchanged(final OwnerRows rows)
    {
        final Commit.Reads reads = commit.reads();
        final Set<DocumentKey> known = new HashSet<>();
        for (final Document it : reads.documents())
        {
            final DocumentKey key = new DocumentKey(it.collection(), it.name());
            final DocumentRow row = rows.documents.get(key);
            known.add(key);
            if (row == null ? it.version() != StoreLimits.ABSENT : it.version() != row.version() ||
                reads.collections().contains(it.collection()) && !Arrays.equals(it.contents(), row.contents()))
            {
                return false;
            }
        }
        return rows.documents.keySet().stream()
            .allMatch((it) -> known.contains(it) || !reads.collections().contains(it.collection())) &&
            reads.balances().entrySet().stream()
            .allMatch((it) -> it.getValue().equals(rows.balances.getOrDefault(it.getKey(), 0L))) &&
            (!reads.hasAllBalances() || reads.balances().keySet().containsAll(rows.balances.keySet()));
    }

    @Override
    String resultName()
    {
        return result.earlier() != null ? "duplicate" : result.code() == RefusalCode.NONE ? "stored" :
            result.code() == RefusalCode.VERSION_CONFLICT ? "conflict" : "refused";
    }

    @Override
    int bytes()
    {
        return bytes;
    }

    @Override
    void fail(final RefusalCode code)
    {
        future.complete(CommitOutcome.refused(code));
    }
}
