package io.muster.world.service;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Starts the rounds of work, one at a time for each owner. One world node searches for the work whose time has come,
 * but two that search do no harm. Thread-safe.
 */
final class DueWork
{
    private static final int OWNERS_MAX = 256;
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    /** A round that has read more tasks in vain is followed by a pause of a millisecond for each of them. */
    private static final int UNTRIED_MAX = 32;
    private static final long ROUND_PAUSE_MS_MAX = 5_000;

    /** The next seat waits so long for the work that the last seat has held up: half the time of a seat's load. */
    private static final long SEAT_WAIT_MS = 2_500;
    /** A load gets a reply within this time, or its game node would take this node for dead. */
    private static final long LOAD_REPLY_MS = 500;

    /** The owners whose work runs, each with its next round or null. A slow owner so holds up no search. */
    private final Map<Long, CompletableFuture<Void>> visited = new HashMap<>();
    private final Set<Long> unseated = ConcurrentHashMap.newKeySet();
    private final Map<Long, CompletableFuture<?>> betweenSeats = new ConcurrentHashMap<>();
    private final ServiceParts parts;

    private CompletableFuture<Boolean> search = Futures.of(false);
    private long searchNs;

    DueWork(final ServiceParts parts)
    {
        this.parts = parts;
    }

    /** Only the agent calls this method. */
    void poll(final long nowNs)
    {
        if (search.isDone() && (Math.abs(nowNs - searchNs) >= PAUSE_NS || search.join() && visits() < OWNERS_MAX / 2))
        {
            searchNs = nowNs;
            search = parts.store.dueOwners(parts.nowMs() + 1, OWNERS_MAX + visits()).thenApply((owners) ->
            {
                final List<Long> fresh = unvisited(owners);
                fresh.forEach(this::visit);
                return fresh.size() >= OWNERS_MAX / 2;
            });
        }
    }

    private synchronized int visits()
    {
        return visited.size();
    }

    private synchronized List<Long> unvisited(final List<Long> owners)
    {
        return owners.stream().filter((it) -> !visited.containsKey(it))
            .limit(Math.max(0, 4 * OWNERS_MAX - visited.size())).toList();
    }

    /** Does the due work of an owner. The future completes with a round that began after this call, and never fails. */
    CompletableFuture<Void> visit(final long owner)
    {
        synchronized (this)
        {
            if (visited.containsKey(owner))
            {
                return visited.computeIfAbsent(owner, (same) -> new CompletableFuture<>());
            }
            visited.put(owner, null);
        }
        return start(owner, new CompletableFuture<>());
    }

    private CompletableFuture<Void> start(final long owner, final CompletableFuture<Void> done)
    {
        new WorkRound(parts, owner, unseated.remove(owner)).start().thenCompose((untried) ->
        {
            done.complete(null);
            return untried > UNTRIED_MAX ? parts.pauses.of(Math.min(untried, ROUND_PAUSE_MS_MAX)) : Futures.DONE;
        }).thenRun(() ->
        {
            takeNext(owner).ifPresent((next) -> start(owner, next));
            parts.outbox.wake();
        });
        return done;
    }

    private synchronized Optional<CompletableFuture<Void>> takeNext(final long owner)
    {
        return Optional.ofNullable(visited.remove(owner, null) ? null : visited.put(owner, null));
    }

    /** Does the work that has waited for room. */
    void onDocumentsRemoved(final long owner)
    {
        unseated.add(owner);
        visit(owner);
    }

    /** Does the work that has waited for the documents of a seat. */
    void onSeatEnded(final long accountId)
    {
        unseated.add(accountId);
        final CompletableFuture<?> round = CompletableFuture.anyOf(visit(accountId), parts.pauses.of(SEAT_WAIT_MS));
        betweenSeats.put(accountId, round);
        round.thenRun(() -> betweenSeats.remove(accountId, round));
    }

    /** True if a seat may load. A player who goes from game to game would otherwise never get that work. */
    CompletableFuture<Boolean> beforeSeat(final long accountId)
    {
        final CompletableFuture<?> round = betweenSeats.get(accountId);
        return round == null ? Futures.of(true) :
            CompletableFuture.anyOf(round, parts.pauses.of(LOAD_REPLY_MS)).thenApply((ignored) -> round.isDone());
    }
}
