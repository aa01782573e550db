package io.muster.game.purchase;

/**
 * A purchase that its store has confirmed.
 *
 * @param id        unique in the store: Apple's transaction id, or Google's order id. The further products of a
 *                  bundle add a slash and their product.
 * @param quantity  the number of items; in a refund and its reversal, of those that are refunded.
 * @param isSandbox true if a tester has made the purchase, without money.
 */
public record Purchase(AppStore store, String id, String productId, int quantity, boolean isSandbox)
{
}
