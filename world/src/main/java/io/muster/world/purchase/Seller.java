package io.muster.world.purchase;

import java.io.IOException;
import java.util.List;

/** A store. The methods block, and throw an {@link IOException} without secrets if they may succeed later. */
public interface Seller
{
    /**
     * A refund, or its reversal.
     *
     * @param key that of the {@link Sale}.
     */
    record Refund(String key, long timeMs, boolean isReversed)
    {
    }

    /** @throws InvalidReceipt if the store has no paid purchase of this app for the proof. */
    Sale verify(String proof) throws IOException;

    /** Tells the store that the player has the goods. It may be repeated. */
    void acknowledge(Sale sale) throws IOException;

    /** Adds the refunds since a time, as far as the store keeps them. After a failure the list may have some. */
    void addRefunds(long sinceMs, List<Refund> refunds) throws IOException;
}
