package io.muster.master.engine.world;

import io.muster.codecs.DeclareCollectionDecoder;
import io.muster.codecs.OfferStoreDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RenameUserDecoder;
import io.muster.codecs.RestateBanDecoder;
import io.muster.codecs.RevokeAccountDecoder;
import io.muster.codecs.UserEnterDecoder;
import io.muster.master.engine.command.NodeCommands;
import io.muster.master.engine.command.UserCommands;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.feature.Feature;
import io.muster.master.engine.feature.Features;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.log.RefusalCounts;

/**
 * The master's part of accounts and the store. It applies the commands about them, and follows the world nodes through
 * the notifications of a {@link Feature}. Below feature level 5 there is neither such a command nor such a node.
 */
public final class World implements Feature
{
    private final RefusalCounts refusals;
    private final CollectionDirectory collections;
    private final SlotAssigner slots;
    private final StoreOffers offers;
    private final Revocations revocations;
    private final Bans bans;
    private final AccountUsers accounts;

    /** @param directories receives the tables of collections, revocations and bans. */
    public World(
        final Directories directories,
        final StoreDirectory store,
        final Events events,
        final NodeCommands nodeCommands,
        final UserCommands userCommands,
        final Features features,
        final LogClock clock)
    {
        refusals = events.refusals();
        collections = new CollectionDirectory(directories, events.outboxes());
        slots = new SlotAssigner(store, directories.nodes(), events.outboxes());
        offers = new StoreOffers(store, collections, slots, directories.nodes(), nodeCommands);
        revocations = new Revocations(directories.tables(), clock);
        bans = new Bans(directories, features, clock);
        accounts = new AccountUsers(directories, events, userCommands, revocations, features, bans);
    }

    @Override
    public void tick()
    {
        revocations.removeExpired();
    }

    @Override
    public void onNodeRegistered(final Node node)
    {
        slots.sendTo(node);
    }

    @Override
    public void onNodeLost(final Node node)
    {
        slots.update();
    }

    @Override
    public void onDrainChanged(final Node node)
    {
        slots.update();
    }

    /** True if an account was deleted within the time for which revocations are kept. */
    public boolean isDeleted(final long accountId)
    {
        return revocations.refusalOf(accountId, Integer.MIN_VALUE) == RefusalCode.OWNER_DELETED;
    }

    public Bans bans()
    {
        return bans;
    }

    public void on(final RestateBanDecoder command)
    {
        accounts.on(command);
    }

    /** Applies the login of an account, which a world node has authenticated. */
    public void on(final Node from, final UserEnterDecoder command)
    {
        accounts.on(from, command);
    }

    public void on(final Node from, final RevokeAccountDecoder command)
    {
        accounts.on(from, command);
    }

    public void on(final Node from, final RenameUserDecoder command)
    {
        accounts.on(from, command);
    }

    public void on(final Node from, final OfferStoreDecoder command)
    {
        count(offers.on(from, command));
    }

    public void on(final DeclareCollectionDecoder command)
    {
        count(collections.on(command));
    }

    /** Declares a collection of a version. @param setsRights false to keep those of an existing collection. */
    public void declare(final DeclareCollectionDecoder declaration, final boolean setsRights)
    {
        collections.declare(declaration, setsRights);
    }

    /** Returns the number of collections that can be added; {@link Integer#MAX_VALUE} if this one exists. */
    public int roomFor(final DeclareCollectionDecoder declaration)
    {
        return collections.roomFor(declaration);
    }

    private void count(final RefusalCode code)
    {
        if (code != RefusalCode.NONE)
        {
            refusals.count(code);
        }
    }
}
