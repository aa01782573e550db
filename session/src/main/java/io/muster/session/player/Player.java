package io.muster.session.player;

import io.muster.codecs.RefusalCode;
import io.muster.node.playername.CheckedName;
import io.muster.session.frame.PlayFrames;
import io.muster.session.frame.RefusalPublisher;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Arrays;

/**
 * The state of a connection and its user in the session agent. The object is created once for each slot and reused.
 * {@link Players} indexes it, and alone changes its ids.
 */
public final class Player implements PlayFrames.SeatNumbers
{
    public final EventAckState ack = new EventAckState();
    public final Seat seat = new Seat();
    public final LoginProgress login = new LoginProgress();
    /** The player's IPv4 address or IPv6 network. */
    public long network;
    /** The account that a world node or the master has named; 0 for a visitor. */
    public long accountId;
    /** True for a moment after the login of an account, until its blocks are loaded. */
    public boolean awaitsBlocks;
    /** The name of a login until the master has replied, which may be invalid before that; null for a proven user. */
    public CheckedName name;
    public long clientId;
    /** The cluster to which the user belongs, or 0 if the master has not replied yet. */
    public long clusterId;
    /** The random number in the keys of the user. */
    public long keyGeneration;
    /** The user that a key or the master has proven, or 0 if only name and clientId are known. */
    public long authenticatedUserId;
    /** The last mailbox message that was sent to the player, on this connection or an earlier one. */
    public long eventSeq;
    /** The last request that the master is known to have applied. */
    public long appliedRequestSeq;
    /** The log position of the last query result; later results must not be older. */
    public long position;
    public int queries;
    /** The schema version of the player's last frame, or 0 before the first. */
    public int schemaVersion;
    /** The deadline of the login or of the master's reply to it. */
    public long deadlineNs;
    /** UserEnter was sent, and there is no reply yet. */
    public boolean isEnterSent;
    /** The master has attached the user to this connection since the link was last lost. */
    public boolean isEntered;
    /** UserLeave was sent since the link was last lost. */
    public boolean isLeaveSent;
    /** NONE, or the reason for which the connection will be closed as soon as the ring to its event loop has space. */
    public RefusalCode closeCode = RefusalCode.NONE;
    /** The reason for Closing in the state DELETED. */
    public RefusalCode deletedCode = RefusalCode.NONE;

    final int slot;
    private final Players players;
    DirectBuffer closeText = RefusalPublisher.NO_TEXT;
    PendingRequest firstRequest;
    PendingRequest lastRequest;
    int requests;
    long connectionId;
    long userId;
    private PlayerState state = PlayerState.CONNECTED;
    private Relations relations;

    Player(final Players players, final int slot)
    {
        this.players = players;
        this.slot = slot;
    }

    /** Returns the index under which a feature keeps its state of this connection, below {@link Players#slots}. */
    public int slot()
    {
        return slot;
    }

    public long connectionId()
    {
        return connectionId;
    }

    @Override
    public long instanceId()
    {
        return seat.instanceId;
    }

    @Override
    public int attachment()
    {
        return seat.attachment;
    }

    @Override
    public long seatEventSeq()
    {
        return seat.eventSeq;
    }

    /** Returns the number of requests without a reply of the master. */
    public int requests()
    {
        return requests;
    }

    /** Returns the oldest request without a reply of the master, or null. */
    public PendingRequest firstRequest()
    {
        return firstRequest;
    }

    /** Returns the user that is reached through this connection, or 0. */
    @Override
    public long userId()
    {
        return userId;
    }

    public PlayerState state()
    {
        return state;
    }

    /** Returns the relations for a change. The first call for a slot allocates them. */
    public Relations relations()
    {
        if (relations == null)
        {
            relations = new Relations();
        }
        return relations;
    }

    public long partyId()
    {
        return relations == null ? 0 : relations.partyId;
    }

    public long guildId()
    {
        return relations == null ? 0 : relations.guildId;
    }

    public int guildPermissions()
    {
        return relations == null ? 0 : relations.guildPermissions;
    }

    public boolean hasUnconfirmedBlocks()
    {
        return relations != null && relations.hasUnconfirmedBlocks;
    }

    public long[] blocked()
    {
        return relations == null ? Relations.NO_BLOCKS : relations.blocked;
    }

    /** True if the player has blocked an account. */
    public boolean hasBlocked(final long otherAccountId)
    {
        return Arrays.binarySearch(blocked(), otherAccountId) >= 0;
    }

    /** Copies an operator's text, which replaces the standard sentence of Closing. An empty text allocates nothing. */
    public void closeText(final DirectBuffer text)
    {
        if (text.capacity() > 0)
        {
            final byte[] copy = new byte[text.capacity()];
            text.getBytes(0, copy);
            closeText = new UnsafeBuffer(copy);
        }
    }

    /** Changes the state; all changes go through this method. */
    public void become(final PlayerState next)
    {
        if (!state.mayBecome(next))
        {
            throw new IllegalStateException("a player that is " + state + " cannot become " + next);
        }
        players.onStateChange(state, next);
        state = next;
    }

    Player init(final long newConnectionId, final long newDeadlineNs)
    {
        connectionId = newConnectionId;
        deadlineNs = newDeadlineNs;
        userId = 0;
        accountId = 0;
        awaitsBlocks = false;
        clientId = 0;
        if (relations != null)
        {
            relations.clear();
        }
        clusterId = 0;
        keyGeneration = 0;
        authenticatedUserId = 0;
        name = null;
        eventSeq = 0;
        position = 0;
        queries = 0;
        schemaVersion = 0;
        isEnterSent = false;
        isLeaveSent = false;
        isEntered = false;
        appliedRequestSeq = 0;
        closeCode = RefusalCode.NONE;
        closeText = RefusalPublisher.NO_TEXT;
        deletedCode = RefusalCode.NONE;
        state = PlayerState.CONNECTED;
        ack.reset(0);
        seat.clear();
        login.clear();
        return this;
    }
}
