package io.muster.world.service;

import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.purchase.Seller;
import io.muster.world.purchase.StoreName;
import io.muster.world.store.Change;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Asks each store for its refunds, so that a server needs no public address for them. */
final class RefundPolls
{
    /** Has a document for each store, with the time of its last complete poll. */
    private static final long OWNER = Owners.ofService("refunds");
    private static final long PAUSE_NS = TimeUnit.MINUTES.toNanos(1);
    /** A store may list a refund late. */
    private static final long OVERLAP_MS = TimeUnit.HOURS.toMillis(6);

    private final ServiceParts parts;
    private CompletableFuture<Void> round;
    private long roundNs;

    RefundPolls(final ServiceParts parts)
    {
        this.parts = parts;
    }

    void poll(final long nowNs)
    {
        if (round == null || round.isDone() && Math.abs(nowNs - roundNs) >= PAUSE_NS)
        {
            roundNs = nowNs;
            round = Futures.all(parts.environment.outside().sellers().stores().stream()
                .filter((it) -> it != StoreName.PRETENDED).toList(), this::ask);
        }
    }

    private CompletableFuture<Void> ask(final StoreName store)
    {
        final long beganMs = parts.nowMs();
        final List<Seller.Refund> refunds = new ArrayList<>();
        return Books.read(parts.store, OWNER)
            .thenApply((books) ->
            books.has(store.name()) ? Task.read(books.get(store.name()).contents(), Long.class) : 0L)
            .thenCompose((lastMs) -> parts.purchases.ask(store, (seller) ->
            {
                seller.addRefunds(lastMs - OVERLAP_MS, refunds);
                return true;
            })).exceptionally((away) -> false)
            .thenCompose((isWhole) -> Futures.each(refunds, parts.purchases::note).thenCompose((ignored) -> !isWhole ?
            Futures.DONE : parts.commit(OWNER,
            Change.put(StoreLimits.SERVICES, store.name(), StoreLimits.ANY_VERSION, Task.bytesOf(beganMs)))));
    }
}
