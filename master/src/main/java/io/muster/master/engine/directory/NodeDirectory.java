package io.muster.master.engine.directory;

import io.muster.codecs.NodeKind;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.index.SortedIndex;
import io.muster.master.engine.index.tree.SortedCursor;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.ResultColumn;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.Tables;

import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * All nodes, up or down, found by their ids. A node that is down stays until its slot is needed, so that its earlier
 * incarnations are still recognized.
 */
public final class NodeDirectory
{
    private static final int RECENTS = 64;

    private final Table table;
    private final Slab slab;
    private final GroupIndex byKind;
    private final SortedIndex byLoad;
    private final Node[] nodes = new Node[EngineSettings.NODES_MAX];
    /** A cache of the last lookups, because each event needs one. */
    private final Node[] recents = new Node[RECENTS];
    private int outboxBytesMax;
    private int slotsUsed;
    private long changes;

    /**
     * @param tables         receives the table of nodes.
     * @param outboxBytesMax size of each outbox, which is allocated when the slot is first used.
     */
    public NodeDirectory(final Tables tables, final int outboxBytesMax)
    {
        table = tables.add(NodeFields.NODES);
        slab = table.slab();
        byKind = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, NodeFields.KIND);
        byLoad = (SortedIndex)table.index(IndexDefinition.Kind.SORTED, NodeFields.LOAD);
        this.outboxBytesMax = outboxBytesMax;
        showRegistrations();
    }

    private void showRegistrations()
    {
        showNumber("capacity", Registration::capacity);
        showNumber("tcp-port", (it) -> it.role().tcpPort());
        showNumber("web-socket-port", (it) -> it.role().webSocketPort());
        showText("event-endpoint", Registration::eventEndpoint);
        showText("play-endpoint", Registration::playEndpoint);
        showText("player-host", (it) -> it.role().playerHost());
        showText("web-socket-url", (it) -> it.role().webSocketUrl());
    }

    private void showNumber(final String name, final ToIntFunction<Registration> number)
    {
        table.show(ResultColumn.number(
            name, Integer.BYTES, (slot, nowMs) -> number.applyAsInt(nodes[slot].registration())));
    }

    private void showText(final String name, final Function<Registration, String> text)
    {
        table.show(ResultColumn.text(name, (slot) -> text.apply(nodes[slot].registration())));
    }

    /** Changes the size of the outboxes. */
    public void limitOutboxes(final int newOutboxBytesMax)
    {
        outboxBytesMax = newOutboxBytesMax;
        for (int slot = 0; slot < slotsUsed; slot++)
        {
            if (nodes[slot] != null)
            {
                nodes[slot].limitOutbox(newOutboxBytesMax);
            }
        }
    }

    /** Adds an unknown node. If no slot is free, the node that has been down for longest is removed. */
    public Node open(final int nodeId, final long incarnation, final Registration registration, final long nowMs)
    {
        check(byId(nodeId) == null, "node is known");
        if (slab.isFull())
        {
            final Node forgotten = downForLongest();
            check(forgotten != null, "directory is full");
            table.remove(forgotten.slot());
            forgotten.loadId();
        }

        final int slot = table.allocate();
        slab.put(slot, NodeFields.ID, nodeId);
        table.link(slot);
        final Node node = make(slot);
        node.begin(incarnation, registration, nowMs);
        changes++;
        return node;
    }

    /** Starts another incarnation of a known node that is down. */
    public void reopen(final Node node, final long incarnation, final Registration registration, final long nowMs)
    {
        check(!node.isUp() && incarnation != node.incarnation(), "incarnation is not new");

        node.begin(incarnation, registration, nowMs);
        changes++;
    }

    /** Marks a node as down. Its record stays. */
    public void takeDown(final Node node)
    {
        check(node.isUp(), "node is not up");

        node.goDown();
        changes++;
    }

    /** Creates the nodes after the table was restored. {@link Node#restore} follows for each. */
    public void finishRestore()
    {
        for (int slot = slab.next(0); slot != Slab.NONE; slot = slab.next(slot + 1))
        {
            make(slot);
        }
        changes++;
    }

    private Node make(final int slot)
    {
        if (nodes[slot] == null)
        {
            slotsUsed = Math.max(slotsUsed, slot + 1);
            nodes[slot] = new Node(table, slot, outboxBytesMax);
        }
        nodes[slot].loadId();
        return nodes[slot];
    }

    /** True if no unknown node can be added. */
    public boolean isFull()
    {
        return slab.isFull() && downForLongest() == null;
    }

    private Node downForLongest()
    {
        Node longest = null;
        for (Node node = first(); node != null; node = next(node))
        {
            if (!node.isUp() && (longest == null || node.lastContactMs() < longest.lastContactMs()))
            {
                longest = node;
            }
        }
        return longest;
    }

    /** Returns the node with an id, or null. */
    public Node byId(final int nodeId)
    {
        final Node recent = recents[nodeId & RECENTS - 1];
        return recent != null && recent.hasId(nodeId) ? recent : seek(nodeId);
    }

    private Node seek(final int nodeId)
    {
        final int slot = table.find(nodeId);
        if (slot == Slab.NONE)
        {
            return null;
        }
        recents[nodeId & RECENTS - 1] = nodes[slot];
        return nodes[slot];
    }

    /** Returns the node in a slot, or null. */
    public Node at(final int slot)
    {
        return slab.isLive(slot) ? nodes[slot] : null;
    }

    /** Returns the node in the lowest slot, or null. */
    public Node first()
    {
        return at(slab.next(0));
    }

    /** Returns the node in the next slot, or null. */
    public Node next(final Node node)
    {
        return at(slab.next(node.slot() + 1));
    }

    /** Moves a cursor to the node with the lowest load. The cursor returns slots of nodes. */
    public void seekLeastLoaded(final SortedCursor cursor)
    {
        cursor.seek(byLoad.tree(), Long.MIN_VALUE, Long.MIN_VALUE);
    }

    /** Returns the number of nodes of a kind, up or down. */
    public int count(final NodeKind kind)
    {
        return byKind.count(kind.value());
    }

    /** Returns the highest slot ever used plus one. */
    public int slotsUsed()
    {
        return slotsUsed;
    }

    /** Returns a counter that rises when a node registers or goes down. */
    public long changes()
    {
        return changes;
    }

    /** Returns the table of nodes. */
    public Table table()
    {
        return table;
    }

    private static void check(final boolean isValid, final String error)
    {
        if (!isValid)
        {
            throw new IllegalStateException(error);
        }
    }
}
