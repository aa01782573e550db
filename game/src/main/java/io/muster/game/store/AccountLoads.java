package io.muster.game.store;

import io.muster.codecs.BooleanType;
import io.muster.codecs.OwnerReadDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.SlotTable;
import io.muster.codecs.world.StoreLimits;
import io.muster.game.spool.Spool;
import io.muster.node.time.RunClock;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Loads accounts for joins, page by page. A load waits for the owner's writes in this node's spool, and then for an
 * earlier seat's release at the store.
 */
final class AccountLoads
{
    /** The time that a load waits for a page. Then the join is declined with SAVE_PENDING or STORE_AWAY. */
    static final long WAIT_MAX_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long PAUSE_MIN_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long PAUSE_MAX_NS = TimeUnit.MILLISECONDS.toNanos(200);
    /** A world node drops the replies that do not fit into its publication, so few large pages are read at once. */
    private static final int REPLY_BYTES_MAX = 3 * StoreLimits.MESSAGE_BYTES_MAX;
    private static final int PAGE_BYTES_MIN = REPLY_BYTES_MAX / 64;

    private final Spool spool;
    private final WorldRoutes routes;
    private final StoreCounters counters;
    private final Consumer<Holding> hold;
    private final LedgerWatches watches;
    private final Map<Holding, AccountLoad> loads = new LinkedHashMap<>();
    private final Long2ObjectHashMap<AccountLoad> byRequest = new Long2ObjectHashMap<>();
    /** The size of recent pages. */
    private int pageBytes = StoreLimits.DOCUMENT_BYTES_MAX;

    /** @param hold appends the deferred release of a seat. */
    AccountLoads(
        final Spool spool, final WorldRoutes routes, final StoreCounters counters, final Consumer<Holding> hold,
        final LedgerWatches watches)
    {
        this.spool = spool;
        this.routes = routes;
        this.counters = counters;
        this.hold = hold;
        this.watches = watches;
    }

    void start(final AccountLoad load, final long nowNs)
    {
        load.dueNs = nowNs;
        load.deadlineNs = nowNs + RunClock.INSTANCE.stretch(WAIT_MAX_NS);
        loads.put(load.holding, load);
    }

    void cancel(final Holding holding)
    {
        final AccountLoad load = loads.remove(holding);
        if (load != null)
        {
            endRequest(load);
        }
    }

    List<Holding> holdings()
    {
        return List.copyOf(loads.keySet());
    }

    boolean isEmpty()
    {
        return loads.isEmpty();
    }

    /** Sends the requests that are due, and ends the loads that cannot succeed. @return work done. */
    int poll(final long nowNs)
    {
        int work = 0;
        for (final AccountLoad load : loads.isEmpty() ? List.<AccountLoad>of() : List.copyOf(loads.values()))
        {
            work += advance(load, nowNs) ? 1 : 0;
        }
        return work;
    }

    private boolean advance(final AccountLoad load, final long nowNs)
    {
        final RefusalCode failure = failureOf(load, nowNs);
        if (failure != RefusalCode.NONE)
        {
            end(load, failure);
            return true;
        }
        if (load.nodeId != SlotTable.NO_NODE && (nowNs - load.dueNs >= 0 || !routes.table.contains(load.nodeId)))
        {
            routes.onSilent(load.nodeId, nowNs);
            counters.repeats.incrementRelease();
            load.attempts++;
            send(load, nowNs);
            return true;
        }
        if (load.isBehindWrites() || nowNs - load.dueNs < 0 || byRequest.size() >= REPLY_BYTES_MAX / pageBytes)
        {
            return false;
        }
        if (!load.isHeld)
        {
            load.isHeld = true;
            load.waitingFor = RefusalCode.STORE_BEHIND;
            hold.accept(load.holding);
            return true;
        }
        // The request makes the seat the holder, so its release must survive a kill: here, or in a standby.
        final boolean isSafe = load.holding.isShared || spool.isWritten(load.holding.deferredRelease);
        if (isSafe)
        {
            load.waitingFor = load.pauseNs == 0 ? RefusalCode.STORE_AWAY : RefusalCode.SAVE_PENDING;
            load.requestId = routes.nextRequestId();
            byRequest.put(load.requestId, load);
            send(load, nowNs);
        }
        return isSafe;
    }

    private RefusalCode failureOf(final AccountLoad load, final long nowNs)
    {
        if (routes.table.isEmpty())
        {
            return RefusalCode.NO_WORLD_NODE;
        }
        if (load.refusals >= OwnerLane.ATTEMPTS_MAX || load.isBehindWrites() && load.lane.isAway())
        {
            return RefusalCode.STORE_AWAY;
        }
        return nowNs - load.deadlineNs >= 0 ? load.waitingFor : RefusalCode.NONE;
    }

    private void send(final AccountLoad load, final long nowNs)
    {
        load.nodeId = routes.send(load.holding.owner, load.attempts, load.request(routes.senderId), nowNs);
        load.dueNs = nowNs + SlotTable.REPEAT_NS;
    }

    void on(final OwnerReadDecoder page, final long nowNs)
    {
        final AccountLoad load = byRequest.get(page.requestId());
        if (load == null || load.holding.owner != page.owner())
        {
            return;
        }
        endRequest(load);
        load.dueNs = nowNs;
        switch (page.code())
        {
            case NONE -> onPage(load, page, nowNs);
            case SAVE_PENDING ->
            {
                load.pauseNs = Math.min(PAUSE_MAX_NS, Math.max(PAUSE_MIN_NS, 2 * load.pauseNs));
                load.dueNs = nowNs + load.pauseNs;
            }
            case STORE_AWAY ->
            {
                // Only this world node may have lost the database, as when it stops.
                load.refusals++;
                load.attempts++;
            }
            default -> end(load, page.code());
        }
    }

    private void onPage(final AccountLoad load, final OwnerReadDecoder page, final long nowNs)
    {
        load.add(page);
        load.pauseNs = 0;
        load.refusals = 0;
        load.deadlineNs = nowNs + RunClock.INSTANCE.stretch(WAIT_MAX_NS);
        pageBytes = Math.min(StoreLimits.MESSAGE_BYTES_MAX,
            Math.max(page.encodedLength(), Math.max(PAGE_BYTES_MIN, pageBytes - pageBytes / 8)));
        if (page.hasMore() != BooleanType.TRUE)
        {
            end(load, RefusalCode.NONE);
            watches.start(load.holding, load.entry, load.account(), nowNs);
        }
    }

    private void end(final AccountLoad load, final RefusalCode code)
    {
        cancel(load.holding);
        (code == RefusalCode.NONE ? counters.loads : counters.loadsFailed).incrementRelease();
        load.holding.client.replies.add(
            new StoreReply(load.holding, code, code == RefusalCode.NONE ? load.account() : null, null)
            .at(load.entry, null));
    }

    private void endRequest(final AccountLoad load)
    {
        byRequest.remove(load.requestId);
        load.nodeId = SlotTable.NO_NODE;
    }
}
