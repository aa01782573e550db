package io.muster.game.store;

import io.muster.game.spool.SpoolEntry;

/** The hold of one seat on the documents of an account, and the writer of that seat's writes. */
final class Holding
{
    /** The worker that receives the replies. */
    final StoreClient client;
    final long instanceId;
    /** Tells instances with the same id apart, which a new cluster of masters may give. */
    final long instanceSerial;
    final long owner;
    final long fence;

    /** This field and the following ones belong to the spool's thread. */
    long lastNumber;
    /** The store from which the account was loaded. */
    long storeId;
    /** Releases the documents if the process ends before the seat does; null before the load and after the release. */
    SpoolEntry deferredRelease;

    Holding(
        final StoreClient client, final long instanceId, final long instanceSerial, final long owner, final long fence)
    {
        this.client = client;
        this.instanceId = instanceId;
        this.instanceSerial = instanceSerial;
        this.owner = owner;
        this.fence = fence;
    }
}
