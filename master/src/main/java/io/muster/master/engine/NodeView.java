package io.muster.master.engine;

import io.muster.codecs.NodeKind;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.outbox.Outbox;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;

/** A read-only view of the nodes for the event sender, by slot from 0 to {@link #slotsUsed()}. */
public final class NodeView
{
    private final NodeDirectory nodes;
    private final LogClock clock;
    private final FeatureLevel level;

    NodeView(final NodeDirectory nodes, final LogClock clock, final FeatureLevel level)
    {
        this.level = level;
        this.nodes = nodes;
        this.clock = clock;
    }

    /** Returns the feature level in force, which decides the kinds of nodes that may register. */
    public int featureLevel()
    {
        return level.inForce();
    }

    /** Returns the highest slot ever used plus one; at most {@link EngineSettings#NODES_MAX}. */
    public int slotsUsed()
    {
        return nodes.slotsUsed();
    }

    /** Returns a counter that rises when a node registers or goes down. Until then only the outboxes change. */
    public long changes()
    {
        return nodes.changes();
    }

    /** True if a node has this slot, up or down. The other methods require a slot that is taken. */
    public boolean isTaken(final int slot)
    {
        return nodes.at(slot) != null;
    }

    /** True if the node is up. The outbox of a node that is down may still contain its last event, NodeDown. */
    public boolean isUp(final int slot)
    {
        return nodes.at(slot).isUp();
    }

    /** Returns the slot of a node, or -1 if the node is unknown. */
    public int slotOf(final int nodeId)
    {
        final Node node = nodes.byId(nodeId);
        return node == null ? -1 : node.slot();
    }

    /** Returns the time since the last batch of the node, or since its end, by the log's clock. */
    public long silentMs(final int slot)
    {
        return clock.nowMs() - nodes.at(slot).lastContactMs();
    }

    /** Returns the node's permanent id. */
    public int nodeId(final int slot)
    {
        return nodes.at(slot).nodeId();
    }

    /** Returns the node's incarnation. */
    public long incarnation(final int slot)
    {
        return nodes.at(slot).incarnation();
    }

    /** Returns the number of the node's last applied command. */
    public long commandSeq(final int slot)
    {
        return nodes.at(slot).commandSeq();
    }

    /** Returns the kind of the node. */
    public NodeKind kind(final int slot)
    {
        return nodes.at(slot).kind();
    }

    /** Returns the endpoint at which the node receives events, as host:port. */
    public String eventEndpoint(final int slot)
    {
        return nodes.at(slot).registration().eventEndpoint();
    }

    /** Returns the node's outbox: the same object while the slot is taken, in all incarnations. */
    public Outbox outbox(final int slot)
    {
        return nodes.at(slot).outbox();
    }
}
