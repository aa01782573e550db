package io.muster.master.engine.directory;

import io.muster.codecs.NodeKind;
import io.muster.master.engine.log.Digest;
import io.muster.master.engine.outbox.Outbox;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Hash64;
import io.muster.master.engine.table.Table;
import org.agrona.DirectBuffer;

/**
 * A node and the master's end of its link: a record of the directory, the registration and the outbox. The last two are
 * too long for the record, which contains their hashes instead, so that its digest covers them.
 */
public final class Node
{
    /** Maximum number of instances that a node starts at the same time. Beyond it the node counts as full. */
    public static final int STARTING_MAX = 1_024;
    /** The saved incarnation of a game node after a restore. Its saved games may be ahead of the restored state. */
    public static final long RESTORED = -1;

    private static final long STOPPED = Long.MAX_VALUE;

    private final Table table;
    private final int slot;
    private final Outbox outbox;
    private final Digest hash = new Digest();
    private final Digest eventsHash = new Digest();
    /** A copy of the field of the record, since each event looks up its node. */
    private int id;
    private Registration registration;
    private int unrecordedEvents;
    private boolean isOverflowed;
    private int startingCount;

    Node(final Table table, final int slot, final int outboxBytesMax)
    {
        this.table = table;
        this.slot = slot;
        outbox = new Outbox(outboxBytesMax);
    }

    /** Starts a new incarnation, which resets the link in both directions. */
    void begin(final long incarnation, final Registration newRegistration, final long nowMs)
    {
        register(newRegistration);
        resetEvents();
        put(NodeFields.INCARNATION, incarnation);
        table.put(slot, NodeFields.KIND, newRegistration.role().kind().value());
        put(NodeFields.UP, 1);
        put(NodeFields.ZONE, 0);
        put(NodeFields.REGION, 0);
        put(NodeFields.LAST_CONTACT_MS, nowMs);
        put(NodeFields.COMMAND_SEQ, 0);
    }

    /** Forgets all events, so that the next one has the number 1. */
    public void resetEvents()
    {
        isOverflowed = false;
        outbox.startAfter(0);
        put(NodeFields.EVENT_SEQ, 0);
        put(NodeFields.ACKED_SEQ, 0);
        put(NodeFields.EVENTS_HASH, 0);
        put(NodeFields.GAP_REPORTED, 0);
    }

    /**
     * Sets the build of this incarnation.
     *
     * @param featureLevel the highest that it supports.
     * @param name         its version.
     */
    public void setBuild(final int featureLevel, final DirectBuffer name, final int length)
    {
        put(NodeFields.FEATURE_LEVEL, featureLevel);
        table.slab().putText(slot, NodeFields.BUILD, name, 0, length);
    }

    /** True if the node has named its build. */
    public boolean hasBuild()
    {
        return table.slab().getLong(slot, NodeFields.BUILD.offset()) != 0;
    }

    /** Returns the highest feature level that the node supports. */
    public int featureLevel()
    {
        return (int)get(NodeFields.FEATURE_LEVEL);
    }

    /** True while a log of schema 1 is replayed, whose master had fewer limits: see the package {@code schema1}. */
    public boolean isOfSchema1()
    {
        return featureLevel() == 1;
    }

    /** Changes how many instances the node accepts. Existing ones stay. */
    public void changeCapacity(final int capacity)
    {
        register(registration.withCapacity(capacity));
    }

    private void register(final Registration newRegistration)
    {
        registration = newRegistration;
        put(NodeFields.REGISTRATION, hashOf(newRegistration));
    }

    private long hashOf(final Registration newRegistration)
    {
        hash.restore(0);
        newRegistration.addTo(hash);
        return hash.value();
    }

    /**
     * Restores the registration, which is not in the record. The events of the outbox follow.
     *
     * @throws IllegalStateException if it does not match the hash in the record.
     */
    public void restore(final Registration restored)
    {
        final long expected = get(NodeFields.REGISTRATION);
        register(restored);
        isOverflowed = false;
        if (expected != get(NodeFields.REGISTRATION) || get(NodeFields.KIND) != restored.role().kind().value())
        {
            throw new IllegalStateException("the registration belongs to another node");
        }
        outbox.startAfter(get(NodeFields.ACKED_SEQ));
    }

    void goDown()
    {
        setStopped(false);
        put(NodeFields.UP, 0);
        put(NodeFields.SUSPENDED, 0);
        put(NodeFields.HAS_STORE, 0);
        put(NodeFields.LOCATION, kind() == NodeKind.GAME && get(NodeFields.LOCATION) == RESTORED ? RESTORED : 0);
    }

    /** Marks a node that keeps its instances or users although it is silent, or that is back. */
    public void setSuspended(final boolean isSuspended)
    {
        put(NodeFields.SUSPENDED, isSuspended ? 1 : 0);
    }

    /** True while a node is up but silent. It gets no new instances and players. */
    public boolean isSuspended()
    {
        return get(NodeFields.SUSPENDED) != 0;
    }

    /** Notes that a world node has the databases of the cluster, until it goes down. */
    public void admitStore(final long locationId)
    {
        put(NodeFields.HAS_STORE, 1);
        put(NodeFields.LOCATION, locationId);
    }

    /** True for a world node that is up and has the databases of the cluster. */
    public boolean hasStore()
    {
        return get(NodeFields.HAS_STORE) != 0;
    }

    /** Returns the location of a world node's databases, as in OfferStore. */
    public long locationId()
    {
        return get(NodeFields.LOCATION);
    }

    /** Adds a world node to the slot table, or removes it. */
    public void setHasSlots(final boolean hasSlots)
    {
        put(NodeFields.HAS_SLOTS, hasSlots ? 1 : 0);
    }

    /** True if the node is in the slot table. */
    public boolean hasSlots()
    {
        return get(NodeFields.HAS_SLOTS) != 0;
    }

    /** Sets the time of the last batch from the node, or of its end. The lease starts at that time. */
    public void setLastContact(final long nowMs)
    {
        put(NodeFields.LAST_CONTACT_MS, nowMs);
    }

    /** Marks a game node that another game node has found silent. */
    public void suspect(final long nowMs)
    {
        put(NodeFields.SUSPECTED_MS, Math.max(nowMs, isStopped() ? STOPPED : 0));
    }

    /** Marks a game node that saves or resumes its games. It stays suspended although it sends batches. */
    public void setStopped(final boolean isStopped)
    {
        if (isStopped != isStopped())
        {
            put(NodeFields.SUSPECTED_MS, isStopped ? STOPPED : 0);
        }
    }

    /** True from the planned stop of a game node, or from its registration with saved games, until they resume. */
    public boolean isStopped()
    {
        return get(NodeFields.SUSPECTED_MS) == STOPPED;
    }

    /** Sets the incarnation whose saved games a game node has yet to resume: 0 for none, or {@link #RESTORED}. */
    public void setSavedIncarnation(final long incarnation)
    {
        put(NodeFields.LOCATION, incarnation);
    }

    /** True while a game node has yet to resume its saved games. */
    public boolean isResuming()
    {
        return kind() == NodeKind.GAME && get(NodeFields.LOCATION) > 0;
    }

    /** True if no later incarnation of this game node than the given one has run a game. */
    public boolean mayResume(final long savedIncarnation)
    {
        return kind() == NodeKind.GAME && savedIncarnation > 0 && get(NodeFields.LOCATION) != RESTORED &&
            (savedIncarnation == incarnation() || savedIncarnation == get(NodeFields.LOCATION));
    }

    /** True if the node has sent no batch after {@link #suspect}. */
    public boolean isSuspected()
    {
        return get(NodeFields.SUSPECTED_MS) >= lastContactMs();
    }

    /** Sets the last applied command. */
    public void setCommandSeq(final long newCommandSeq)
    {
        put(NodeFields.COMMAND_SEQ, newCommandSeq);
        put(NodeFields.GAP_REPORTED, 0);
    }

    /** Notes that the node knows its next command. CommandsWanted is not sent until another command was applied. */
    public void setGapReported()
    {
        put(NodeFields.GAP_REPORTED, 1);
    }

    /**
     * Appends an event to the outbox.
     *
     * @param position of the log at which it was created.
     * @return false if it does not fit. It is then dropped, and the node must be declared down after the command.
     */
    public boolean send(final long position, final DirectBuffer message, final int offset, final int length)
    {
        if (!outbox.append(position, commandSeq(), message, offset, length))
        {
            isOverflowed = true;
            return false;
        }
        hashEvent(position, message, offset, length);
        return true;
    }

    /**
     * Appends an event that frees a seat or an instance, even beyond the limit of the outbox. There are at most as many
     * of them as the node has seats and instances.
     *
     * @return false if the outbox has reached its largest possible size. Then this is the same as {@link #send}.
     */
    public boolean sendRequired(final long position, final DirectBuffer message, final int offset, final int length)
    {
        if (!outbox.mayExceedLimit())
        {
            return send(position, message, offset, length);
        }
        outbox.appendRequired(position, commandSeq(), message, offset, length);
        hashEvent(position, message, offset, length);
        return true;
    }

    private void hashEvent(final long position, final DirectBuffer message, final int offset, final int length)
    {
        eventsHash.restore((unrecordedEvents == 0 ? get(NodeFields.EVENTS_HASH) : eventsHash.value()) ^ position);
        eventsHash.addMessage(message, offset, length);
        unrecordedEvents++;
    }

    /** Returns the number of events that were sent since {@link #recordEvents}. */
    public int unrecordedEvents()
    {
        return unrecordedEvents;
    }

    /** Puts the number and the hash of the events into the record. Must follow a send before the log entry ends. */
    public void recordEvents()
    {
        if (unrecordedEvents > 0)
        {
            put(NodeFields.EVENTS_HASH, eventsHash.value());
            put(NodeFields.EVENT_SEQ, outbox.lastSeq());
            unrecordedEvents = 0;
        }
    }

    /**
     * True if the node can receive more players and instances: it has acknowledged most of its events. The other half
     * of the outbox remains for events about other nodes.
     */
    public boolean isResponsive()
    {
        return !outbox.isHalfFull();
    }

    /** True if the node has reported most of its new instances as started or failed. */
    public boolean mayStartMore()
    {
        return startingCount < STARTING_MAX || isOfSchema1();
    }

    int startingCount()
    {
        return startingCount;
    }

    void addStarting(final int change)
    {
        startingCount += change;
    }

    /** Removes all events up to an acknowledged one. A number that was never assigned changes nothing. */
    public void acknowledge(final long eventSeq)
    {
        outbox.trim(eventSeq);
        put(NodeFields.ACKED_SEQ, outbox.firstSeq() - 1);
    }

    /** Removes all events that the node has not acknowledged. */
    public void discardEvents()
    {
        outbox.startAfter(outbox.lastSeq());
        put(NodeFields.ACKED_SEQ, outbox.lastSeq());
    }

    void addLoad(final int change)
    {
        table.put(slot, NodeFields.LOAD, load() + change);
    }

    /**
     * Keeps new players and instances away, so that the node can stop.
     *
     * @param drainId     id of the operation.
     * @param allowsJoins true if running instances accept more players.
     * @param isKept      true if a restart does not end it.
     */
    public void beginDrain(final long drainId, final boolean allowsJoins, final boolean isKept)
    {
        put(NodeFields.DRAINING, 1);
        put(NodeFields.DRAIN_ID, drainId);
        put(NodeFields.ALLOWS_JOINS, allowsJoins ? 1 : 0);
        put(NodeFields.DRAIN_KEPT, isKept ? 1 : 0);
        put(NodeFields.DRAIN_LEFT, 0);
    }

    /** Sets if the drain of a game node moves its instances, instead of waiting for their end. */
    public void setMovesInstances(final boolean movesInstances)
    {
        put(NodeFields.MOVES_INSTANCES, movesInstances ? 1 : 0);
    }

    /** True while a drain moves the instances of the node. */
    public boolean movesInstances()
    {
        return get(NodeFields.MOVES_INSTANCES) != 0;
    }

    /** Sets the zone of a game node as a keyword, or 0. */
    public void setZone(final long zone)
    {
        put(NodeFields.ZONE, zone);
    }

    /** Sets the region. @param name the whole buffer; empty for none. */
    public void setRegion(final DirectBuffer name)
    {
        put(NodeFields.REGION, hashOfRegion(name));
    }

    /** Returns the {@link #hashOfRegion hash} of the region. */
    public long region()
    {
        return get(NodeFields.REGION);
    }

    /** Returns the number by which regions are compared; 0 for an empty name. */
    public static long hashOfRegion(final DirectBuffer name)
    {
        return name.capacity() == 0 ? 0 : Hash64.of(0, name, 0, name.capacity()) | 1;
    }

    /** Returns the zone as a keyword, or 0. */
    public long zone()
    {
        return get(NodeFields.ZONE);
    }

    /** True if the process of this node has started since an epoch time, by its own clock. Always true for 0. */
    public boolean hasStartedSince(final long epochMs)
    {
        return epochMs == 0 || incarnation() >= epochMs;
    }

    /** Allows new players and instances again. */
    public void endDrain()
    {
        beginDrain(0, false, false);
        put(NodeFields.DRAINING, 0);
        put(NodeFields.MOVES_INSTANCES, 0);
    }

    /** Sets the number of connections or instances that a draining node has reported. */
    public void setDrainLeft(final int left)
    {
        put(NodeFields.DRAIN_LEFT, left + 1L);
    }

    /** Returns the number of connections or instances that a draining node has reported, or -1 if it has not yet. */
    public int drainLeft()
    {
        return (int)get(NodeFields.DRAIN_LEFT) - 1;
    }

    /** True if the node takes no new players or instances. */
    public boolean isDraining()
    {
        return get(NodeFields.DRAINING) != 0;
    }

    /** True if running instances of the node accept more players. */
    public boolean isOpen()
    {
        return !isDraining() || get(NodeFields.ALLOWS_JOINS) != 0;
    }

    /** True if a restart does not end the drain. */
    public boolean isDrainKept()
    {
        return get(NodeFields.DRAIN_KEPT) != 0;
    }

    /** Returns the id of the operation that drains the node, or 0. */
    public long drainId()
    {
        return get(NodeFields.DRAIN_ID);
    }

    /** Returns the slot of the node's record. */
    public int slot()
    {
        return slot;
    }

    /** Returns the permanent id. */
    public int nodeId()
    {
        return id;
    }

    /** Reads the id again, after the record was created, restored or removed. */
    void loadId()
    {
        id = (int)get(NodeFields.ID);
    }

    /** Changes the limit of the outbox, in bytes. */
    void limitOutbox(final int outboxBytesMax)
    {
        outbox.limit(outboxBytesMax);
    }

    /** True if this is still the node with an id. The slot may have been reused or freed. */
    boolean hasId(final int nodeId)
    {
        return nodeId != 0 && nodeId() == nodeId;
    }

    /** Returns the current incarnation. */
    public long incarnation()
    {
        return get(NodeFields.INCARNATION);
    }

    /** True if the node is up. A node that is down receives no more events. */
    public boolean isUp()
    {
        return get(NodeFields.UP) != 0;
    }

    /** Returns the kind of the node. */
    public NodeKind kind()
    {
        return registration.role().kind();
    }

    /** Returns the registration of the current incarnation. */
    public Registration registration()
    {
        return registration;
    }

    /** Returns the events that the node has not acknowledged. */
    public Outbox outbox()
    {
        return outbox;
    }

    /** Returns the number of users of a session node, or of instances of a game node. */
    public int load()
    {
        return (int)get(NodeFields.LOAD);
    }

    /** Returns the number of the last applied command. */
    public long commandSeq()
    {
        return get(NodeFields.COMMAND_SEQ);
    }

    /** Returns the number of the last recorded event. */
    public long eventSeq()
    {
        return get(NodeFields.EVENT_SEQ);
    }

    /** Returns the time of the last batch from the node, or of its end, by the log's clock. */
    public long lastContactMs()
    {
        return get(NodeFields.LAST_CONTACT_MS);
    }

    /** True if CommandsWanted or CommandsHeld was sent and no command was applied since. */
    public boolean isGapReported()
    {
        return get(NodeFields.GAP_REPORTED) != 0;
    }

    /** True if the outbox was full. The node is declared down after the current command. */
    public boolean isOverflowed()
    {
        return isOverflowed;
    }

    private long get(final Field field)
    {
        return table.slab().get(slot, field);
    }

    private void put(final Field field, final long value)
    {
        table.slab().put(slot, field, value);
    }
}
