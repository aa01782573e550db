package io.muster.failover.simulation.model;

import io.muster.codecs.NodeKind;
import io.muster.failover.simulation.event.EventFields;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A node in the model, with all events that were sent to it. */
public final class ModelNode
{
    /** An event, with its position, the last applied command and its size in the outbox. */
    public record OutboxEvent(EventFields event, long position, long applied, int bytes)
    {
    }

    /** Limits of a game type. */
    record GameTypeLimits(int seatsMin, int seatsMax)
    {
        int seatsFor(final int requested)
        {
            return requested == 0 ? seatsMax : requested >= seatsMin && requested <= seatsMax ? requested : 0;
        }
    }

    final int id;
    NodeKind kind;
    int capacity;
    int featureLevel;
    int tcpPort;
    int addressBytes;
    /** The endpoint for packets and the host for players, as other nodes learn them. */
    List<String> addresses;
    String eventEndpoint;
    final Map<Long, GameTypeLimits> games = new TreeMap<>();
    /** In the order of their attachment. */
    final Set<ModelUser> carried = new LinkedHashSet<>();
    /** In the order of their arrival. */
    final Map<Long, ModelInstance> instances = new LinkedHashMap<>();
    long incarnation;
    boolean isUp;
    boolean isSuspended;
    /** From SetRegion, or empty. */
    String region = "";
    /** The last time at which its whole region had been silent for half a lease, or 0. */
    long regionSilentMs;
    long suspectedMs;
    /** The incarnation whose saved games the node has yet to resume, or 0. */
    long savedIncarnation;
    long lastContactMs;
    long commandSeq;
    boolean isGapReported;
    boolean isOverflowed;
    /** The operation that drains the node, or 0. */
    long drainId;
    boolean allowsJoins;
    boolean isDrainKept;
    /** The last report of the node since it is drained, or -1. */
    int drainLeft;
    /** True for a world node that is up and has the databases of the cluster. */
    boolean hasStore;
    long locationId;
    private final Map<Long, List<OutboxEvent>> eventsByIncarnation = new TreeMap<>();
    private List<OutboxEvent> sentEvents = new ArrayList<>();
    private long firstSeq;
    private int bytes;

    ModelNode(final int id)
    {
        this.id = id;
    }

    void begin(final long newIncarnation, final long nowMs)
    {
        incarnation = newIncarnation;
        region = "";
        regionSilentMs = 0;
        isUp = true;
        isOverflowed = false;
        lastContactMs = nowMs;
        commandSeq = 0;
        isGapReported = false;
        sentEvents = new ArrayList<>();
        eventsByIncarnation.put(incarnation, sentEvents);
        firstSeq = 1;
        bytes = 0;
    }

    /** Begins or ends a drain. @param newDrainId id of the operation, or 0. */
    void drain(final long newDrainId, final boolean allowsNewJoins, final boolean isKept)
    {
        drainId = newDrainId;
        allowsJoins = allowsNewJoins;
        isDrainKept = isKept;
        drainLeft = -1;
    }

    boolean isDraining()
    {
        return drainId != 0;
    }

    /** True if players can join instances here. */
    boolean isOpen()
    {
        return !isDraining() || allowsJoins;
    }

    /** Appends an event. @return false if the outbox is full. */
    boolean append(final EventFields event, final long position, final int recordBytes, final int bytesMax)
    {
        if (bytes + recordBytes > bytesMax)
        {
            isOverflowed = true;
            return false;
        }
        sentEvents.add(new OutboxEvent(event, position, commandSeq, recordBytes));
        bytes += recordBytes;
        return true;
    }

    void acknowledge(final long eventSeq)
    {
        while (eventSeq <= sentEvents.size() && firstSeq <= eventSeq)
        {
            bytes -= sentEvents.get((int)firstSeq - 1).bytes;
            firstSeq++;
        }
    }

    void discardEvents()
    {
        firstSeq = sentEvents.size() + 1L;
        bytes = 0;
    }

    long lastSeq()
    {
        return sentEvents.size();
    }

    /** All events of this incarnation, by number from 1 on. */
    public List<OutboxEvent> sentEvents()
    {
        return sentEvents;
    }

    /** All events of an incarnation, or null if there was none. */
    public List<OutboxEvent> sentEvents(final long newIncarnation)
    {
        return eventsByIncarnation.get(newIncarnation);
    }

    /** Number of the first event that the node has not acknowledged. */
    public long firstSeq()
    {
        return firstSeq;
    }

    /** Size of the events that the node has not acknowledged. */
    public int bytes()
    {
        return bytes;
    }

    public int id()
    {
        return id;
    }

    public boolean isSuspended()
    {
        return isSuspended;
    }

    /** True while a game node saves or resumes its games. */
    public boolean isStopped()
    {
        return suspectedMs == Long.MAX_VALUE;
    }

    public boolean isUp()
    {
        return isUp;
    }

    public long incarnation()
    {
        return incarnation;
    }

    int load()
    {
        return carried.size() + instances.size();
    }

    /** True if this node receives events about the other one: session and world nodes talk to the others. */
    boolean isNotifiedOf(final ModelNode other)
    {
        return kind == NodeKind.SESSION || other.kind == NodeKind.SESSION ||
            kind == NodeKind.WORLD != (other.kind == NodeKind.WORLD);
    }

    @Override
    public String toString()
    {
        return "incarnation " + incarnation + (isUp ? " up" : " down") + ", command " + commandSeq + ", events " +
            firstSeq + " to " + sentEvents.size() + " in " + bytes + " bytes";
    }
}
