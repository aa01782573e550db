package io.muster.game.purchase;

/**
 * A purchase that its store has confirmed.
 *
 * @param id        unique in the store: Apple's transaction id, or Google's order id.
 * @param isSandbox true if a tester has made the purchase, without money.
 */
public record Purchase(AppStore store, String id, String productId, int quantity, boolean isSandbox)
{
}
