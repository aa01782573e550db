package io.muster.master.engine.stream;

import io.muster.codecs.BooleanType;
import io.muster.codecs.LoginNotedEncoder;
import io.muster.codecs.LossNotedEncoder;
import io.muster.codecs.NodeEndNotedEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.OfferStoreDecoder;
import io.muster.codecs.StreamRecordDecoder;
import io.muster.codecs.StreamSwitchedEncoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.feature.Feature;
import io.muster.master.engine.feed.Feed;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;

/** Appends the events of the master to the feed, and counts and announces those that find no room. */
public final class StreamEvents implements Feature
{
    private static final long RECORD_ID = 1;
    private static final TableDefinition STREAM =
        new TableDefinition("event-stream", StreamRecordDecoder.TEMPLATE_ID, StreamRecordDecoder.BLOCK_LENGTH)
            .limit(1)
            .recordBytes(64)
            .firstLevel(FeatureLevel.WORLD);
    private static final Field ID = STREAM.id("id", StreamRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    private static final Field LOST = STREAM.number("lost", StreamRecordDecoder.lostEncodingOffset(), Long.BYTES);

    private final StreamSwitchedEncoder switched = new StreamSwitchedEncoder();
    private final LoginNotedEncoder login = new LoginNotedEncoder();
    private final NodeEndNotedEncoder nodeEnd = new NodeEndNotedEncoder();
    private final LossNotedEncoder loss = new LossNotedEncoder();
    private final Table table;
    private final NodeDirectory nodes;
    private final UserDirectory users;
    private final OutboxWriter outboxes;
    private final Feed feed;
    private final ServiceHooks hooks;

    /** @param directories receives the table, which has its one record while the stream is on. */
    public StreamEvents(final Directories directories, final OutboxWriter outboxes, final Feed feed)
    {
        table = directories.tables().add(STREAM);
        nodes = directories.nodes();
        users = directories.users();
        this.outboxes = outboxes;
        this.feed = feed;
        hooks = new ServiceHooks(directories, outboxes);
    }

    public ServiceHooks hooks()
    {
        return hooks;
    }

    /** True if the results of games go to the feed. */
    public boolean wantsResults()
    {
        return isOn() || hooks.wantResults();
    }

    /** True while the world nodes have a sink. */
    public boolean isOn()
    {
        return table.slab().count() != 0;
    }

    /** Follows the world node that was admitted last, so a roll of the world nodes switches the stream. */
    public void on(final Node from, final OfferStoreDecoder offer)
    {
        final boolean hasSinks = offer.hasSinks() == BooleanType.TRUE;
        if (!from.isUp() || hasSinks == isOn())
        {
            return;
        }

        if (hasSinks)
        {
            final int slot = table.allocate();
            table.slab().put(slot, ID, RECORD_ID);
            table.link(slot);
        }
        else
        {
            table.remove(table.find(RECORD_ID));
        }

        outboxes.sendToAll(nodes, NodeKind.GAME, encodeSwitched());
    }

    @Override
    public void onNodeRegistered(final Node node)
    {
        hooks.onNodeRegistered(node);
        if (isOn() && node.kind() == NodeKind.GAME)
        {
            outboxes.send(node, encodeSwitched());
        }
    }

    private int encodeSwitched()
    {
        return switched.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .isOn(isOn() ? BooleanType.TRUE : BooleanType.FALSE).limit();
    }

    @Override
    public void onVisitorLoggedIn(final int user)
    {
        onLogin(user);
    }

    @Override
    public void onAccountLoggedIn(final int user)
    {
        onLogin(user);
    }

    @Override
    public void onAccountLoggedInAgain(final int user)
    {
        if (hooks.wantLogins() && feed.hasSpareRoom())
        {
            appendLogin(user, BooleanType.TRUE);
        }
    }

    private void appendLogin(final int user, final BooleanType isOfKnownUser)
    {
        append(login.wrapAndApplyHeader(feed.scratch(), 0, feed.header()).userId(users.id(user))
            .accountId(users.accountId(user)).nodeId(users.nodeId(user)).isOfKnownUser(isOfKnownUser).limit());
    }

    private void onLogin(final int user)
    {
        final boolean isWanted = isOn() || hooks.wantLogins() && users.accountId(user) != 0;
        if (isWanted && !feed.hasSpareRoom())
        {
            countLost();
        }
        else if (isWanted)
        {
            appendLogin(user, BooleanType.FALSE);
        }
    }

    /** Game nodes and world nodes have events in their memory, which nobody can count after a crash. */
    @Override
    public void onNodeLost(final Node node)
    {
        if (isOn() && (node.kind() == NodeKind.GAME || node.kind() == NodeKind.WORLD))
        {
            append(nodeEnd.wrapAndApplyHeader(feed.scratch(), 0, feed.header())
                .nodeId(node.nodeId()).kind(node.kind()).limit());
        }
    }

    /** Appends the message in the scratch buffer of the feed. */
    public void append(final int length)
    {
        if (!feed.append(length))
        {
            countLost();
        }
    }

    private void countLost()
    {
        final int slot = table.find(RECORD_ID);
        if (slot != Slab.NONE)
        {
            table.slab().put(slot, LOST, table.slab().get(slot, LOST) + 1);
        }
    }

    @Override
    public void tick()
    {
        final long lost = isOn() ? table.slab().get(table.find(RECORD_ID), LOST) : 0;
        if (lost != 0 && feed.hasSpareRoom())
        {
            table.slab().put(table.find(RECORD_ID), LOST, 0);
            append(loss.wrapAndApplyHeader(feed.scratch(), 0, feed.header()).events(lost).limit());
        }
    }
}
