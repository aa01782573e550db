package io.muster.failover.simulation.model;

import io.muster.codecs.seat.RoomLimits;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A user in the model. */
public final class ModelUser
{
    /** The part of a user's state that a query returns. */
    public record UserFacts(long requestSeq, long eventSeq, long instanceId, int seat)
    {
    }

    final long id;
    final String name;
    final Map<Long, UserFacts> facts = new TreeMap<>();
    long clientId;
    /** 0 for a visitor. */
    long accountId;
    /** The account, or the key of a visitor's name; 0 for a visitor without that key. */
    long playerKey;
    int keyEpoch;
    ModelNode session;
    long connectionId;
    long detachedMs;
    /** The operation that drained its last session node when the user was detached, or 0. */
    long movedBy;
    int attachment;
    long keyGeneration;
    long requestSeq;
    /** The time up to which the user has used its rate of Creates. */
    long createsUntilMs;
    /** The time up to which the user has used its rate of wrong codes. */
    long guessesUntilMs;
    long eventSeq;
    /** The eventSeq of the latest OfferSeat. */
    long offerSeq;
    ModelInstance instance;
    int seat;
    boolean isAccepted;
    /** The Create or Join that waits for a game node, or 0. */
    long seatRequestSeq;
    /** The requests without a reply. */
    final Set<Long> unanswered = new HashSet<>();
    /** The last Travel, until it has a seat or a reply; or null. */
    ModelTransfers.AreaWait entry;
    final ModelMailbox mailbox;

    ModelUser(final long id, final long clientId, final String name, final MasterModel model)
    {
        mailbox = new ModelMailbox(this, model);
        this.id = id;
        this.clientId = clientId;
        this.name = name;
    }

    boolean isSeated()
    {
        return instance != null && isAccepted && instance.isRunning;
    }

    /** True if the user is in an instance without taking a seat. */
    public boolean isSpectator()
    {
        return instance != null && seat == RoomLimits.SPECTATOR_SEAT;
    }

    boolean isPending()
    {
        return instance != null && !isSeated();
    }

    public long id()
    {
        return id;
    }

    public String name()
    {
        return name;
    }

    /** True if the user is attached to a session node. */
    public boolean isAttached()
    {
        return session != null;
    }

    /** The session node, or 0. */
    public int nodeId()
    {
        return session == null ? 0 : session.id;
    }

    /** Returns the instance in which the user has a seat, offered or taken, or 0. */
    public long instanceId()
    {
        return instance == null ? 0 : instance.id;
    }

    public int seat()
    {
        return instance == null ? 0 : seat;
    }

    /** Returns the number of the last request that was applied. */
    public long requestSeq()
    {
        return requestSeq;
    }

    /** Returns the number of the last event. */
    public long eventSeq()
    {
        return eventSeq;
    }

    @Override
    public String toString()
    {
        return "user " + id + " at node " + nodeId() + " connection " + connectionId + " request " + requestSeq +
            " event " + eventSeq + " instance " + instanceId() + (isPending() ? " pending" : "");
    }
}
