package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.Trigger;
import io.muster.codecs.world.Owners;
import io.muster.world.link.ReadRefusal;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Prepares the erasure of an account: stops its calls, runs its hook, and does the work that others wait for. */
record Closings(ServiceParts parts, Consumer<String> warnings)
{
    /** The erasure waits so long for a hook that fails. The erasure is owed too, and the law may set it a term. */
    private static final long HOOK_WAIT_MS = TimeUnit.DAYS.toMillis(7);

    /** The future fails if this must be repeated. */
    CompletableFuture<Void> settle(final long accountId)
    {
        parts.copies.take(accountId);
        return Books.readWithInbox(parts.store, accountId).thenCompose((first) ->
        {
            Futures.require(parts.catalog.isKnown() ? RefusalCode.NONE : RefusalCode.SERVICES_AWAY);
            return first.waiting().isEmpty() && parts.catalog.methods().isEmpty() ? Futures.DONE :
                close(accountId, first).thenCompose((ignored) -> runHook(accountId, first))
                .thenCompose((ignored) -> Books.readWithInbox(parts.store, accountId))
                .thenCompose((books) -> finish(accountId, books.work()));
        });
    }

    private CompletableFuture<Void> close(final long accountId, final Books books)
    {
        return books.has(Books.CLOSED) ? Futures.DONE :
            parts.commit(accountId, Books.touch(Books.CLOSED), Books.touch(Books.FENCE));
    }

    private CompletableFuture<Void> runHook(final long accountId, final Books books)
    {
        final Trigger hook = Trigger.ACCOUNT_DELETED;
        if (!parts.catalog.has(hook) || books.work().stream().anyMatch((it) -> it.trigger() == hook))
        {
            return Futures.DONE;
        }
        return parts.inboxes.add(accountId, Task.run(Inboxes.DELETION_ID, parts.nowMs(), hook, "", "null"))
            .thenCompose((ignored) -> parts.due.visit(accountId));
    }

    /** Returns the sends and gifts that an owner has not taken, and does its work for others. */
    CompletableFuture<Void> finish(final long accountId, final List<StoredTask> all)
    {
        return Futures.each(all, (it) ->
            it.trigger() == null && it.task().kind() != Task.Sort.ARRIVED || it.task().account() == 0 ? Futures.DONE :
            (it.trigger() == null ? parts.gifts.giveBack(it.task().account(), accountId, it.task()) :
            parts.inboxes.giveBack(it.task().account(), accountId, it.task()))
            .thenCompose((ignored) -> parts.commit(accountId, Books.delete(it.document()))))
            .thenRun(() -> all.stream().filter((it) -> it.trigger() == Trigger.ACCOUNT_DELETED)
            .forEach((hook) -> giveUp(accountId, hook)))
            .thenCompose((ignored) -> Futures.each(all, (it) -> it.trigger() != null || it.isInInbox() ?
            Futures.DONE : deliver(accountId, it)));
    }

    /** The rounds of work go on with a request or a visit. A guild is erased a day later, so it need not wait. */
    private CompletableFuture<?> deliver(final long owner, final StoredTask work)
    {
        return switch (work.task().kind())
        {
            case ASK -> parts.asks.cancel(owner, work);
            case REQUEST, VISIT -> work.hasFailed() || !Owners.isAccount(owner) ?
                Futures.DONE : CompletableFuture.failedFuture(new ReadRefusal(RefusalCode.SERVICES_AWAY));
            default -> parts.deliveries.deliver(owner, work.document());
        };
    }

    private void giveUp(final long accountId, final StoredTask hook)
    {
        final boolean isHopeless = hook.cause() == RefusalCode.OWNER_FULL ||
            hook.cause() != RefusalCode.NONE && parts.nowMs() - hook.task().failure().sinceMs() >= HOOK_WAIT_MS;
        Futures.require(isHopeless ? RefusalCode.NONE : RefusalCode.SERVICES_AWAY);
        warnings.accept("account " + accountId + " is erased although its hook ACCOUNT_DELETED gets " + hook.cause());
    }
}
