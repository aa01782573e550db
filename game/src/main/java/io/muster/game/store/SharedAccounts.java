package io.muster.game.store;

import io.muster.codecs.SavedWriteDecoder;
import io.muster.codecs.SavedWriteEncoder;
import io.muster.codecs.StandbyHoldingDecoder;
import io.muster.codecs.StandbyHoldingEncoder;
import io.muster.game.Account;
import org.agrona.collections.LongLongConsumer;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The accounts of an instance between two nodes: their seed, the gate of the primary, and the change of roles. */
public final class SharedAccounts
{
    /** The seat of a holding whose player has left, and to which the game may still write. */
    private static final int DEPARTED = -1;

    /** The seat of a holding that only waits for outcomes. */
    private static final int FORGOTTEN = -2;

    /** A standby is not told of the loads that fail, so it forgets the oldest. */
    private static final int LOADS_MAX = 2_048;

    /** In a standby: the account of each fence that the primary loads, and that has not joined. */
    private final Map<Long, Long> loads = new LinkedHashMap<>();
    private final InstanceAccounts accounts;
    private final SeatWrites writes;
    private final StoreChannel channel;
    private AtomicBoolean isSynced = new AtomicBoolean();

    public SharedAccounts(final InstanceAccounts accounts)
    {
        this.accounts = accounts;
        writes = accounts.writes;
        channel = accounts.client.channel;
    }

    /** Sets if a standby may continue the seats. If so, the end of this process does not release their documents. */
    public void share(final boolean isShared)
    {
        final List<Holding> holdings = withLoads();
        final AtomicBoolean done = new AtomicBoolean();
        isSynced = done;
        accounts.isShared = isShared;
        channel.submit((agent) ->
        {
            holdings.forEach((holding) -> agent.share(holding, isShared));
            agent.afterSync(() -> done.set(true));
        });
    }

    /** Sets if the game may resume from the disk. If so, the spool keeps the outcomes that the disk may lack. */
    public void keepOutcomes(final boolean isKeeping)
    {
        final List<Holding> holdings = withLoads();
        accounts.keepsOutcomes = isKeeping;
        channel.submit((agent) -> holdings.forEach((holding) -> holding.keepsOutcomes = isKeeping));
    }

    private List<Holding> withLoads()
    {
        return Stream.concat(holdings().keySet().stream(), accounts.loadingHoldings()).toList();
    }

    /** True once the last {@link #share} is on the disk. */
    public boolean isSynced()
    {
        return isSynced.get();
    }

    /** Passes later writes and releases through a gate. */
    public void gate(final Executor gate)
    {
        writes.gate = gate;
    }

    /** Passes later loads through a gate. */
    public void gateLoads(final Executor gate)
    {
        accounts.loadGate = gate;
    }

    /** Passes the account and the fence of each running load to a visitor, for a seed. */
    public void visitLoads(final LongLongConsumer visitor)
    {
        accounts.loadingHoldings().forEach((holding) -> visitor.accept(holding.owner, holding.fence));
    }

    /** Passes the fence and the entry of the ledger of each watching seat to a visitor, for a seed. */
    public void visitEntries(final LongLongConsumer visitor)
    {
        watchingSeats().forEach((holding) -> visitor.accept(holding.fence, holding.entry));
    }

    private Stream<Holding> watchingSeats()
    {
        return Stream.of(accounts.bySeat).filter((it) -> it != null && it.entry != Holding.UNWATCHED);
    }

    /** Notes that the primary of this standby loads an account, which makes its seat the holder of the documents. */
    public void onLoad(final long accountId, final long fence)
    {
        loads.put(fence, accountId);
        if (loads.size() > LOADS_MAX)
        {
            loads.remove(loads.keySet().iterator().next());
        }
    }

    /** Offers a player whose account the primary of this standby has loaded. */
    public void joinLoaded(final SeatOffer offer, final long nowNs)
    {
        loads.remove(offer.fence());
        accounts.joinLoaded(offer, nowNs);
    }

    /** Encodes each holding for a seed. @param next returns the encoder for another message. */
    public void seed(final Supplier<StandbyHoldingEncoder> next, final IntConsumer commit)
    {
        holdings().forEach((holding, seat) -> commit.accept(next.get().accountId(holding.owner).fence(holding.fence)
            .writeCount(holding.writeCount).outcomeCount(holding.outcomeCount).seat(seat.shortValue()).limit()));
    }

    /** Encodes each write without an outcome for the seed of a saved game, which needs {@link #isComplete}. */
    public void seedWrites(final Supplier<SavedWriteEncoder> next, final IntConsumer commit)
    {
        for (final Holding holding : writes.unresolved)
        {
            holding.kept.forEach((write) -> commit.accept(WriteMessages.encode(next.get(), holding, write)));
        }
    }

    /** Adds a write of a seed, after its holding. */
    public void on(final SavedWriteDecoder message)
    {
        writes.keep(writes.unresolved.stream()
            .filter((it) -> it.owner == message.accountId() && it.fence == message.fence()).findFirst().orElseThrow(),
            WriteMessages.writeOf(message));
    }

    /** True if a write has no outcome yet, and an outcome is on its way or is expected soon. */
    public boolean awaitsOutcomes()
    {
        return !writes.unresolved.isEmpty() && (channel.hasWorldNodes && !accounts.isStoreBehind() ||
            !channel.tasks.isEmpty() || !accounts.client.replies.isEmpty());
    }

    /** Runs a task on any thread, when the writes so far are on the disk of this node. */
    public void afterSpooled(final Runnable task)
    {
        if (channel.isServed)
        {
            channel.submit((agent) -> agent.afterSync(task));
        }
        else
        {
            task.run();
        }
    }

    /** Returns each holding with its seat. Those of departed players are in the order of their departure. */
    private Map<Holding, Integer> holdings()
    {
        final Map<Holding, Integer> seats = new LinkedHashMap<>();
        accounts.departed.values().forEach((holding) -> seats.put(holding, DEPARTED));
        for (int seat = 0; seat < accounts.bySeat.length; seat++)
        {
            if (accounts.bySeat[seat] != null)
            {
                seats.put(accounts.bySeat[seat], seat);
            }
        }
        writes.unresolved.forEach((holding) -> seats.putIfAbsent(holding, FORGOTTEN));
        return seats;
    }

    /** Makes these the accounts of a standby, which keeps its writes. */
    public void follow()
    {
        writes.gate = null;
    }

    /** Adds a holding of a seed. */
    public void on(final StandbyHoldingDecoder message)
    {
        final Holding holding = accounts.newHolding(message.accountId(), message.fence());
        holding.writeCount = message.writeCount();
        holding.outcomeCount = message.outcomeCount();
        if (message.seat() >= 0)
        {
            accounts.bySeat[message.seat()] = holding;
        }
        else if (message.seat() == DEPARTED)
        {
            accounts.departed.put(holding.owner, holding);
        }
        if (holding.outcomeCount < holding.writeCount)
        {
            writes.unresolved.add(holding);
        }
    }

    /** True if this copy has each write that has no outcome. */
    public boolean isComplete()
    {
        return writes.areAllKept();
    }

    /** True if this node could not take the writes of its standby. */
    public boolean isOverloaded()
    {
        return accounts.client.keptBytes > SeatWrites.KEPT_BYTES_MAX || lacksSpool();
    }

    /** True if accounts have had seats, and this node has no spool for their writes. */
    public boolean lacksSpool()
    {
        return accounts.hasHoldings && !channel.hasSpool;
    }

    /**
     * Continues the seats on this node, repeats the writes without an outcome, and releases unfinished loads.
     *
     * @param accountOfSeat has all changes of read-only documents that have reached the instance.
     */
    public void takeOver(final IntFunction<Account> accountOfSeat)
    {
        writes.gate = Runnable::run;
        watchingSeats().forEach((holding) ->
        {
            final long entry = holding.entry;
            final Account account = holding.readOnly.length == 0 ?
                Account.NONE : accountOfSeat.apply(Arrays.asList(accounts.bySeat).indexOf(holding));
            channel.submit((agent) -> agent.watch(holding, entry, account));
        });
        holdings().forEach((holding, seat) -> writes.adopt(holding, seat >= 0));
        loads.forEach((fence, accountId) -> release(accounts.newHolding(accountId, fence)));
        loads.clear();
    }

    private void release(final Holding unseated)
    {
        channel.submitWrite(SeatWrites.OVERHEAD_BYTES, (agent) ->
        {
            agent.adopt(unseated, WriteMessages.LAST_NUMBER - 1, true);
            agent.release(unseated);
        });
    }

    /** Leaves the seats to the other node. No document is released, except by the loads of this node. */
    public void leave()
    {
        final Set<Holding> holdings = holdings().keySet();
        holdings.forEach(writes::discardKept);
        writes.gate = (task) -> {};
        channel.submit((agent) -> holdings.forEach(agent::forget));
    }
}
