package io.muster.world.asset;

import io.muster.codecs.ChangeKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReportBalancesEncoder;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.link.Outbox;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.CommitOutcome;
import io.muster.world.store.LedgerEntry;
import io.muster.world.store.ListKey;
import io.muster.world.store.ListOutcome;
import io.muster.world.store.ListPage;
import io.muster.world.store.ListRange;
import io.muster.world.store.NewEntry;
import io.muster.world.store.OwnerState;
import io.muster.world.store.Read;
import io.muster.world.store.Retention;
import io.muster.world.store.Store;
import io.muster.world.store.Write;
import io.muster.world.store.WriteOutcome;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/**
 * A store that reports to the master each change of an account's balances that the account's present seat has not made,
 * and each change of a document that this seat has loaded read-only. All features write through this store, so none can
 * forget the report. The writes of a seat are reported together by its release, which keeps play out of the log.
 *
 * @param onChanged receives each owner that may have changed, on any thread, before the result.
 */
public record ReportingStore(Store store, Outbox outbox, LongConsumer onChanged) implements Store
{
    @Override
    public CompletableFuture<WriteOutcome> write(final Write write)
    {
        return store.write(write).thenApply((outcome) ->
        {
            onChanged.accept(write.owner());
            if (Owners.isAccount(write.owner()) && isNews(write, outcome))
            {
                report(outbox, write.owner(), outcome.entry());
            }
            return outcome;
        });
    }

    /** A repeat is reported too, since the node of the first attempt may have crashed before its report. */
    @Override
    public CompletableFuture<CommitOutcome> commit(final Commit commit)
    {
        return store.commit(commit).thenApply((outcome) ->
        {
            onChanged.accept(commit.owner());
            final boolean mayBeNews = outcome.earlier() != null || outcome.isWatched() ||
                commit.entries() > 0 && outcome.code() == RefusalCode.NONE ||
                outcome.code() == RefusalCode.STORE_AWAY && (commit.entries() > 0 || mayBeWatched(commit.allChanges()));
            if (mayBeNews && Owners.isAccount(commit.owner()) && (outcome.isHeld() || !commit.isOfPlayer()))
            {
                report(outbox, commit.owner(), outcome.entry());
            }
            return outcome;
        });
    }

    /** Lets the player and the game of an account read what is new. @param lastEntry of the ledger, or 0. */
    public static void report(final Outbox outbox, final long accountId, final long lastEntry)
    {
        outbox.command((buffer, header) -> new ReportBalancesEncoder().wrapAndApplyHeader(buffer, 0, header)
            .accountId(accountId).lastEntry(lastEntry).limit());
    }

    @Override
    public CompletableFuture<List<Long>> dueOwners(final long beforeMs, final int ownersMax)
    {
        return store.dueOwners(beforeMs, ownersMax);
    }

    /** A seat repeats a write whose result is unknown, but an operator may not. */
    private boolean isNews(final Write write, final WriteOutcome outcome)
    {
        if (outcome.code() == RefusalCode.STORE_AWAY)
        {
            return write.fence() == 0 && (write.entries() > 0 || mayBeWatched(write.changes()));
        }
        return outcome.isApplied() && (outcome.isWatched() ||
            outcome.entry() > 0 && (write.isRelease() || !outcome.isOfSeat() && write.entries() > 0));
    }

    private boolean mayBeWatched(final List<Change> changes)
    {
        return changes.stream().anyMatch((it) ->
            it.kind() != ChangeKind.ADD && it.collection() != StoreLimits.RATINGS &&
            !StoreLimits.isInternal(it.collection()));
    }

    @Override
    public CompletableFuture<OwnerState> read(final Read read)
    {
        return store.read(read);
    }

    @Override
    public CompletableFuture<List<LedgerEntry>> ledger(final long owner, final long beforeEntry, final int entriesMax)
    {
        return store.ledger(owner, beforeEntry, entriesMax);
    }

    @Override
    public CompletableFuture<ListOutcome> append(
        final ListKey list, final Retention retention, final List<NewEntry> entries)
    {
        return store.append(list, retention, entries);
    }

    @Override
    public CompletableFuture<ListPage> page(final ListKey list, final ListRange range)
    {
        return store.page(list, range);
    }

    @Override
    public CompletableFuture<ListPage> find(final ListKey list, final long id)
    {
        return store.find(list, id);
    }

    @Override
    public CompletableFuture<ListOutcome> replace(final ListKey list, final long number, final byte[] contents)
    {
        return store.replace(list, number, contents);
    }

    @Override
    public CompletableFuture<ListOutcome> markSeen(final ListKey list, final long number)
    {
        return store.markSeen(list, number);
    }

    @Override
    public CompletableFuture<Void> erase(final long owner)
    {
        return store.erase(owner);
    }

    @Override
    public void close()
    {
        store.close();
    }
}
