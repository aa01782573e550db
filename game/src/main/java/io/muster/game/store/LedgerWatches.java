package io.muster.game.store;

import io.muster.codecs.BalancesReportedDecoder;
import io.muster.codecs.LedgerReadDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ReadLedgerEncoder;
import io.muster.codecs.world.SlotTable;
import io.muster.game.Account;
import org.agrona.ExpandableArrayBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads the ledgers of the seats whose games handle changes from outside, and with them the read-only documents.
 * <p>
 * The store is the only source of these changes, and a report of the master only says when to read. So a lost report
 * delays a change, and a repeated report repeats nothing. A world node that dies may take reports with it, so each
 * new slot table causes a read of all ledgers. A slow poll covers all other losses, such as an outage of the masters.
 */
final class LedgerWatches
{
    private static final long POLL_NS = TimeUnit.SECONDS.toNanos(60);

    /** Requests without a reply. Further seats wait. */
    private static final int READS_MAX = 16;

    /** The wait for a reply doubles with each second attempt, so that a slow database is waited for. */
    private static final int DOUBLINGS_MAX = 3;

    private final WorldRoutes routes;
    private final Predicate<Holding> isWriting;

    /** An account has two watches while a seat loads before the previous seat is released. */
    private final Map<Long, List<LedgerWatch>> byOwner = new HashMap<>();

    /** A started watch is in one of these four, each with the oldest first. */
    private final Set<LedgerWatch> idle = new LinkedHashSet<>();
    private final Set<LedgerWatch> polled = new LinkedHashSet<>();
    private final Set<LedgerWatch> behind = new LinkedHashSet<>();
    private final Map<Long, LedgerWatch> byRequest = new LinkedHashMap<>();

    /** @param isWriting true if the instance of a seat has a write to that account in flight. */
    LedgerWatches(final WorldRoutes routes, final Predicate<Holding> isWriting)
    {
        this.routes = routes;
        this.isWriting = isWriting;
    }

    boolean isEmpty()
    {
        return byOwner.isEmpty();
    }

    /** Collects the reports for a seat from the beginning of its load, since a report may overtake the reply. */
    LedgerWatch add(final Holding holding)
    {
        final LedgerWatch watch = new LedgerWatch(holding);
        byOwner.computeIfAbsent(holding.owner, (owner) -> new ArrayList<>(1)).add(watch);
        return watch;
    }

    /** Starts the watch of a seat after an entry, unless that is {@link Holding#UNWATCHED}. */
    void start(final Holding holding, final long entry, final Account account, final long nowNs)
    {
        for (final LedgerWatch watch : of(holding.owner))
        {
            if (watch.holding == holding && entry != Holding.UNWATCHED)
            {
                watch.start(entry);
                watch.documents.start(account);
                rest(watch, nowNs);
            }
        }
    }

    void remove(final Holding holding)
    {
        final List<LedgerWatch> watches = of(holding.owner);
        watches.stream().filter((it) -> it.holding == holding).findFirst().ifPresent((watch) ->
        {
            watch.flush();
            Stream.of(watches, idle, polled, behind, byRequest.values()).forEach((it) -> it.remove(watch));
            byOwner.remove(holding.owner, List.of());
        });
    }

    /** Passes the outcome of a write to its instance, after the changes from outside that its balances include. */
    void deliver(final long lastEntry, final int newEntries, final StoreReply outcome)
    {
        for (final LedgerWatch watch : of(outcome.holding.owner))
        {
            if (watch.isStarted() && watch.holding.instanceId == outcome.instanceId())
            {
                watch.onOutcome(lastEntry, newEntries, outcome);
                wake(watch);
                return;
            }
        }
        outcome.holding.client.replies.add(outcome);
    }

    void on(final BalancesReportedDecoder report)
    {
        for (final LedgerWatch watch : of(report.accountId()))
        {
            watch.onReport(report.lastEntry());
            wake(watch);
        }
    }

    void onTableChanged()
    {
        byOwner.values().forEach((watches) -> watches.forEach((watch) -> watch.isStale = true));
        polled.addAll(idle);
        idle.clear();
    }

    void on(final LedgerReadDecoder page, final long nowNs)
    {
        final LedgerWatch watch = byRequest.remove(page.requestId());
        if (watch != null)
        {
            watch.attempts = 0;
            watch.on(page, isWriting.test(watch.holding));
            rest(watch, nowNs);
        }
    }

    /** Sends the requests that are due. A request without a reply queues again, so no shard blocks the others. */
    int poll(final long nowNs)
    {
        for (final LedgerWatch watch : byRequest.isEmpty() ? List.<LedgerWatch>of() : List.copyOf(byRequest.values()))
        {
            if (nowNs - watch.sinceNs >= SlotTable.REPEAT_NS << Math.min(watch.attempts / 2, DOUBLINGS_MAX))
            {
                byRequest.remove(watch.requestId);
                watch.attempts++;
                (watch.attempts == 1 && watch.isBehind() ? behind : polled).add(watch);
            }
        }
        while (!idle.isEmpty() && nowNs - first(idle).sinceNs >= POLL_NS)
        {
            polled.add(take(idle));
        }
        int sent = 0;
        // Polls leave half of the window to the seats that are known to be behind.
        for (; !routes.table.isEmpty() && (!behind.isEmpty() && byRequest.size() < READS_MAX ||
            !polled.isEmpty() && byRequest.size() < READS_MAX / 2); sent++)
        {
            send(take(behind.isEmpty() ? polled : behind), nowNs);
        }
        return sent;
    }

    private void send(final LedgerWatch watch, final long nowNs)
    {
        final ExpandableArrayBuffer request = new ExpandableArrayBuffer();
        watch.requestId = routes.nextRequestId();
        watch.sinceNs = nowNs;
        final int length = watch.documents.complete(new ReadLedgerEncoder()
            .wrapAndApplyHeader(request, 0, new MessageHeaderEncoder())
            .requestId(watch.requestId).owner(watch.holding.owner).afterEntry(watch.onRequest())
            .nodeId(routes.senderId));
        routes.send(watch.holding.owner, watch.attempts, Arrays.copyOf(request.byteArray(), length), nowNs);
        byRequest.put(watch.requestId, watch);
    }

    private void rest(final LedgerWatch watch, final long nowNs)
    {
        watch.sinceNs = nowNs;
        (watch.isBehind() ? behind : idle).add(watch);
    }

    private void wake(final LedgerWatch watch)
    {
        if (watch.isBehind() && (idle.remove(watch) || polled.remove(watch)))
        {
            behind.add(watch);
        }
    }

    private List<LedgerWatch> of(final long owner)
    {
        return byOwner.getOrDefault(owner, List.of());
    }

    private static LedgerWatch first(final Collection<LedgerWatch> watches)
    {
        return watches.iterator().next();
    }

    private static LedgerWatch take(final Set<LedgerWatch> watches)
    {
        final LedgerWatch watch = first(watches);
        watches.remove(watch);
        return watch;
    }
}
