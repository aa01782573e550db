package io.muster.world.purchase;

import io.muster.game.purchase.AppStore;
import io.muster.game.purchase.Purchase;

/**
 * A purchase as its store describes it. The first five fields are those of a {@link Purchase}. The names are stored.
 *
 * @param key   equal for all receipts of the purchase, and unique across the stores.
 * @param proof with which the store finds the purchase.
 * @param buyer the token of the account that the client has given the store, or empty.
 */
public record Sale(
    AppStore store, String id, String productId, int quantity, boolean isSandbox, String key, String proof,
    String buyer)
{
}
