package io.muster.world.purchase;

import java.io.IOException;
import java.util.List;

/** A store. The methods block, and throw an {@link IOException} without secrets if they may succeed later. */
public interface Seller
{
    /**
     * A refund, or its reversal. The names are stored.
     *
     * @param key   that of the {@link Sale}.
     * @param share of the price, out of {@link #WHOLE}, that has been refunded by now; or 0.
     * @param items that are refunded in addition to those of other refunds; or 0. Without both, all is refunded.
     */
    record Refund(String key, long timeMs, boolean isReversed, int share, int items)
    {
        public static final int WHOLE = 100_000;

        public Refund(final String key, final long timeMs, final boolean isReversed)
        {
            this(key, timeMs, isReversed, 0, 0);
        }
    }

    /**
     * @throws InvalidReceipt if the store has no paid purchase of this app for the proof.
     * @throws PendingPayment if the player may still pay.
     */
    Sale verify(String proof) throws IOException;

    /** Tells the store that the player has the goods. It may be repeated. */
    void acknowledge(Sale sale) throws IOException;

    /** Adds the refunds since a time, as far as the store keeps them. After a failure the list may have some. */
    void addRefunds(long sinceMs, List<Refund> refunds) throws IOException;

    /** Returns the money of a whole order, if the store lets a studio do that. It may be repeated. */
    default void refund(final Sale sale) throws IOException
    {
    }

    /** True if the studio has refunded an order, which {@link #addRefunds} may not list. */
    default boolean isRefunded(final Sale sale) throws IOException
    {
        return false;
    }
}
