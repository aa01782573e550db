package io.muster.world.service;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.Trigger;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.game.limit.CallRules;
import io.muster.node.limit.KeyedRateLimit;
import io.muster.node.limit.RateLimit;
import io.muster.world.purchase.InvalidReceipt;
import io.muster.world.purchase.PretendedStore;
import io.muster.world.purchase.Sale;
import io.muster.world.purchase.Seller;
import io.muster.world.purchase.Sellers;
import io.muster.world.purchase.StoreName;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.Document;
import io.muster.world.store.ListKey;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Takes a purchase from its verification to its acknowledgement, and to a refund.
 * <p>
 * The commit that redeems a purchase claims its key, and stores its hook. The owner of that key then keeps the buyer,
 * and the store's latest word on a refund. Each change of either leaves a task there, which waits for the last hook.
 */
final class Purchases
{
    private static final String BOUGHT = "purchase";
    private static final String REFUND = "refund";
    /** After so many delays, operators see an acknowledgement that fails. */
    private static final int QUIET_DELAYS_MAX = 8;

    /** The stores limit the requests of an app, so a player with invented receipts must not use them up. */
    private final KeyedRateLimit checks = new KeyedRateLimit(RateLimit.of(10, Duration.ofMinutes(1), 50), 65_536);
    private final ServiceParts parts;

    /** @param hookId of the last hook. @param isRefunded what that hook has told the account. */
    private record Bought(long accountId, Sale sale, long hookId, boolean isRefunded)
    {
    }

    Purchases(final ServiceParts parts)
    {
        this.parts = parts;
    }

    /** Returns the name of the document that claims a sale. No key of {@code Call.claim} has such a name. */
    static String claimOf(final String key)
    {
        return Reservations.nameOf(key.getBytes(UTF_8)).replace("key ", "buy ");
    }

    /** Returns the argument of a hook. */
    static String purchaseOf(final Sale sale)
    {
        return Task.JSON.<ObjectNode>valueToTree(sale).remove(List.of("key", "proof", "buyer")).toString();
    }

    /** Returns a {@link Sale}, or a code with its detail. */
    CompletableFuture<Object> verdictOn(final long accountId, final StoreName store, final String proof)
    {
        final Sellers sellers = parts.environment.outside().sellers();
        if (store == StoreName.PRETENDED && !sellers.stores().contains(store))
        {
            return Futures.of(refusal(RefusalCode.RECEIPT_INVALID, "this server has no pretended store"));
        }
        if (store == StoreName.PRETENDED && CallRules.pretendedRefundOf(proof) != null)
        {
            return note(new Seller.Refund(PretendedStore.keyOf(CallRules.pretendedRefundOf(proof)), 1, false))
                .thenApply((ignored) -> refusal(RefusalCode.RECEIPT_INVALID, "the purchase is refunded"));
        }
        if (store != StoreName.PRETENDED && checks.tryTake(accountId, parts.agent.nowNs()) != 0)
        {
            return Futures.of(refusal(RefusalCode.RECEIPT_UNCHECKED, "the account has sent too many receipts"));
        }
        return ask(store, (seller) -> seller.verify(proof)).handle((sale, error) -> error != null ?
            refusal(error.getCause() instanceof InvalidReceipt ? RefusalCode.RECEIPT_INVALID :
            RefusalCode.RECEIPT_UNCHECKED, error.getCause() instanceof InvalidReceipt it ? it.getMessage() : "") :
            sale.buyer().isEmpty() || sale.buyer().equalsIgnoreCase(CallRules.purchaseTokenOf(accountId)) ? sale :
            refusal(RefusalCode.RECEIPT_INVALID, "the purchase is of another account"));
    }

    <T> CompletableFuture<T> ask(final StoreName store, final Sellers.SellerWork<T> work)
    {
        return parts.agent.adopt(parts.environment.outside().sellers().ask(store, work));
    }

    private static Object refusal(final RefusalCode code, final String detail)
    {
        return Map.of("code", code.name(), "detail", detail);
    }

    /** Does the task of a redeemed purchase, which has the id of its hook. */
    CompletableFuture<Void> keep(final long accountId, final Task purchase)
    {
        final Sale sale = Task.read(purchase.text(), Sale.class);
        return change(purchase.account(), Change.put(StoreLimits.SERVICES, BOUGHT,
            StoreLimits.ABSENT, Task.bytesOf(new Bought(accountId, sale, purchase.id(), false))))
            .thenAccept((code) -> Futures.require(code == RefusalCode.VERSION_CONFLICT ? RefusalCode.NONE : code));
    }

    /** Notes what a store says, unless it has said something later. Nobody may have redeemed the purchase yet. */
    CompletableFuture<Void> note(final Seller.Refund refund)
    {
        final long owner = Owners.ofService(claimOf(refund.key()));
        return Books.read(parts.store, owner).thenCompose((books) ->
            books.has(REFUND) && refundIn(books).timeMs() >= refund.timeMs() ? Futures.DONE : change(owner,
            Change.put(StoreLimits.SERVICES, REFUND, books.get(REFUND).version(), Task.bytesOf(refund)))
            .thenAccept(Futures::require));
    }

    private static Seller.Refund refundIn(final Books books)
    {
        return Task.read(books.get(REFUND).contents(), Seller.Refund.class);
    }

    private CompletableFuture<RefusalCode> change(final long owner, final Change change)
    {
        final Task follow =
            new Task(Task.Sort.FOLLOW, parts.environment.nextId(), 0, parts.nowMs(), 0, "", "", null, null, 0);
        return parts.store.commit(Commit.of(owner, change, follow.put(parts.nowMs()))).thenApply((outcome) ->
        {
            parts.due.visit(owner);
            return outcome.code();
        });
    }

    /** Does the task that follows a change. @return NONE if the task is over. */
    CompletableFuture<Reply> follow(final long owner, final StoredTask work)
    {
        return Books.read(parts.store, owner).thenCompose((books) ->
        {
            if (!books.has(BOUGHT))
            {
                return end(owner, work);
            }
            final Bought bought = Task.read(books.get(BOUGHT).contents(), Bought.class);
            final boolean isRefunded = books.has(REFUND) && !refundIn(books).isReversed();
            return Books.readWithInbox(parts.store, bought.accountId).thenCompose((account) ->
                Stream.concat(books.work().stream(), account.work().stream()).map(StoredTask::task)
                .anyMatch((it) -> it.id() == bought.hookId && it.kind() != Task.Sort.PURCHASE) ?
                Futures.of(Reply.of(RefusalCode.SERVICES_AWAY)) : wasApplied(bought).thenCompose((isApplied) ->
                isApplied && isRefunded != bought.isRefunded ? tell(owner, work, books.get(BOUGHT), bought) :
                isApplied && !isRefunded ? acknowledge(owner, work, bought.sale) : end(owner, work)));
        });
    }

    /** False after a cancellation or an erasure. Then the store may refund the player, who has nothing to return. */
    private CompletableFuture<Boolean> wasApplied(final Bought bought)
    {
        return parts.store.find(new ListKey(bought.accountId, StoreLimits.PURCHASES), bought.hookId).thenApply((page) ->
        {
            Futures.requireUnlessDeleted(page.code());
            return !page.entries().isEmpty();
        });
    }

    /** The reversal of a refund is a purchase again. */
    private CompletableFuture<Reply> tell(
        final long owner, final StoredTask work, final Document document, final Bought bought)
    {
        final Trigger trigger = bought.isRefunded ? Trigger.PURCHASED : Trigger.REFUNDED;
        final Task hook = Task.run(parts.environment.nextId(), parts.nowMs(), trigger, "", purchaseOf(bought.sale));
        final Change send = hook.as(Task.Sort.SEND, hook.id(), bought.accountId).put(parts.nowMs() + Plan.GRACE_MS);
        return parts.commit(owner, Books.delete(work.document()), send,
            Change.put(StoreLimits.SERVICES, BOUGHT, document.version(),
            Task.bytesOf(new Bought(bought.accountId, bought.sale, hook.id(), !bought.isRefunded))))
            .thenCompose((ignored) -> parts.deliveries.deliverAll(owner, List.of(send)))
            .thenApply((ignored) -> Reply.OVER);
    }

    private CompletableFuture<Reply> acknowledge(final long owner, final StoredTask work, final Sale sale)
    {
        return sale.store() == StoreName.PRETENDED ? end(owner, work) :
            ask(sale.store(), (seller) ->
            {
                seller.acknowledge(sale);
                return true;
            }).exceptionally((away) -> false).thenCompose((isDone) -> isDone ? end(owner, work) : Futures.of(new Reply(
            work.task().delays() < QUIET_DELAYS_MAX ? RefusalCode.STORE_AWAY : RefusalCode.RECEIPT_UNCHECKED,
            sale.store() + " has not taken the acknowledgement of " + sale.id(), 0)));
    }

    private CompletableFuture<Reply> end(final long owner, final StoredTask work)
    {
        return parts.commit(owner, Books.delete(work.document())).thenApply((it) -> Reply.OVER);
    }
}
