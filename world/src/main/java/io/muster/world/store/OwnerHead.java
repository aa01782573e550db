package io.muster.world.store;

import io.muster.codecs.world.StoreLimits;

/**
 * The one row that each owner has.
 *
 * @param version  the last one that a document has got.
 * @param entries  the number of the last entry of the ledger.
 * @param isErased true for the tombstone of a deleted owner.
 */
record OwnerHead(long version, long entries, Usage usage, Holder holder, boolean isErased)
{
    /** The head of an owner that has no rows. */
    static final OwnerHead NEW = new OwnerHead(0, 0, new Usage(0, 0, 0), new Holder(0, false, 0), false);
    static final OwnerHead ERASED = new OwnerHead(0, 0, NEW.usage, NEW.holder, true);

    /** The amounts that the limits of an owner apply to. They are kept so that a write need not count rows. */
    record Usage(int documents, int bytes, int balances)
    {
        /** Ratings and friends do not count, so a full owner still gets its results and can block others. */
        static boolean counts(final long collection)
        {
            return collection != StoreLimits.RATINGS && !StoreLimits.isInternal(collection);
        }

        Usage plus(final int moreDocuments, final int moreBytes, final int moreBalances)
        {
            return new Usage(documents + moreDocuments, bytes + moreBytes, balances + moreBalances);
        }

        /**
         * True if an amount has grown within the last quarter of its limit. A player must leave that to games, or it
         * could prevent the save of a loss.
         */
        boolean takesReserve(final Usage before)
        {
            return documents > Math.max(before.documents, StoreLimits.OWNER_DOCUMENTS_MAX / 4 * 3) ||
                bytes > Math.max(before.bytes, StoreLimits.OWNER_BYTES_MAX / 4 * 3);
        }
    }

    /**
     * The latest seat that has loaded the documents.
     *
     * @param isHeld         true until the seat releases them.
     * @param waitingSinceMs the time since which a later seat waits and the holder is silent; 0 if no seat waits.
     */
    record Holder(long fence, boolean isHeld, long waitingSinceMs)
    {
        /** Stands for the waiting time once a call has changed a collection of a seat that no longer holds it. */
        private static final long OVERTAKEN = -1;

        /** Returns this holder, whose late saves are fenced because they would replace newer documents. */
        Holder overtaken()
        {
            return new Holder(fence, false, OVERTAKEN);
        }

        boolean isOvertaken()
        {
            return waitingSinceMs == OVERTAKEN;
        }

        /** Returns this holder, for whose release somebody waits. */
        Holder awaited(final long nowMs)
        {
            return waitingSinceMs != 0 ? this : new Holder(fence, true, Math.max(1, nowMs));
        }

        /** An outage of the shard does not count, because the holder's last writes could not arrive during it. */
        boolean isLost(final long nowMs, final long reachableSinceMs, final long lostAfterMs)
        {
            return waitingSinceMs != 0 && nowMs - Math.max(waitingSinceMs, reachableSinceMs) >= lostAfterMs;
        }
    }

    OwnerHead with(final Holder next)
    {
        return new OwnerHead(version, entries, usage, next, isErased);
    }
}
