package io.muster.world.service;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Starts the rounds of work, one at a time for each owner. One world node searches for the work whose time has come,
 * but two that search do no harm.
 */
final class DueWork
{
    private static final int OWNERS_MAX = 256;
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    /** A round is followed by a pause of a millisecond for so many tasks that it has read in vain. */
    private static final int UNTRIED_PER_MS = 32;

    /** The next seat waits so long for the work that the last seat has held up: half the time of a seat's load. */
    private static final long SEAT_WAIT_MS = 2_500;
    /** A load gets a reply within this time, or its game node would take this node for dead. */
    private static final long LOAD_REPLY_MS = 500;

    /** An item is true if work may have stopped waiting for a seat or for room. A slow owner holds up no search. */
    private final OwnerLanes<Boolean, Void> rounds = new OwnerLanes<>(Integer.MAX_VALUE, this::serve);
    private final Map<Long, CompletableFuture<?>> betweenSeats = new HashMap<>();
    private final ServiceParts parts;

    private CompletableFuture<Boolean> search = Futures.of(false);
    private long searchNs;

    DueWork(final ServiceParts parts)
    {
        this.parts = parts;
    }

    void poll(final long nowNs)
    {
        if (search.isDone() &&
            (Math.abs(nowNs - searchNs) >= PAUSE_NS || search.join() && rounds.owners() < OWNERS_MAX / 2))
        {
            searchNs = nowNs;
            search = parts.store.dueOwners(parts.nowMs() + 1, OWNERS_MAX + rounds.owners()).thenApply((owners) ->
            {
                final List<Long> fresh = owners.stream().filter((it) -> rounds.size(it) == 0)
                    .limit(Math.max(0, 4 * OWNERS_MAX - rounds.owners())).toList();
                fresh.forEach(this::visit);
                return fresh.size() >= OWNERS_MAX / 2;
            });
        }
    }

    /** Does the due work of an owner. The future completes with a round that began after this call, and never fails. */
    CompletableFuture<Void> visit(final long owner)
    {
        return rounds.add(owner, false);
    }

    private CompletableFuture<List<Void>> serve(final long owner, final List<Boolean> visits)
    {
        return new WorkRound(parts, owner, visits.contains(true), () -> rounds.size(owner) > visits.size()).start()
            .thenCompose((untried) ->
            untried > UNTRIED_PER_MS ? parts.agent.pause(untried / UNTRIED_PER_MS) : Futures.DONE)
            .thenApply((ignored) -> Collections.nCopies(visits.size(), null));
    }

    /** Does the work that has waited for room, or for a seat. */
    CompletableFuture<Void> onDocumentsFreed(final long owner)
    {
        return rounds.add(owner, true);
    }

    /** Does the work that has waited for the documents of a seat. */
    void onSeatEnded(final long accountId)
    {
        final CompletableFuture<?> round =
            CompletableFuture.anyOf(onDocumentsFreed(accountId), parts.agent.pause(SEAT_WAIT_MS));
        betweenSeats.put(accountId, round);
        round.thenRun(() -> betweenSeats.remove(accountId, round));
    }

    /** True if a seat may load. A player who goes from game to game would otherwise never get that work. */
    CompletableFuture<Boolean> beforeSeat(final long accountId)
    {
        parts.copies.take(accountId);
        final CompletableFuture<?> round = betweenSeats.get(accountId);
        return round == null ? Futures.of(true) :
            CompletableFuture.anyOf(round, parts.agent.pause(LOAD_REPLY_MS)).thenApply((ignored) -> round.isDone());
    }
}
