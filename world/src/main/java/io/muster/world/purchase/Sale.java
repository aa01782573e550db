package io.muster.world.purchase;

/**
 * A purchase as its store describes it. The first five fields are those of a {@code Purchase}. The names are stored.
 *
 * @param key   equal for all receipts of the purchase, and unique across the stores.
 * @param proof with which the store finds the purchase.
 * @param buyer the token of the account that the client has given the store, or empty.
 */
public record Sale(
    StoreName store, String id, String productId, int quantity, boolean isSandbox, String key, String proof,
    String buyer)
{
}
