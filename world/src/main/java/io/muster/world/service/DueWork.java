package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.Trigger;
import io.muster.world.link.ReadRefusal;
import io.muster.world.store.Commit;
import io.muster.world.store.Document;
import io.muster.world.store.DueNames;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/** Finds the work whose time has come, and does it. One world node searches, but two that search do no harm. */
final class DueWork
{
    private static final int OWNERS_MAX = 256;
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    /** Work that fails is put off by a time that doubles up to these limits: for a fault of the code, and otherwise. */
    private static final long FAULT_DELAY_MS_MAX = TimeUnit.MINUTES.toMillis(5);
    private static final long DELAY_MS_MAX = TimeUnit.SECONDS.toMillis(15);

    /** A timer or a hook that has not passed for so long is dropped. */
    private static final long GIVEN_UP_MS = TimeUnit.DAYS.toMillis(30);

    /** The owners whose work runs. A slow owner so holds up no search. */
    private final Set<Long> visited = ConcurrentHashMap.newKeySet();
    private final ServiceParts parts;
    private final Consumer<String> warnings;

    private CompletableFuture<Boolean> search = Futures.of(false);
    private long searchNs;

    DueWork(final ServiceParts parts, final Consumer<String> warnings)
    {
        this.parts = parts;
        this.warnings = warnings;
    }

    /** Only the agent calls this method. */
    void poll(final long nowNs)
    {
        if (search.isDone() &&
            (Math.abs(nowNs - searchNs) >= PAUSE_NS || search.join() && visited.size() < OWNERS_MAX / 2))
        {
            searchNs = nowNs;
            search = parts.store.dueOwners(parts.nowMs() + 1, OWNERS_MAX + visited.size()).thenApply((owners) ->
            {
                final List<Long> fresh =
                    owners.stream().filter((it) -> visited.size() < 4 * OWNERS_MAX && visited.add(it))
                    .toList();
                fresh.forEach(this::visit);
                return fresh.size() >= OWNERS_MAX / 2;
            });
        }
    }

    private void visit(final long owner)
    {
        Books.read(parts.store, owner).thenCompose((books) -> Futures.each(parts.deliveries.due(books),
            (it) -> Futures.DONE.thenCompose((ignored) -> parts.deliveries.deliver(owner, it)).handle((done, error) ->
            error == null ? Futures.DONE : putOff(owner, it, error)).thenCompose(Function.identity())))
            .whenComplete((ignored, error) ->
            {
                visited.remove(owner);
                parts.outbox.wake();
            });
    }

    private CompletableFuture<Void> putOff(final long owner, final Document document, final Throwable error)
    {
        final Task work = Task.of(document);
        final RefusalCode code = ReadRefusal.codeOf(error, RefusalCode.STORE_AWAY);
        if (work.kind() == Task.Sort.RUN && work.delays() > 100 && parts.nowMs() - work.timeMs() > GIVEN_UP_MS)
        {
            warnings.accept(work.name() + " of owner " + owner + " is dropped after 30 days of " + code);
            return parts.deliveries.commit(Commit.of(owner, Books.delete(document)));
        }
        final boolean isFault = code == RefusalCode.CALL_FAILED || code == RefusalCode.METHOD_UNKNOWN ||
            code == RefusalCode.DOCUMENT_UNREADABLE || code == RefusalCode.OWNER_FULL;
        final long delayMs =
            Math.min(isFault ? FAULT_DELAY_MS_MAX : DELAY_MS_MAX, 1_000L << Math.min(work.delays(), 20));
        return parts.store.commit(Commit.of(owner, Books.delete(document), work.with(work.hold(), work.delays() + 1)
            .put(parts.nowMs() + delayMs, DueNames.keyOf(document.name())))).thenApply((ignored) -> null);
    }

    /**
     * Prepares the erasure of an account: stops its calls, runs its hook, and does the work that others wait for. The
     * future fails if this must be repeated.
     */
    CompletableFuture<Void> settle(final long accountId)
    {
        return Books.read(parts.store, accountId).thenCompose((first) ->
        {
            Futures.require(parts.catalog.isKnown() ? RefusalCode.NONE : RefusalCode.SERVICES_AWAY);
            return first.waiting().isEmpty() && parts.catalog.methods().isEmpty() ? Futures.DONE : parts.deliveries
                .commit(Commit.of(accountId, Books.touch(Books.CLOSED), Books.touch(Books.FENCE)))
                .thenCompose((ignored) -> runHook(accountId))
                .thenCompose((ignored) -> Books.read(parts.store, accountId))
                .thenCompose((books) -> Futures.each(books.waiting(), (it) ->
                Task.of(it).kind() == Task.Sort.RUN ? Futures.DONE : parts.deliveries.deliver(accountId, it)));
        });
    }

    private CompletableFuture<Void> runHook(final long accountId)
    {
        if (!parts.catalog.has(Trigger.ACCOUNT_DELETED))
        {
            return Futures.DONE;
        }
        return parts.lanes.submit(new Request(accountId, Trigger.ACCOUNT_DELETED, "", "null", Request.KEYS, 0, null))
            .thenAccept((reply) -> Futures.require(reply.isAway() ? reply.code() : RefusalCode.NONE));
    }
}
