package io.muster.failover.simulation.store;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.WriteResult;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.world.link.ReadRefusal;
import io.muster.world.store.Commit;
import io.muster.world.store.CommitOutcome;
import io.muster.world.store.LedgerEntry;
import io.muster.world.store.ListKey;
import io.muster.world.store.ListOutcome;
import io.muster.world.store.ListPage;
import io.muster.world.store.ListRange;
import io.muster.world.store.MemoryStore;
import io.muster.world.store.NewEntry;
import io.muster.world.store.OwnerState;
import io.muster.world.store.Read;
import io.muster.world.store.Retention;
import io.muster.world.store.Store;
import io.muster.world.store.Write;
import io.muster.world.store.WriteOutcome;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The database of all simulated world nodes: the real rules of {@link MemoryStore}, behind delays and lost replies.
 * Delays reorder requests, as different world nodes do. The invariants see each operation when it takes effect.
 */
final class SimulatedStore implements Store
{
    /** Short, so that the restart of a game node sometimes takes longer. */
    static final long HOLDER_LOST_AFTER_MS = 3_000;

    private static final long DELAY_MAX_NS = 3 * SimulatedWorld.MS;
    private static final long STALL_MAX_NS = 2_500 * SimulatedWorld.MS;
    private static final ListOutcome LIST_UNKNOWN = ListOutcome.refused(RefusalCode.STORE_AWAY);

    final MemoryStore rows;
    final EffectOnce effectOnce = new EffectOnce();
    /** The share of requests and of replies that stall. As many replies are lost. */
    int faultsPerMille;
    long documentsRead;

    private final OwnerOrder ownerOrder = new OwnerOrder();
    private final LedgerSumsToZero ledger = new LedgerSumsToZero();
    private final NoStaleSave noStaleSave = new NoStaleSave();
    private final SimulatedWorld world;
    private final SeededRandom random;

    SimulatedStore(final SimulatedWorld world)
    {
        this.world = world;
        random = world.splitRandom();
        rows = new MemoryStore(world::nowMs, Runnable::run, HOLDER_LOST_AFTER_MS);
    }

    @Override
    public CompletableFuture<WriteOutcome> write(final Write write)
    {
        return call(WriteOutcome.UNKNOWN, () ->
        {
            final WriteOutcome outcome = rows.write(write).join();
            if (outcome.code() == RefusalCode.SAVE_PENDING)
            {
                noStaleSave.onLoad(write.owner(), 0, outcome.code(), world.nowMs());
            }
            // Releases, the ratings of match nodes and the writes of other games are not those of the vault.
            final boolean isOfGame = write.fence() != 0 && write.changes().stream()
                .anyMatch((it) -> it.name().equals(VaultGame.COINS) || it.name().equals(VaultGame.DOCUMENT));
            if (isOfGame && outcome.result() != WriteResult.UNKNOWN && outcome.code() != RefusalCode.STORE_REJECTED)
            {
                check(write, outcome);
            }
            return outcome;
        });
    }

    private void check(final Write write, final WriteOutcome outcome)
    {
        final Effect effect = effectOnce.effects.get(
            Integer.parseInt(new String(write.changes().get(0).contents(), StandardCharsets.UTF_8)));
        effectOnce.onResult(effect, outcome.result());
        if (effect.code == null)
        {
            effect.code = outcome.code();
            ownerOrder.onFirstResult(effect, outcome.result());
            noStaleSave.onFirstResult(effect, write, outcome.result());
            if (effect.isStored())
            {
                ledger.onStored(effect, rows);
                world.counters().storedWrite();
            }
        }
    }

    @Override
    public CompletableFuture<CommitOutcome> commit(final Commit commit)
    {
        return call(CommitOutcome.refused(RefusalCode.STORE_AWAY), () -> rows.commit(commit).join());
    }

    @Override
    public CompletableFuture<List<Long>> dueOwners(final long beforeMs, final int ownersMax)
    {
        return rows.dueOwners(beforeMs, ownersMax);
    }

    @Override
    public CompletableFuture<OwnerState> read(final Read read)
    {
        return call(OwnerState.refused(RefusalCode.STORE_AWAY), () ->
        {
            final OwnerState state = rows.read(read).join();
            if (read.fence() != 0)
            {
                noStaleSave.onLoad(read.owner(), read.fence(), state.code(), world.nowMs());
            }
            documentsRead += state.documents().size();
            return state;
        });
    }

    private <T> CompletableFuture<T> call(final T ifLost, final Supplier<T> operation)
    {
        final CompletableFuture<T> reply = new CompletableFuture<>();
        world.schedule().schedule(delayNs(), () ->
        {
            final T result = operation.get();
            final T received = random.perMille(faultsPerMille) ? ifLost : result;
            world.schedule().schedule(delayNs(), () -> reply.complete(received));
        });
        return reply;
    }

    private long delayNs()
    {
        return random.between(1, random.perMille(faultsPerMille) ? STALL_MAX_NS : DELAY_MAX_NS);
    }

    @Override
    public CompletableFuture<List<LedgerEntry>> ledger(final long owner, final long beforeEntry, final int entriesMax)
    {
        return call(CompletableFuture.<List<LedgerEntry>>failedFuture(new ReadRefusal(RefusalCode.STORE_AWAY)),
            () -> rows.ledger(owner, beforeEntry, entriesMax)).thenCompose((page) -> page);
    }

    @Override
    public CompletableFuture<ListOutcome> append(
        final ListKey list, final Retention retention, final List<NewEntry> entries)
    {
        return call(LIST_UNKNOWN, () -> rows.append(list, retention, entries).join());
    }

    @Override
    public CompletableFuture<ListPage> page(final ListKey list, final ListRange range)
    {
        return call(ListPage.refused(RefusalCode.STORE_AWAY), () -> rows.page(list, range).join());
    }

    @Override
    public CompletableFuture<ListPage> find(final ListKey list, final long id)
    {
        return call(ListPage.refused(RefusalCode.STORE_AWAY), () -> rows.find(list, id).join());
    }

    @Override
    public CompletableFuture<ListOutcome> replace(final ListKey list, final long number, final byte[] contents)
    {
        return call(LIST_UNKNOWN, () -> rows.replace(list, number, contents).join());
    }

    @Override
    public CompletableFuture<ListOutcome> markSeen(final ListKey list, final long number)
    {
        return call(LIST_UNKNOWN, () -> rows.markSeen(list, number).join());
    }

    @Override
    public CompletableFuture<Void> erase(final long owner)
    {
        return rows.erase(owner);
    }

    @Override
    public void close()
    {
        // The database outlives each world node.
    }
}
