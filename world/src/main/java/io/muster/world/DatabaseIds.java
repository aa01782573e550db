package io.muster.world;

/**
 * The identity of the databases of a world node, as in {@code OfferStore}.
 *
 * @param storeId    0 until the store has been reached.
 * @param accountsId 0 until the database of accounts has been reached.
 */
public record DatabaseIds(long storeId, long accountsId, long locationId, long replacedStoreId)
{
}
