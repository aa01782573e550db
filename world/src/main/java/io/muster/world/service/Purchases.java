package io.muster.world.service;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.Capability;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.Trigger;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.game.limit.CallRules;
import io.muster.world.purchase.Sale;
import io.muster.world.purchase.Seller;
import io.muster.world.purchase.Sellers;
import io.muster.world.purchase.StoreName;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.Document;
import io.muster.world.store.ListKey;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Takes a verified purchase to its acknowledgement, and to a refund.
 * <p>
 * The commit that redeems a purchase claims its key, and stores its hook. The owner of that key then keeps the buyer,
 * and the store's words on refunds. Each change of either leaves a task there, which waits for the last hook. Each
 * further product of a bundle has a key of its own, to which the first passes the buyer and a refund.
 * <p>
 * What is refunded is counted in <i>parts</i>, of which one item has {@link Seller.Refund#WHOLE}.
 */
final class Purchases
{
    private static final String BOUGHT = "purchase";
    /** Has the latest word on the whole purchase. A refund of some items has this name, a space and its time. */
    private static final String REFUND = "refund";
    private static final long ITEM = Seller.Refund.WHOLE;
    /** After so many delays, operators see an acknowledgement or a refund that fails. */
    private static final int QUIET_DELAYS_MAX = 8;

    private final ServiceParts parts;

    /**
     * @param hookId     of the last hook.
     * @param isRefunded true if the hooks have told the account of a refund.
     * @param keptParts  what that refund has left to the account.
     */
    private record Bought(long accountId, Sale sale, long hookId, boolean isRefunded, long keptParts)
    {
        long refundedParts()
        {
            return isRefunded ? partsOf(sale) - keptParts : 0;
        }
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

    static long ownerOf(final String key)
    {
        return Owners.ofService(claimOf(key));
    }

    /** @param books of the owner of the sale's key. */
    static boolean isClaimed(final Books books, final Sale sale)
    {
        return books.has(claimOf(sale.key())) && books.get(claimOf(sale.key())).contents().length == 0;
    }

    /** Returns the argument of the hook that grants a sale. */
    static String purchaseOf(final Sale sale)
    {
        return purchaseOf(sale, partsOf(sale));
    }

    /** The quantity is that of the items which the parts touch. */
    private static String purchaseOf(final Sale sale, final long changedParts)
    {
        final long quantity = Math.ceilDiv(changedParts, ITEM);
        final ObjectNode purchase = Task.JSON.<ObjectNode>valueToTree(sale)
            .remove(List.of("key", "proof", "buyer", "bundled")).put("quantity", quantity);
        return (changedParts % ITEM == 0 ? purchase :
            purchase.put(CallRules.PURCHASE_SHARE, (double)changedParts / (quantity * ITEM))).toString();
    }

    private static long partsOf(final Sale sale)
    {
        return sale.quantity() * ITEM;
    }

    /** True for the hook of a purchase whose money no studio can return. So an operator cannot drop that hook. */
    static boolean isOwed(final StoredTask work)
    {
        final Sale sale = work.trigger() == Trigger.PURCHASED ? Task.read(work.task().text(), Sale.class) : null;
        return sale != null && sale.store() == StoreName.APPLE && !sale.isSandbox();
    }

    /** A node of release 0.5 knows no checks, no bundles and no parts of an item. */
    boolean isAtLevelEight()
    {
        return parts.outbox.rules().has(Capability.ONE_BEHAVIOUR);
    }

    <T> CompletableFuture<T> ask(final StoreName store, final Sellers.SellerWork<T> work)
    {
        return parts.agent.adopt(parts.environment.outside().sellers().ask(store, work));
    }

    CompletableFuture<Boolean> isErased(final long accountId)
    {
        return parts.store.read(accountId, 0, Set.of(), Set.of()).thenApply((state) ->
        {
            Futures.requireUnlessDeleted(state.code());
            return state.code() == RefusalCode.OWNER_DELETED;
        });
    }

    /** Does the task of a purchase that a call has redeemed. The task has the id of the hook. */
    CompletableFuture<Void> keep(final long accountId, final Task purchase)
    {
        final Sale sale = Task.read(purchase.text(), Sale.class);
        return change(purchase.account(), put(new Bought(accountId, sale, purchase.id(), false, 0), StoreLimits.ABSENT))
            .thenAccept((code) -> Futures.require(code == RefusalCode.VERSION_CONFLICT ? RefusalCode.NONE : code));
    }

    /** Redeems a sale without a call, unless that has happened. Here the commit of the key's owner is the decision. */
    CompletableFuture<Void> redeem(final long accountId, final Sale sale)
    {
        final long owner = ownerOf(sale.key());
        final String name = claimOf(sale.key());
        return Books.read(parts.store, owner).thenCompose((books) -> isClaimed(books, sale) ? Futures.DONE :
            parts.reservations.stateOf(
            books.has(name) ? Task.of(books.get(name)).hold() : null, RefusalCode.VERSION_CONFLICT)
            .thenCompose((state) ->
            {
                Futures.require(state);
                final long hookId = parts.environment.nextId();
                final Change send = sendOf(accountId, hookId, Trigger.PURCHASED, purchaseOf(sale));
                return change(owner, Change.put(StoreLimits.SERVICES, name, books.get(name).version(), new byte[0]),
                    put(new Bought(accountId, sale, hookId, false, 0), StoreLimits.ABSENT), send)
                    .thenAccept(Futures::require);
            }));
    }

    private static Change put(final Bought bought, final long expectedVersion)
    {
        return Change.put(StoreLimits.SERVICES, BOUGHT, expectedVersion, Task.bytesOf(bought));
    }

    /** Returns the work that passes a hook to an account. It is due, so the next round of the owner does it. */
    private Change sendOf(final long accountId, final long hookId, final Trigger trigger, final String purchase)
    {
        return Task.run(hookId, parts.nowMs(), trigger, "", purchase).as(Task.Sort.SEND, hookId, accountId)
            .put(parts.nowMs());
    }

    /** Notes what a store says, unless it has said something later. Nobody may have redeemed the purchase yet. */
    CompletableFuture<Void> note(final Seller.Refund refund)
    {
        final long owner = ownerOf(refund.key());
        final String name = refund.items() == 0 ? REFUND : REFUND + " " + refund.timeMs();
        return Books.read(parts.store, owner).thenCompose((books) ->
            books.has(name) && refundIn(books.get(name)).timeMs() >= refund.timeMs() ? Futures.DONE : change(owner,
            Change.put(StoreLimits.SERVICES, name, books.get(name).version(), Task.bytesOf(refund)))
            .thenAccept(Futures::require));
    }

    private static Seller.Refund refundIn(final Document document)
    {
        return Task.read(document.contents(), Seller.Refund.class);
    }

    /** Returns what the store has refunded. It rounds a share, such as that of one item out of three. */
    private static long refundedPartsIn(final Books books, final Sale sale)
    {
        return Math.min(partsOf(sale), books.documents().stream().filter((it) -> it.name().startsWith(REFUND))
            .map(Purchases::refundIn).filter((it) -> !it.isReversed()).mapToLong((it) ->
            {
                final long exact = it.items() > 0 ? it.items() * ITEM :
                    it.share() > 0 ? (long)it.share() * sale.quantity() : partsOf(sale);
                final long ofItems = Math.round((double)exact / ITEM) * ITEM;
                return Math.abs(exact - ofItems) < sale.quantity() ? ofItems : exact;
            }).sum());
    }

    private CompletableFuture<RefusalCode> change(final long owner, final Change... changes)
    {
        final Task follow =
            new Task(Task.Sort.FOLLOW, parts.environment.nextId(), 0, parts.nowMs(), 0, "", "", null, null, 0);
        return parts.store.commit(Commit.of(owner,
            Stream.concat(Stream.of(changes), Stream.of(follow.put(parts.nowMs()))).toArray(Change[]::new)))
            .thenApply((outcome) ->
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
            final long refunded = refundedPartsIn(books, bought.sale);
            final boolean mustWait = refunded > 0 && refunded < partsOf(bought.sale) && !isAtLevelEight();
            return Futures.each(bought.sale.further(), (it) -> passOn(books, bought.accountId, it))
                .thenCompose((ignored) -> Books.readWithInbox(parts.store, bought.accountId)).thenCompose((account) ->
                mustWait || Stream.concat(books.work().stream(), account.work().stream()).map(StoredTask::task)
                .anyMatch((it) -> it.id() == bought.hookId && it.kind() != Task.Sort.PURCHASE) ?
                Futures.of(Reply.of(RefusalCode.SERVICES_AWAY)) : wasApplied(bought).thenCompose((isApplied) ->
                !isApplied ? giveUp(owner, work, bought, refunded) :
                refunded != bought.refundedParts() ? tell(owner, work, books.get(BOUGHT), bought, refunded) :
                refunded < partsOf(bought.sale) ? acknowledge(owner, work, bought.sale) : end(owner, work)));
        });
    }

    /** A store refunds a bundle only as a whole. */
    private CompletableFuture<Void> passOn(final Books books, final long accountId, final Sale further)
    {
        return redeem(accountId, further).thenCompose((ignored) -> !books.has(REFUND) ? Futures.DONE :
            note(new Seller.Refund(further.key(), refundIn(books.get(REFUND)).timeMs(), false)));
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

    /**
     * Returns the money for goods that never came. The client may have consumed the purchase, so the store would not
     * do that by itself. An erased account may have had the goods.
     */
    private CompletableFuture<Reply> giveUp(
        final long owner, final StoredTask work, final Bought bought, final long refundedParts)
    {
        return bought.isRefunded || refundedParts == partsOf(bought.sale) || bought.sale.store() != StoreName.GOOGLE ?
            end(owner, work) : isErased(bought.accountId).thenCompose((isErased) -> isErased ? end(owner, work) :
            endAfter(owner, work, bought.sale, "refund", (seller) ->
            {
                seller.refund(bought.sale);
                return true;
            }));
    }

    /** The reversal of a refund is a purchase again. */
    private CompletableFuture<Reply> tell(
        final long owner, final StoredTask work, final Document document, final Bought bought, final long refundedParts)
    {
        final long change = refundedParts - bought.refundedParts();
        final long hookId = parts.environment.nextId();
        final Change send = sendOf(bought.accountId, hookId, change < 0 ? Trigger.PURCHASED : Trigger.REFUNDED,
            purchaseOf(bought.sale, Math.abs(change)));
        final Bought told =
            new Bought(bought.accountId, bought.sale, hookId, refundedParts > 0, partsOf(bought.sale) - refundedParts);
        return parts.commit(owner, Books.delete(work.document()), send, put(told, document.version()))
            .thenCompose((ignored) -> parts.deliveries.deliverAll(owner, List.of(send)))
            .thenApply((ignored) -> Reply.OVER);
    }

    private CompletableFuture<Reply> acknowledge(final long owner, final StoredTask work, final Sale sale)
    {
        return sale.store() == StoreName.PRETENDED ? end(owner, work) : new PurchaseChecks(parts).watchOrder(sale)
            .thenCompose((ignored) -> endAfter(owner, work, sale, "acknowledgement", (seller) ->
            {
                seller.acknowledge(sale);
                return true;
            }));
    }

    private CompletableFuture<Reply> endAfter(
        final long owner, final StoredTask work, final Sale sale, final String name,
        final Sellers.SellerWork<Boolean> request)
    {
        return ask(sale.store(), request).exceptionally((away) -> false).thenCompose((isDone) -> isDone ?
            end(owner, work) : Futures.of(new Reply(
            work.task().delays() < QUIET_DELAYS_MAX ? RefusalCode.STORE_AWAY : RefusalCode.RECEIPT_UNCHECKED,
            sale.store() + " has not taken the " + name + " of " + sale.id(), 0)));
    }

    private CompletableFuture<Reply> end(final long owner, final StoredTask work)
    {
        return parts.commit(owner, Books.delete(work.document())).thenApply((it) -> Reply.OVER);
    }
}
