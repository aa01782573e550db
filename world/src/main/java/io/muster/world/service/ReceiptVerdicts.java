package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.Owners;
import io.muster.game.limit.CallRules;
import io.muster.node.limit.KeyedRateLimit;
import io.muster.node.limit.RateLimit;
import io.muster.world.purchase.InvalidReceipt;
import io.muster.world.purchase.PendingPayment;
import io.muster.world.purchase.PretendedStore;
import io.muster.world.purchase.Sale;
import io.muster.world.purchase.Seller;
import io.muster.world.purchase.Sellers;
import io.muster.world.purchase.StoreName;

import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Answers a run that wants to redeem a receipt. A purchase that the run cannot get may still be paid, and is kept. */
final class ReceiptVerdicts
{
    /** The stores limit the requests of an app, so a player with invented receipts must not use them up. */
    private final KeyedRateLimit checks = new KeyedRateLimit(RateLimit.of(10, Duration.ofMinutes(1), 50), 65_536);
    private final ServiceParts parts;

    ReceiptVerdicts(final ServiceParts parts)
    {
        this.parts = parts;
    }

    /** Returns a {@link Sale}, or a code with its detail. */
    CompletableFuture<Object> on(final long accountId, final StoreName store, final String proof)
    {
        final Sellers sellers = parts.environment.outside().sellers();
        if (store == StoreName.PRETENDED && !sellers.stores().contains(store))
        {
            return refusal(RefusalCode.RECEIPT_INVALID, "this server has no pretended store");
        }
        if (store == StoreName.PRETENDED && CallRules.pretendedRefundOf(proof) != null)
        {
            return parts.purchases
                .note(new Seller.Refund(PretendedStore.keyOf(CallRules.pretendedRefundOf(proof)), 1, false))
                .thenCompose((ignored) -> refusal(RefusalCode.RECEIPT_INVALID, "the purchase is refunded"));
        }
        if (store != StoreName.PRETENDED && checks.tryTake(accountId, parts.agent.nowNs()) != 0)
        {
            return refusal(RefusalCode.RECEIPT_UNCHECKED, "the account has sent too many receipts");
        }
        return parts.agent.adopt(sellers.verify(store, proof)).handle((sale, error) -> error == null ?
            onSale(accountId, sale, true) : onFailure(accountId, error.getCause())).thenCompose((it) -> it);
    }

    private CompletableFuture<Object> onFailure(final long accountId, final Throwable cause)
    {
        return switch (cause)
        {
            case PendingPayment pending -> onSale(accountId, pending.sale, false);
            case InvalidReceipt invalid -> refusal(
                invalid.finding == InvalidReceipt.Finding.REFUNDED && parts.purchases.isAtLevelEight() ?
                RefusalCode.RECEIPT_REFUNDED : RefusalCode.RECEIPT_INVALID, invalid.getMessage());
            case null, default -> refusal(RefusalCode.RECEIPT_UNCHECKED, "");
        };
    }

    /** The purchase of an erased account goes to whoever has its receipt, since the player has paid for it. */
    private CompletableFuture<Object> onSale(final long accountId, final Sale sale, final boolean isPaid)
    {
        final long buyer = sale.buyer().isEmpty() ? accountId : accountOf(sale.buyer());
        if (buyer == 0)
        {
            return ofAnother();
        }
        return (buyer == accountId ? Futures.of(true) : parts.purchases.isErased(buyer)).thenCompose((isOwn) ->
            !isPaid ? new PurchaseChecks(parts).awaitPayment(isOwn ? accountId : buyer, sale)
            .thenCompose((ignored) -> refusal(RefusalCode.RECEIPT_UNCHECKED, "the payment is pending")) :
            !isOwn ? onForeign(buyer, sale) : sale.bundled().isEmpty() || parts.purchases.isAtLevelEight() ?
            Futures.of(sale) : refusal(RefusalCode.RECEIPT_UNCHECKED, "a bundle waits until the upgrade is finalized"));
    }

    /**
     * Google refunds a purchase that nobody redeems. At Apple it would stay unfinished, and the device could not buy
     * its product again. So the buyer gets it, and the client may then finish it.
     */
    private CompletableFuture<Object> onForeign(final long buyer, final Sale sale)
    {
        return Books.read(parts.store, Purchases.ownerOf(sale.key())).thenCompose((books) ->
            Purchases.isClaimed(books, sale) ? refusal(RefusalCode.KEY_CLAIMED, "another account has the purchase") :
            (sale.store() == StoreName.APPLE ? new PurchaseChecks(parts).awaitBuyer(buyer, sale) : Futures.DONE)
            .thenCompose((ignored) -> ofAnother()));
    }

    /** Returns the account of a purchase token, or 0 for any other text. */
    private static long accountOf(final String token)
    {
        final long id = token.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}") ?
            UUID.fromString(token).getLeastSignificantBits() & Long.MAX_VALUE : 0;
        return Owners.isAccount(id) && token.equalsIgnoreCase(CallRules.purchaseTokenOf(id)) ? id : 0;
    }

    private static CompletableFuture<Object> ofAnother()
    {
        return refusal(RefusalCode.RECEIPT_INVALID, "the purchase is of another account");
    }

    private static CompletableFuture<Object> refusal(final RefusalCode code, final String detail)
    {
        return Futures.of(Map.of("code", code.name(), "detail", detail));
    }
}
