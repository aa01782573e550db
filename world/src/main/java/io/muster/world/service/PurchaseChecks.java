package io.muster.world.service;

import io.muster.world.purchase.InvalidReceipt;
import io.muster.world.purchase.Sale;
import io.muster.world.purchase.Seller;
import io.muster.world.purchase.StoreName;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Asks a store again about a purchase whose news it does not list: until it is paid, and then for a refund by the
 * studio. The pauses grow with the age of the task, which lies at the owner of the sale's key.
 */
record PurchaseChecks(ServiceParts parts)
{
    /** The names of the tasks, which are stored. */
    private static final String PAYMENT = "payment";
    private static final String ORDER = "order";

    private static final long PAYMENT_PAUSE_MS_MIN = TimeUnit.MINUTES.toMillis(1);
    private static final long PAYMENT_PAUSE_MS_MAX = TimeUnit.HOURS.toMillis(1);
    /** A product may be ordered a year in advance. */
    private static final long PAYMENT_AGE_MS_MAX = TimeUnit.DAYS.toMillis(400);
    /** The time in which the buyer's own client may still redeem a purchase that another account has shown. */
    private static final long BUYER_WAIT_MS = TimeUnit.MINUTES.toMillis(10);
    /** These give 13 requests for an order. */
    private static final long ORDER_PAUSE_MS_MIN = TimeUnit.HOURS.toMillis(6);
    private static final long ORDER_PAUSE_MS_MAX = TimeUnit.DAYS.toMillis(30);
    private static final long ORDER_AGE_MS_MAX = TimeUnit.DAYS.toMillis(180);

    /** Redeems a sale for an account once it is paid. */
    CompletableFuture<Void> awaitPayment(final long accountId, final Sale sale)
    {
        return begin(PAYMENT, accountId, sale, PAYMENT_PAUSE_MS_MIN);
    }

    /** Redeems a paid sale for its buyer, unless the buyer does that soon. */
    CompletableFuture<Void> awaitBuyer(final long accountId, final Sale sale)
    {
        return begin(PAYMENT, accountId, sale, BUYER_WAIT_MS);
    }

    /** Google lists a refund by the studio only if that has also revoked the order. */
    CompletableFuture<Void> watchOrder(final Sale sale)
    {
        return sale.store() != StoreName.GOOGLE ? Futures.DONE : begin(ORDER, 0, sale, ORDER_PAUSE_MS_MIN);
    }

    /** Two calls side by side may store two tasks, which does no harm. */
    private CompletableFuture<Void> begin(final String name, final long accountId, final Sale sale, final long pauseMs)
    {
        final long owner = Purchases.ownerOf(sale.key());
        return !parts.purchases.isAtLevelEight() ? Futures.DONE : Books.read(parts.store, owner).thenCompose((books) ->
            books.waiting(name) != null ? Futures.DONE : parts.commit(owner, new Task(Task.Sort.CHECK,
            parts.environment.nextId(), 0, parts.nowMs(), accountId, name, Task.textOf(sale), null, null, 0)
            .put(parts.nowMs() + pauseMs, name)));
    }

    CompletableFuture<Reply> run(final long owner, final StoredTask work)
    {
        final Task task = work.task();
        final Sale sale = Task.read(task.text(), Sale.class);
        final long ageMs = parts.nowMs() - task.timeMs();
        return (task.name().equals(ORDER) ? checkOrder(sale, ageMs) : checkPayment(task.account(), sale, ageMs))
            .thenCompose((pauseMs) -> pauseMs == 0 ? parts.commit(owner, Books.delete(work.document())) :
            parts.commit(owner, Books.delete(work.document()),
            work.put(task.renewed(task.text()), parts.nowMs() + pauseMs)))
            .thenApply((ignored) -> Reply.OVER);
    }

    /** Returns the pause before the next check, or 0 for none. */
    private CompletableFuture<Long> checkPayment(final long accountId, final Sale sale, final long ageMs)
    {
        return parts.purchases.ask(sale.store(), (seller) -> seller.verify(sale.proof())).handle((paid, error) ->
            error == null ? parts.purchases.redeem(accountId, paid).thenApply((ignored) -> 0L) :
            Futures.of(error.getCause() instanceof InvalidReceipt || ageMs > PAYMENT_AGE_MS_MAX ?
            0 : Math.clamp(ageMs / 4, PAYMENT_PAUSE_MS_MIN, PAYMENT_PAUSE_MS_MAX))).thenCompose((it) -> it);
    }

    private CompletableFuture<Long> checkOrder(final Sale sale, final long ageMs)
    {
        return parts.purchases.ask(sale.store(), (seller) -> seller.isRefunded(sale)).handle((isRefunded, away) ->
            away == null && isRefunded ?
            parts.purchases.note(new Seller.Refund(sale.key(), parts.nowMs(), false)).thenApply((ignored) -> 0L) :
            Futures.of(ageMs > ORDER_AGE_MS_MAX ? 0 :
            Math.clamp(away == null ? ageMs : 0, ORDER_PAUSE_MS_MIN, ORDER_PAUSE_MS_MAX))).thenCompose((it) -> it);
    }
}
