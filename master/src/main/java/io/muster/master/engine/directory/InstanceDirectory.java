package io.muster.master.engine.directory;

import io.muster.codecs.InstanceState;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.index.SortedIndex;
import io.muster.master.engine.index.tree.SortedCursor;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.ResultColumn;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.Tables;

import java.util.function.IntConsumer;

/**
 * All instances, found by id, by node, by game type, and by start time while they are starting. Running instances with
 * a free seat are also found by game type and age. An instance is identified by its slot while it exists.
 */
public final class InstanceDirectory
{
    /** The result if there is no instance. */
    public static final int NONE = Slab.NONE;

    private final Table table;
    private final Slab slab;
    private final GroupIndex byNode;
    private final GroupIndex byType;
    private final GroupIndex byState;
    private final SortedIndex byOpenType;
    private final SortedCursor cursor = new SortedCursor();
    private final NodeDirectory nodes;
    private final RoomDirectory rooms;
    private final InstanceVersions versions;

    /**
     * @param tables       receives the tables of instances and rooms.
     * @param nodes        the nodes that run them, whose load is updated.
     */
    public InstanceDirectory(final Tables tables, final NodeDirectory nodes, final VersionDirectory allVersions)
    {
        this.nodes = nodes;
        versions = new InstanceVersions(tables, allVersions);
        table = tables.add(InstanceFields.INSTANCES);
        slab = table.slab();
        byNode = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, InstanceFields.NODE);
        byType = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, InstanceFields.TYPE);
        byState = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, InstanceFields.STATE);
        byOpenType = (SortedIndex)table.index(IndexDefinition.Kind.SORTED, InstanceFields.OPEN_TYPE);
        table.show(ResultColumn.number("age-ms", Long.BYTES, (instance, nowMs) -> nowMs - createdMs(instance))
            .insteadOf(InstanceFields.CREATED_MS));
        table.show(ResultColumn.number("seats-taken", Byte.BYTES, (instance, nowMs) -> seatsTakenCount(instance))
            .insteadOf(InstanceFields.OPEN_TYPE));
        rooms = new RoomDirectory(tables, this::updateOpenType);
        RoomColumns.addTo(this, rooms);
    }

    /** Returns the facts of the instances as rooms. */
    public RoomDirectory rooms()
    {
        return rooms;
    }

    /** Returns the version of each instance. */
    public InstanceVersions versions()
    {
        return versions;
    }

    /** Gives each instance its room, after the feature level has risen. */
    public void openRooms()
    {
        for (int instance = slab.next(0); instance != NONE; instance = slab.next(instance + 1))
        {
            rooms.open(instance, id(instance));
        }
    }

    /** Adds an instance that is starting and whose seats are all free. */
    public int open(final Node gameNode, final int type, final int seatsMax, final long nowMs)
    {
        check(seatsMax > 0 && seatsMax <= GameOffer.SEATS_MAX, "instance has no seats");
        final int instance = table.allocate();
        check(instance != NONE, "directory is full");

        slab.put(instance, InstanceFields.ID, table.takeId());
        slab.put(instance, InstanceFields.CREATED_MS, nowMs);
        slab.put(instance, InstanceFields.NODE, gameNode.nodeId());
        slab.put(instance, InstanceFields.TYPE, type);
        slab.put(instance, InstanceFields.STATE, InstanceState.STARTING.value());
        slab.put(instance, InstanceFields.SEATS_MAX, seatsMax);
        slab.put(instance, InstanceFields.SEATS_FREE, seatsMax);
        table.link(instance);
        rooms.open(instance, id(instance));
        gameNode.addLoad(1);
        gameNode.addStarting(1);
        return instance;
    }

    /** Gives a new instance to a match. Players can neither find it nor join it. */
    public void reserveForMatch(final int instance, final long matchId)
    {
        slab.put(instance, InstanceFields.MATCH, matchId);
    }

    /** Sets the grace time of the players. A value above an hour, such as that of an older node, means none. */
    public void setGraceSeconds(final int instance, final int seconds)
    {
        slab.put(instance, InstanceFields.GRACE_SECONDS, seconds > InstanceFields.GRACE_SECONDS_MAX ? 0 : seconds);
    }

    /** Returns the time for which a detached player keeps its seat, or 0 for the general grace time. */
    public long graceMs(final int instance)
    {
        return slab.get(instance, InstanceFields.GRACE_SECONDS) * 1_000;
    }

    /** Returns the match for which an instance was created, or 0. */
    public long matchId(final int instance)
    {
        return slab.get(instance, InstanceFields.MATCH);
    }

    /** Counts the instances that each node is starting, after the table was restored. */
    public void finishRestore()
    {
        visitStartingSince(Long.MAX_VALUE, (instance) -> nodes.byId(nodeId(instance)).addStarting(1));
    }

    /** Marks an instance as running. */
    public void run(final int instance)
    {
        check(!isRunning(instance), "instance runs already");

        table.put(instance, InstanceFields.STATE, InstanceState.RUNNING.value());
        nodes.byId(nodeId(instance)).addStarting(-1);
        updateOpenType(instance);
    }

    /** Gives a running instance to another node. */
    public void move(final int instance, final Node gameNode)
    {
        check(isRunning(instance), "instance is starting");
        nodes.byId(nodeId(instance)).addLoad(-1);
        gameNode.addLoad(1);
        table.put(instance, InstanceFields.NODE, gameNode.nodeId());
        updateOpenType(instance);
    }

    /** Updates if players find an instance. */
    public void updateOpenType(final int instance)
    {
        final Node gameNode = nodes.byId(nodeId(instance));
        final boolean mayJoin = !isFull(instance) && gameNode.isOpen() && !gameNode.isSuspended() &&
            matchId(instance) == 0 && rooms.takesPlayers(instance) && !rooms.isUnlisted(instance) &&
            versions.isOffered(instance, seatsTakenCount(instance), seatsMax(instance));
        final boolean isOpen = mayJoin && isRunning(instance);
        rooms.setOpen(instance, mayJoin);
        table.put(instance, InstanceFields.OPEN_TYPE, isOpen ? type(instance) : 0);
    }

    /** Updates the instances that players find, after the drain or the suspension of a node has changed. */
    public void updateOpen(final Node gameNode)
    {
        visitOnNode(gameNode, this::updateOpenType);
    }

    /** Takes the lowest free seat. */
    public int takeSeat(final int instance)
    {
        check(!isFull(instance), "every seat is taken");

        int seat = 0;
        while (isTaken(instance, seat))
        {
            seat += Long.numberOfTrailingZeros(~seatsFrom(instance, seat));
        }
        changeSeat(instance, seat, -1);
        return seat;
    }

    /** Frees a seat. */
    public void freeSeat(final int instance, final int seat)
    {
        check(isTaken(instance, seat), "seat is free");

        changeSeat(instance, seat, 1);
    }

    private void changeSeat(final int instance, final int seat, final int seatsFreed)
    {
        final Field field = InstanceFields.SEATS_TAKEN.get(seat / Long.SIZE);
        slab.put(instance, field, slab.get(instance, field) ^ 1L << seat);
        table.put(instance, InstanceFields.SEATS_FREE, seatsFree(instance) + seatsFreed);
        updateOpenType(instance);
    }

    /** Returns the bits of a seat and those that follow it in the same field. */
    private long seatsFrom(final int instance, final int seat)
    {
        return slab.get(instance, InstanceFields.SEATS_TAKEN.get(seat / Long.SIZE)) >>> seat;
    }

    /**
     * Replaces all attributes and tags of an instance.
     *
     * @param attributesSet a bit for each attribute that has a value.
     * @param values        by the attribute's number.
     * @param tags          a bit for each tag.
     */
    public void describe(final int instance, final long attributesSet, final long[] values, final long tags)
    {
        for (int i = 0; i < AttributeDirectory.ATTRIBUTES_MAX; i++)
        {
            final boolean isSet = (attributesSet & 1L << i) != 0;
            table.put(instance, InstanceFields.ATTRIBUTES.get(i), isSet ? values[i] : 0);
        }
        slab.put(instance, InstanceFields.ATTRIBUTES_SET, attributesSet);
        table.put(instance, InstanceFields.TAGS, tags);
    }

    /** Returns a bit for each attribute that has a value. */
    public long attributesSet(final int instance)
    {
        return slab.get(instance, InstanceFields.ATTRIBUTES_SET);
    }

    /** Returns the value of an attribute that has one. */
    public long attribute(final int instance, final int attribute)
    {
        return slab.get(instance, InstanceFields.ATTRIBUTES.get(attribute));
    }

    /** Returns a bit for each tag. */
    public long tags(final int instance)
    {
        return slab.get(instance, InstanceFields.TAGS);
    }

    /** Removes an instance whose seats are all free. */
    public void close(final int instance)
    {
        check(slab.isLive(instance) && isEmpty(instance), "instance is not open, or has a user");

        final Node gameNode = nodes.byId(nodeId(instance));
        gameNode.addLoad(-1);
        gameNode.addStarting(isRunning(instance) ? 0 : -1);
        rooms.close(instance);
        versions.close(instance);
        table.remove(instance);
    }

    /** True if the limit of instances is reached. */
    public boolean isFull()
    {
        return slab.isFull();
    }

    /** Returns the number of instances, starting or running. */
    public int count()
    {
        return slab.count();
    }

    /** Returns the number of instances of a game type. */
    public int countOf(final int type)
    {
        return byType.count(type);
    }

    /** Returns the number of instances on a node. */
    public int countOn(final Node gameNode)
    {
        return byNode.count(gameNode.nodeId());
    }

    /** Returns the instance with an id, or {@link #NONE}. */
    public int byId(final long id)
    {
        return table.find(id);
    }

    /** True if there is or was an instance with an id. */
    public boolean hasExisted(final long id)
    {
        return id > 0 && id < table.nextId();
    }

    /** Leaves some ids unused. They count as ids of instances that have ended. */
    public void skipIds(final long count)
    {
        table.restoreNextId(table.nextId() + count);
    }

    /** Returns the oldest running instance of a game type with a free seat and a higher id, or {@link #NONE}. */
    public int openAfter(final int type, final long id)
    {
        cursor.seek(byOpenType.tree(), type, id + 1);
        return type != 0 && cursor.slot() != NONE && cursor.value() == type ? cursor.slot() : NONE;
    }

    /** Returns the oldest instance of a game type, or {@link #NONE}. */
    public int firstOf(final int type)
    {
        return byType.first(type);
    }

    /** Returns the next younger instance of the same game type, or {@link #NONE}. */
    public int nextOf(final int instance)
    {
        return byType.next(instance);
    }

    /** True if lists that include full rooms show the instance: it runs, and is not unlisted, over or too old. */
    public boolean isListed(final int instance)
    {
        return isRunning(instance) && !rooms.isUnlisted(instance) && !rooms.isOver(instance) &&
            versions.isOffered(instance, seatsTakenCount(instance), seatsMax(instance));
    }

    /** Returns the oldest instance on a node, or {@link #NONE}. */
    public int firstOn(final Node gameNode)
    {
        return byNode.first(gameNode.nodeId());
    }

    /** Returns the next instance on the same node, or {@link #NONE}. */
    public int nextOnNode(final int instance)
    {
        return byNode.next(instance);
    }

    /** Visits the instances on a node, oldest first. The visitor may close the current one. */
    public void visitOnNode(final Node gameNode, final IntConsumer visitor)
    {
        int instance = byNode.first(gameNode.nodeId());
        while (instance != NONE)
        {
            final int next = byNode.next(instance);
            visitor.accept(instance);
            instance = next;
        }
    }

    /** Visits the instances that were created up to a time and are still starting, oldest first. It may close them. */
    public void visitStartingSince(final long createdMs, final IntConsumer visitor)
    {
        int instance = byState.first(InstanceState.STARTING.value());
        while (instance != NONE && createdMs(instance) <= createdMs)
        {
            final int next = byState.next(instance);
            visitor.accept(instance);
            instance = next;
        }
    }

    /** Returns the id, which is never reused. */
    public long id(final int instance)
    {
        return slab.get(instance, InstanceFields.ID);
    }

    /** Returns the creation time by the log's clock. */
    public long createdMs(final int instance)
    {
        return slab.get(instance, InstanceFields.CREATED_MS);
    }

    /** Returns the id of the game node. */
    public int nodeId(final int instance)
    {
        return (int)slab.get(instance, InstanceFields.NODE);
    }

    /** Returns the number of the game type in the {@link GameTypeDirectory}. */
    public int type(final int instance)
    {
        return (int)slab.get(instance, InstanceFields.TYPE);
    }

    /** Returns the number of seats. */
    public int seatsMax(final int instance)
    {
        return (int)slab.get(instance, InstanceFields.SEATS_MAX);
    }

    /** True if a user has this seat. */
    public boolean isTaken(final int instance, final int seat)
    {
        return (seatsFrom(instance, seat) & 1) != 0;
    }

    private int seatsFree(final int instance)
    {
        return (int)slab.get(instance, InstanceFields.SEATS_FREE);
    }

    /** Returns the number of seats that are taken. */
    public int seatsTakenCount(final int instance)
    {
        return seatsMax(instance) - seatsFree(instance);
    }

    /** True after the game node has reported that the instance runs. */
    public boolean isRunning(final int instance)
    {
        return slab.get(instance, InstanceFields.STATE) == InstanceState.RUNNING.value();
    }

    /** True if every seat is taken. */
    public boolean isFull(final int instance)
    {
        return seatsFree(instance) == 0;
    }

    /** True if no seat is taken. */
    public boolean isEmpty(final int instance)
    {
        return seatsTakenCount(instance) == 0;
    }

    /** Returns the table of instances. */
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
