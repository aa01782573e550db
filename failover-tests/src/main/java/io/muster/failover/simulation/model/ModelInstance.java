package io.muster.failover.simulation.model;

import io.muster.codecs.SeatReason;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** An instance in the model. */
public final class ModelInstance
{
    final long id;
    final long type;
    final ModelUser[] seats;
    final long createdMs;
    /** In the order in which they were offered a seat. */
    final Set<ModelUser> users = new LinkedHashSet<>();
    final Map<Long, Long> attributes = new TreeMap<>();
    final Set<Long> tags = new TreeSet<>();
    ModelNode node;
    boolean isRunning;
    boolean isDurable;
    /** 0 for the general grace time. */
    long graceMs;
    /** Null unless a player has created the instance. */
    ModelRooms.RoomKind kind;
    long code;
    long version;
    boolean isLocked;
    boolean isUnlisted;
    int spectatorsMax;
    /** The taken seats if they are {@link FollowedSeats}; then {@link #seats} is empty. */
    int followedSeats;
    /** Null until the game is over or was asked to end. */
    SeatReason endReason;
    /** The length of the operator's text for that reason. */
    int endTextBytes;

    ModelInstance(final long id, final ModelNode node, final long type, final int seatsMax, final long createdMs)
    {
        this.id = id;
        this.node = node;
        this.type = type;
        this.createdMs = createdMs;
        seats = new ModelUser[seatsMax];
    }

    /** Returns the lowest free seat, or -1. */
    int freeSeat()
    {
        for (int seat = 0; seat < seats.length; seat++)
        {
            if (seats[seat] == null)
            {
                return seat;
            }
        }
        return -1;
    }

    public long id()
    {
        return id;
    }

    public int nodeId()
    {
        return node.id;
    }

    public long type()
    {
        return type;
    }

    public int seatsTaken()
    {
        return followedSeats + (int)Stream.of(seats).filter(Objects::nonNull).count();
    }

    public int seatsMax()
    {
        return seats.length;
    }

    public boolean isRunning()
    {
        return isRunning;
    }

    /** True if players find it while it has free seats. */
    public boolean isOpen()
    {
        return isRunning && takesStrangers();
    }

    boolean takesStrangers()
    {
        return node.isOpen() && !node.isSuspended && !isLocked && !isUnlisted && endReason == null;
    }

    /** Values of the attributes, by name. */
    public Map<Long, Long> attributes()
    {
        return attributes;
    }

    /** Names of the tags that are set. */
    public Set<Long> tags()
    {
        return tags;
    }
}
