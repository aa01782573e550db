package io.muster.world.purchase;

import com.fasterxml.jackson.annotation.JsonInclude;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A purchase as its store describes it. The first five fields are those of a {@code Purchase}. The names are stored.
 *
 * @param key     equal for all receipts of the purchase, and unique across the stores.
 * @param proof   with which the store finds the purchase.
 * @param buyer   the token of the account that the client has given the store, or empty.
 * @param bundled the quantities of the further products of a bundle.
 */
public record Sale(
    StoreName store, String id, String productId, int quantity, boolean isSandbox, String key, String proof,
    String buyer, @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Integer> bundled)
{
    public Sale
    {
        bundled = Objects.requireNonNullElse(bundled, Map.of());
    }

    /** Returns a sale for each further product, whose id and key end with a slash and that product. */
    public List<Sale> further()
    {
        return new TreeMap<>(bundled).entrySet().stream().map((it) -> new Sale(store, id + "/" + it.getKey(),
            it.getKey(), it.getValue(), isSandbox, key + "/" + it.getKey(), proof, buyer, null)).toList();
    }
}
