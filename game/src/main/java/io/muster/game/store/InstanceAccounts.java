package io.muster.game.store;

import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.StoreLimits;
import io.muster.game.Game;
import io.muster.game.Player;
import io.muster.game.WriteOutcome;
import io.muster.game.runner.GameSetup;
import io.muster.game.runner.GameWrite;
import io.muster.node.time.RunClock;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The accounts of one instance whose game uses the store: those that are loading, those that have a seat, and those
 * that have left, to which the game may still write. Owned by the worker's thread.
 * <p>
 * Each load is followed by exactly one release, however the offer or the seat ends.
 */
public final class InstanceAccounts
{
    /** Accounts that have left. A write to an account that has left earlier is refused with OWNER_FOREIGN. */
    static final int DEPARTED_MAX = 16_384;
    /** The spool's thread ends a load earlier, unless its disk hangs. */
    static final long LOAD_MAX_NS = TimeUnit.SECONDS.toNanos(15);

    final StoreClient client;
    final SeatWrites writes;
    final Holding[] bySeat;
    final Map<Long, Holding> departed = new LinkedHashMap<>();

    /** True while a standby may continue the seats. */
    boolean isShared;
    boolean keepsOutcomes;
    boolean hasHoldings;
    /** Delays a load until a standby knows of it. */
    Executor loadGate = Runnable::run;

    private final long instanceId;
    private final StoreChannel channel;
    private final JoinListener listener;
    private final long[] collections;
    private final long[] readOnly;
    private final List<LoadingOffer> loading = new ArrayList<>();
    /** The seats that have ended, and whose release follows the game's last write. */
    private final List<Holding> ending = new ArrayList<>();

    /** The entry of the ledger with which the next player joins, and the fence of that player. */
    private long loadedEntry;
    private long loadedFence;

    /** The instance, which decides about the offers. */
    public interface JoinListener
    {
        /** Asks the game, and seats the player if it agrees. @return false if the player was declined. */
        boolean joinLoaded(SeatOffer offer, long nowNs);

        void decline(SeatOffer offer, RefusalCode code);
    }

    private record LoadingOffer(SeatOffer offer, Holding holding, long deadlineNs)
    {
    }

    public InstanceAccounts(
        final long instanceId, final GameSetup setup, final StoreClient client, final JoinListener listener)
    {
        this.instanceId = instanceId;
        this.client = client;
        this.listener = listener;
        channel = client.channel;
        writes = new SeatWrites(client);
        bySeat = new Holding[setup.seatsMax()];
        collections = LongStream.concat(LongStream.of(StoreLimits.RATINGS),
            setup.type().collections().stream().mapToLong((it) -> Keyword.of(it.name()))).toArray();
        readOnly = setup.type().readOnlyCollections().stream().mapToLong(Keyword::of).distinct().toArray();
    }

    /** Starts to load the account of an offer for a free seat. The listener receives the result. */
    public void load(final SeatOffer offer, final boolean isWatching, final long nowNs)
    {
        cancel(offer.player().userId());
        if (!channel.hasWorldNodes)
        {
            listener.decline(offer, RefusalCode.NO_WORLD_NODE);
        }
        else if (channel.hasReached(SpoolLevel.NO_JOINS))
        {
            listener.decline(offer, RefusalCode.STORE_BEHIND);
        }
        else
        {
            final Holding holding = newHolding(offer.player().accountId(), offer.fence());
            final LoadingOffer next = new LoadingOffer(offer, holding, nowNs + RunClock.INSTANCE.stretch(LOAD_MAX_NS));
            loading.add(next);
            loadGate.execute(() -> submitUnlessCancelled(next, isWatching));
        }
    }

    private void submitUnlessCancelled(final LoadingOffer offer, final boolean isWatching)
    {
        if (loading.contains(offer))
        {
            channel.submit((agent) -> agent.load(offer.holding, collections, isWatching));
        }
    }

    Holding newHolding(final long accountId, final long fence)
    {
        final Holding holding = new Holding(client, instanceId, accountId, fence, readOnly);
        holding.isShared = isShared;
        holding.keepsOutcomes = keepsOutcomes;
        hasHoldings = true;
        return holding;
    }

    Stream<Holding> loadingHoldings()
    {
        return loading.stream().map(LoadingOffer::holding);
    }

    /** True if the account of this very offer is loading, so that the offer is a repetition. */
    public boolean isLoading(final SeatOffer offer)
    {
        return loading.stream().anyMatch((it) -> it.offer.fence() == offer.fence() &&
            it.offer.player().userId() == offer.player().userId());
    }

    /** Forgets the offer of a user that has left during the load, if there is one. */
    public void cancel(final long userId)
    {
        for (int i = loading.size() - 1; i >= 0; i--)
        {
            if (loading.get(i).offer.player().userId() == userId)
            {
                cancel(loading.remove(i));
            }
        }
    }

    /** Handles the end of a load. @return the outcome of a write or a release of a seat here, or null. */
    public WriteOutcome on(final StoreReply reply, final long nowNs)
    {
        if (reply.outcome != null)
        {
            return writes.unresolved.contains(reply.holding) ? reply.outcome : null;
        }
        for (int i = 0; i < loading.size(); i++)
        {
            if (loading.get(i).holding == reply.holding)
            {
                onLoaded(loading.remove(i), reply, nowNs);
                break;
            }
        }
        return null;
    }

    private void onLoaded(final LoadingOffer loaded, final StoreReply reply, final long nowNs)
    {
        final SeatOffer offer = loaded.offer;
        if (reply.code != RefusalCode.NONE || bySeat[offer.seat()] != null)
        {
            decline(loaded, reply.code);
            return;
        }
        final Player player = offer.player().withAccount(reply.account);
        join(new SeatOffer(offer.seat(), player, offer.eventSeq(), offer.fence(), offer.journey()),
            loaded.holding, nowNs);
    }

    /** Offers a player whose account the primary of this standby has loaded. */
    void joinLoaded(final SeatOffer offer, final long nowNs)
    {
        join(offer, newHolding(offer.player().accountId(), offer.fence()), nowNs);
    }

    /**
     * The game may write in joinAttempt. If it declines, it has not taken the loaded documents over, so its later
     * writes keep the fence of the account's earlier seat.
     */
    private void join(final SeatOffer offer, final Holding holding, final long nowNs)
    {
        bySeat[offer.seat()] = holding;
        holding.entry = holding.fence == loadedFence ? loadedEntry : Holding.UNWATCHED;
        if (!listener.joinLoaded(offer, nowNs))
        {
            onDeclined(offer);
        }
    }

    /** Releases the loaded account of an offer, if it has one. The listener calls this for the members of a group. */
    public void onDeclined(final SeatOffer offer)
    {
        final Holding holding = bySeat[offer.seat()];
        if (holding != null && holding.fence == offer.fence())
        {
            bySeat[offer.seat()] = null;
            writes.release(holding);
        }
    }

    /** Counts the outcome of the oldest write or release of a seat. */
    public void onOutcome(final long accountId, final long fence)
    {
        writes.onOutcome(accountId, fence);
    }

    /** Returns the seat for which a reply is, or {@link Game#NO_SEAT}. */
    public int seatOf(final StoreReply reply)
    {
        return Arrays.asList(bySeat).indexOf(reply.holding);
    }

    /** True if a reply has an entry of the ledger for a seated player, or for a player whose load it ends. */
    public boolean isLedgerStep(final StoreReply reply)
    {
        return reply.entry() != Holding.UNWATCHED &&
            (reply.account != null || Arrays.asList(bySeat).contains(reply.holding));
    }

    /**
     * Notes the entry of the ledger that a seat has reached. The entry of a load precedes its join, so that a standby
     * never has the player without the entry.
     *
     * @return the seat, or {@link Game#NO_SEAT} before the join.
     */
    public int onLedger(final long fence, final long entry)
    {
        for (int seat = 0; seat < bySeat.length; seat++)
        {
            if (bySeat[seat] != null && bySeat[seat].fence == fence)
            {
                bySeat[seat].entry = entry;
                return seat;
            }
        }
        loadedFence = fence;
        loadedEntry = entry;
        return Game.NO_SEAT;
    }

    /** Hands a write to the spool. @return false if the account has had no seat here. */
    public boolean write(final GameWrite write)
    {
        final Holding holding = holdingOf(write.accountId());
        if (holding != null)
        {
            writes.write(holding, write);
        }
        return holding != null;
    }

    private Holding holdingOf(final long accountId)
    {
        for (final Holding holding : bySeat)
        {
            if (holding != null && holding.owner == accountId)
            {
                return holding;
            }
        }
        return departed.get(accountId);
    }

    /** Records the end of a seat. Its documents stay held until {@link #releaseEnded}, since the game may save them. */
    public void onSeatEnded(final int seat)
    {
        final Holding holding = bySeat[seat];
        if (holding != null)
        {
            bySeat[seat] = null;
            ending.add(holding);
            departed.remove(holding.owner);
            departed.put(holding.owner, holding);
            if (departed.size() > DEPARTED_MAX)
            {
                departed.remove(departed.keySet().iterator().next());
            }
        }
    }

    /** Releases the documents of the seats that have ended. To be called when no method of the game runs. */
    public void releaseEnded()
    {
        while (!ending.isEmpty())
        {
            writes.release(ending.remove(ending.size() - 1));
        }
    }

    /**
     * Releases all documents, because the game is not called any more.
     *
     * @param isDeclining false if the master learns of the end of the instance instead.
     */
    public void releaseAll(final boolean isDeclining)
    {
        for (int seat = 0; seat < bySeat.length; seat++)
        {
            onSeatEnded(seat);
        }
        releaseEnded();
        for (final LoadingOffer offer : loading)
        {
            cancel(offer);
            if (isDeclining)
            {
                listener.decline(offer.offer, RefusalCode.NONE);
            }
        }
        loading.clear();
    }

    /** Handles the end of the instance, after {@link #releaseAll}. */
    public void onClosed()
    {
        writes.onClosed();
    }

    /** Declines the offers whose loads take too long. */
    public void expire(final long nowNs)
    {
        while (!loading.isEmpty() && nowNs - loading.get(0).deadlineNs >= 0)
        {
            decline(loading.remove(0), RefusalCode.STORE_BEHIND);
        }
    }

    /** True if a write of this node has waited for more than a second. */
    public boolean isStoreBehind()
    {
        return channel.hasReached(SpoolLevel.DEGRADED);
    }

    /** True if the instance must not tick, because it could add to a full spool. Visitors alone cannot. */
    public boolean isPaused()
    {
        if (!channel.hasReached(SpoolLevel.PAUSED))
        {
            return false;
        }
        for (final Holding holding : bySeat)
        {
            if (holding != null)
            {
                return true;
            }
        }
        return !departed.isEmpty();
    }

    private void decline(final LoadingOffer offer, final RefusalCode code)
    {
        cancel(offer);
        listener.decline(offer.offer, code);
    }

    /** The game has not seen the account, so its release waits for no standby. */
    private void cancel(final LoadingOffer offer)
    {
        channel.submitWrite(SeatWrites.OVERHEAD_BYTES, (agent) -> agent.release(offer.holding));
    }
}
