package io.muster.game.store;

import io.muster.codecs.OwnerWrittenDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.WriteOwnerDecoder;
import io.muster.codecs.WriteResult;
import io.muster.codecs.world.SlotTable;
import io.muster.codecs.world.StoreLimits;
import io.muster.game.WriteOutcome;
import io.muster.game.journal.MessageConverter;
import io.muster.game.spool.Spool;
import io.muster.game.spool.SpoolEntry;
import io.muster.game.store.OwnerLane.Attempt;
import io.muster.game.store.OwnerLane.SpooledWrite;
import io.muster.node.error.ErrorCode;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongHashSet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Sends the writes of the spool: one of each owner at a time, and owners in parallel. A write is repeated with the same
 * id until it has a result, and leaves the spool only then, or when an operator skips it.
 */
final class OwnerWrites
{
    /** A smaller write counts as so many bytes, so that the limit of the spool also bounds its index in memory. */
    static final int COUNTED_BYTES_MIN = 512;
    /** Owners in one list; the gauge counts them all. */
    static final int LISTED_MAX = 1_000;
    /** The writes that the list shows of an owner for which one decision covers them all. */
    private static final int DESCRIBED_MAX = 50;

    final KeptOutcomes outcomes;
    private final Spool spool;
    private final WorldRoutes routes;
    private final StoreCounters counters;
    private final StoreEnvironment environment;
    private final WriteWindow window;
    private final LedgerWatches watches;
    private final Long2ObjectHashMap<OwnerLane> lanes = new Long2ObjectHashMap<>();
    private final List<OwnerLane> awaitingSync = new ArrayList<>();
    private final Set<OwnerLane> parked = new LinkedHashSet<>();
    /** The seats whose writes an operator has let pass with a gap in their numbers. */
    private final LongHashSet seatsWithGaps = new LongHashSet();
    private long count;
    private long bytes;

    OwnerWrites(
        final Spool spool, final WorldRoutes routes, final StoreCounters counters, final StoreEnvironment environment,
        final LedgerWatches watches)
    {
        this.spool = spool;
        this.routes = routes;
        this.counters = counters;
        this.environment = environment;
        this.watches = watches;
        outcomes = new KeptOutcomes(spool, environment);
        window = new WriteWindow(environment.clock().nanoTime());
    }

    /** Queues an entry of the spool behind the other writes of its owner. */
    SpooledWrite add(final SpoolEntry entry, final Holding holding, final long gameNumber)
    {
        final OwnerLane lane = lanes.computeIfAbsent(entry.owner(), (final long owner) -> new OwnerLane(owner));
        lane.writes.add(new SpooledWrite(entry, holding, gameNumber));
        count++;
        bytes += Math.max(COUNTED_BYTES_MIN, entry.length());
        if (lane.writes.size() == 1)
        {
            schedule(lane);
        }
        return lane.writes.getLast();
    }

    /** True if the next write of an owner waits only for a sync. */
    boolean awaitsSync()
    {
        return !awaitingSync.isEmpty();
    }

    void onSynced()
    {
        awaitingSync.forEach(window::add);
        awaitingSync.clear();
    }

    /** Repeats the writes without a reply, and sends what the window allows. @return work done. */
    int send(final long nowNs)
    {
        int work = 0;
        for (OwnerLane lane = window.oldestInFlight();
            lane != null && nowNs - lane.attempt.sentNs() >= SlotTable.REPEAT_NS; lane = window.oldestInFlight())
        {
            routes.onSilent(lane.attempt.nodeId(), nowNs);
            repeat(lane, nowNs);
        }
        while (!routes.table.isEmpty())
        {
            final OwnerLane lane = window.next(nowNs);
            if (lane == null)
            {
                break;
            }
            send(lane, nowNs);
            work++;
        }
        return work;
    }

    private void send(final OwnerLane lane, final long nowNs)
    {
        final byte[] message = spool.read(lane.first());
        final WriteOwnerDecoder write = WriteMessages.decode(message);
        final boolean isForeign = lane.first().storeId() != routes.storeId;
        final boolean hasChanges = write.changes().count() > 0;
        if (isForeign && lane.allowedStoreId != routes.storeId && hasChanges)
        {
            park(lane, RefusalCode.STORE_FOREIGN);
            return;
        }
        final long requestId = routes.nextRequestId();
        WriteMessages.address(message, requestId, routes.senderId,
            hasChanges && !isForeign && !seatsWithGaps.contains(write.writer()));
        final int nodeId = routes.send(lane.owner, lane.failures, message, nowNs);
        lane.attempt =
            new Attempt(requestId, write.writer(), write.number(), nodeId, message.length, nowNs, lane.isAway());
        window.onSent(lane);
    }

    /** Repeats at once what was sent to a node that has left the table. */
    void onTableChanged(final long nowNs)
    {
        window.allInFlight().stream().filter((lane) -> !routes.table.contains(lane.attempt.nodeId()))
            .forEach((lane) -> repeat(lane, nowNs));
    }

    void on(final OwnerWrittenDecoder reply, final long nowNs)
    {
        final OwnerLane lane = lanes.get(reply.owner());
        final Attempt attempt = lane == null ? null : lane.attempt;
        if (attempt == null || attempt.writer() != reply.writer() || attempt.number() != reply.number())
        {
            return;
        }
        if (reply.result() == WriteResult.UNKNOWN)
        {
            if (attempt.requestId() == reply.requestId() && window.isInFlight(lane))
            {
                repeat(lane, nowNs);
            }
            return;
        }

        window.onResult(lane);
        lane.failures = 0;
        if (reply.code() == RefusalCode.STORE_OLDER && lane.dropsAhead)
        {
            drop(lane);
            return;
        }
        if (reply.code() == RefusalCode.STORE_REJECTED || reply.code() == RefusalCode.WRITE_DIVERGED ||
            reply.code() == RefusalCode.STORE_OLDER)
        {
            park(lane, reply.code());
            return;
        }
        counters.count(reply.result());
        final SpooledWrite write = lane.writes.element();
        final boolean isKept = write.holding != null && write.holding.keepsOutcomes;
        if (isKept)
        {
            outcomes.add(reply, routes.storeId);
        }
        if (write.holding != null)
        {
            deliver(write.holding, write.gameNumber, reply);
        }
        finish(lane, isKept);
    }

    /** Passes the store's reply to the instance of a seat. */
    void deliver(final Holding holding, final long gameNumber, final OwnerWrittenDecoder reply)
    {
        final Map<String, Long> balances = new HashMap<>();
        for (final OwnerWrittenDecoder.BalancesDecoder balance : reply.balances())
        {
            balances.put(balance.asset(), balance.amount());
        }
        final RefusalCode code =
            reply.version() == StoreLimits.VERSION_FORGOTTEN ? RefusalCode.OUTCOME_LOST : reply.code();
        watches.deliver(Math.max(0, reply.lastEntry()), reply.newEntries(),
            outcomeOf(holding, gameNumber, code, Math.max(0, reply.version()), balances));
    }

    private static StoreReply outcomeOf(
        final Holding holding, final long gameNumber, final RefusalCode code, final long version,
        final Map<String, Long> balances)
    {
        return new StoreReply(holding, code, null,
            new WriteOutcome(gameNumber, holding.owner, MessageConverter.cause(code), version, balances));
    }

    private void repeat(final OwnerLane lane, final long nowNs)
    {
        counters.repeats.incrementRelease();
        window.onFailure(lane, nowNs);
    }

    /** @param isOutcomeKept true if the next write, with which the store forgets the outcome, must wait for a sync. */
    private void finish(final OwnerLane lane, final boolean isOutcomeKept)
    {
        final SpooledWrite write = lane.writes.remove();
        lane.attempt = null;
        lane.finished++;
        count--;
        bytes -= Math.max(COUNTED_BYTES_MIN, write.entry.length());
        spool.remove(write.entry);
        if (lane.writes.isEmpty())
        {
            lanes.remove(lane.owner);
        }
        else if (isOutcomeKept)
        {
            awaitingSync.add(lane);
        }
        else
        {
            schedule(lane);
        }
    }

    private void schedule(final OwnerLane lane)
    {
        if (spool.isSynced(lane.first()))
        {
            window.add(lane);
        }
        else
        {
            awaitingSync.add(lane);
        }
    }

    private void park(final OwnerLane lane, final RefusalCode code)
    {
        lane.attempt = null;
        lane.parkedCode = code;
        lane.parkedMs = environment.epochClock().time();
        parked.add(lane);
        environment.log().accept(ErrorCode.OWNER_PARKED.code() + " the writes of the account " + lane.owner +
            " are parked with " + code + "; see ./muster store parked");
    }

    List<ParkedOwner> parked()
    {
        return parked.stream().limit(LISTED_MAX).map(this::describe).toList();
    }

    /** Sends the first write of a parked owner again. @return the owner as it was, or nothing if it is not parked. */
    List<ParkedOwner> retry(final long owner)
    {
        return unpark(owner, (lane) ->
        {
            lane.allowedStoreId = lane.parkedCode == RefusalCode.STORE_FOREIGN ? routes.storeId : lane.allowedStoreId;
            if (lane.parkedCode == RefusalCode.STORE_OLDER)
            {
                seatsWithGaps.add(describe(lane).writer());
            }
            schedule(lane);
        });
    }

    /** Drops the first write of a parked owner. @return the owner as it was, or nothing if it is not parked. */
    List<ParkedOwner> skip(final long owner)
    {
        return unpark(owner, (lane) ->
        {
            lane.dropsAhead = lane.parkedCode == RefusalCode.STORE_OLDER;
            if (!lane.dropsAhead)
            {
                seatsWithGaps.add(describe(lane).writer());
            }
            drop(lane);
        });
    }

    private void drop(final OwnerLane lane)
    {
        environment.log().accept("an operator has skipped a write: " + describe(lane));
        counters.skipped.incrementRelease();
        final SpooledWrite write = lane.writes.element();
        if (write.holding != null)
        {
            watches.deliver(0, 0, outcomeOf(write.holding, write.gameNumber, RefusalCode.STORE_REJECTED, 0, Map.of()));
        }
        finish(lane, false);
    }

    private List<ParkedOwner> unpark(final long owner, final Consumer<OwnerLane> action)
    {
        final OwnerLane lane = lanes.get(owner);
        if (!parked.remove(lane))
        {
            return List.of();
        }
        final ParkedOwner before = describe(lane);
        lane.failures = 0;
        action.accept(lane);
        lane.parkedCode = RefusalCode.NONE;
        return List.of(before);
    }

    private ParkedOwner describe(final OwnerLane lane)
    {
        final WriteOwnerDecoder write = WriteMessages.decode(spool.read(lane.first()));
        final List<String> changes = lane.writes.stream()
            .limit(lane.parkedCode == RefusalCode.STORE_OLDER ? DESCRIBED_MAX : 1)
            .flatMap((it) -> WriteMessages.describe(WriteMessages.decode(spool.read(it.entry))).stream()).toList();
        return new ParkedOwner(lane.owner, lane.parkedCode, lane.writes.size(), lane.parkedMs, write.instanceId(),
            write.writer(), write.number(), changes);
    }

    /** Returns the lane of an owner for which a join waits, or null if the spool has no write of that owner. */
    OwnerLane hurry(final long owner)
    {
        final OwnerLane lane = lanes.get(owner);
        if (lane != null)
        {
            window.hurry(lane);
        }
        return lane;
    }

    /** True if the next result for the owner of a seat is an outcome for the instance of that seat. */
    boolean awaitsOutcome(final Holding seat)
    {
        final OwnerLane lane = lanes.get(seat.owner);
        final Holding writer = lane == null || parked.contains(lane) ? null : lane.writes.element().holding;
        return writer != null && writer.instanceId == seat.instanceId;
    }

    /** True if an owner that is not parked has writes. */
    boolean isWaiting()
    {
        return lanes.size() > parked.size();
    }

    long bytes()
    {
        return bytes;
    }

    /** Returns the epoch time of the oldest write of the owners that are not parked. Visits all lanes. */
    long oldestMs()
    {
        return lanes.values().stream().filter((lane) -> lane.parkedCode == RefusalCode.NONE)
            .mapToLong((lane) -> lane.first().timeMs()).min().orElse(Long.MAX_VALUE);
    }

    void publishGauges()
    {
        counters.bytes.setRelease(bytes);
        counters.writes.setRelease(count);
        counters.parkedOwners.setRelease(parked.size());
    }
}
