package io.muster.world.purchase;

import io.muster.game.limit.CallRules;
import io.muster.world.purchase.InvalidReceipt.Finding;

import java.util.List;

/** The store of a developer, which sells everything for nothing. */
public final class PretendedStore implements Seller
{
    @Override
    public Sale verify(final String proof)
    {
        final String product = CallRules.pretendedProductOf(proof);
        InvalidReceipt.unless(product != null, Finding.UNWANTED, "a pretended proof is a product, a slash and an id");
        return new Sale(StoreName.PRETENDED, proof, product, 1, true, keyOf(proof), proof, "", null);
    }

    /** Returns the key of a sale. */
    public static String keyOf(final String proof)
    {
        return StoreName.PRETENDED + " " + proof;
    }

    @Override
    public void acknowledge(final Sale sale)
    {
        // Nobody waits for it.
    }

    @Override
    public void addRefunds(final long sinceMs, final List<Refund> refunds)
    {
        // A proof makes a refund.
    }
}
