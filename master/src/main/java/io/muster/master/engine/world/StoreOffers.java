package io.muster.master.engine.world;

import io.muster.codecs.OfferStoreDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.command.NodeCommands;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;

/** Admits only world nodes with the cluster's own databases, so that two databases never pass for one store. */
final class StoreOffers
{
    private final StoreDirectory store;
    private final CollectionDirectory collections;
    private final SlotAssigner slots;
    private final NodeDirectory nodes;
    private final NodeCommands nodeCommands;

    StoreOffers(
        final StoreDirectory store,
        final CollectionDirectory collections,
        final SlotAssigner slots,
        final NodeDirectory nodes,
        final NodeCommands nodeCommands)
    {
        this.store = store;
        this.collections = collections;
        this.slots = slots;
        this.nodes = nodes;
        this.nodeCommands = nodeCommands;
    }

    /** Admits a node or declares it down. Returns the reason for a refusal, or NONE. */
    RefusalCode on(final Node from, final OfferStoreDecoder offer)
    {
        final boolean isReplacing = isReplacing(offer);
        if (offer.storeId() == 0 || !isReplacing && (!areOwn(offer) || isCopy(from, offer.locationId())))
        {
            nodeCommands.declareDown(from, RefusalCode.STORE_FOREIGN);
            return RefusalCode.STORE_FOREIGN;
        }

        if (isReplacing)
        {
            declareOthersDown(from);
        }
        final boolean isNewStore = offer.storeId() != store.get(StoreDirectory.STORE_ID);
        store.put(StoreDirectory.STORE_ID, offer.storeId());
        if (isReplacing || offer.accountsId() != 0)
        {
            store.put(StoreDirectory.ACCOUNTS_ID, offer.accountsId());
        }
        admit(from, offer.locationId(), isNewStore);
        return RefusalCode.NONE;
    }

    /**
     * True if the offer names the present store, or the present accounts, and has another database in that place. So a
     * setting that stays after the replacement has no effect.
     */
    private boolean isReplacing(final OfferStoreDecoder offer)
    {
        final long replacedId = offer.replacedStoreId();
        final boolean isSameStore = offer.storeId() == store.get(StoreDirectory.STORE_ID);
        return replacedId != 0 && (isSameStore ?
            replacedId == store.get(StoreDirectory.ACCOUNTS_ID) && !agree(replacedId, offer.accountsId()) :
            replacedId == store.get(StoreDirectory.STORE_ID));
    }

    private boolean areOwn(final OfferStoreDecoder offer)
    {
        return agree(store.get(StoreDirectory.STORE_ID), offer.storeId()) &&
            agree(store.get(StoreDirectory.ACCOUNTS_ID), offer.accountsId());
    }

    /** The id 0 is not known yet, and agrees with every id. */
    private static boolean agree(final long ownId, final long offeredId)
    {
        return ownId == 0 || offeredId == 0 || ownId == offeredId;
    }

    private boolean isCopy(final Node from, final long locationId)
    {
        for (Node other = nodes.first(); other != null; other = nodes.next(other))
        {
            if (other != from && other.hasStore() && other.locationId() != locationId)
            {
                return true;
            }
        }
        return false;
    }

    private void declareOthersDown(final Node from)
    {
        for (Node other = nodes.first(); other != null; other = nodes.next(other))
        {
            if (other != from && other.hasStore())
            {
                nodeCommands.declareDown(other, RefusalCode.STORE_FOREIGN);
            }
        }
    }

    private void admit(final Node world, final long locationId, final boolean isNewStore)
    {
        final boolean isFirstOffer = !world.hasStore();
        world.admitStore(locationId);
        if (isFirstOffer)
        {
            collections.sendAll(world);
        }
        if (slots.update())
        {
            return;
        }
        // The node is draining or is a spare, or it has repeated its offer.
        if (isNewStore)
        {
            slots.publish();
        }
        else if (isFirstOffer)
        {
            slots.sendTo(world);
        }
    }
}
