package io.muster.session.match;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.SubmitTicketDecoder;
import io.muster.codecs.TicketState;
import io.muster.codecs.TicketUpdateDecoder;
import io.muster.session.player.Player;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;

/** A ticket that has not ended. It is reused. */
final class OpenTicket
{
    final QueueEntry[] entries = new QueueEntry[SubmitTicketDecoder.QueuesDecoder.countMaxValue()];
    /** As the player has named them, with repetitions. */
    final LongArrayList queues = new LongArrayList();
    final LongArrayList party = new LongArrayList();
    /** The attributes for the match nodes, and those from the player. A check may have changed the former. */
    final ExpandableArrayBuffer attributes = new ExpandableArrayBuffer();
    final ExpandableArrayBuffer submitted = new ExpandableArrayBuffer();
    Player player;
    TicketFacts facts;
    long userId;
    long ticketId;
    long eventSeq;
    long createdMs;
    /** A hash of its id, queues, party and attributes, which the proof of its age covers. */
    long content;
    long proof;
    int entryCount;
    int attributeBytes;
    int submittedBytes;
    /** 0 unless it waits for its check. */
    long checkId;
    long checkDueNs;
    int checkAttempts;
    int index;
    /** The reason for which it is ending; NONE while it may be matched. */
    RefusalCode endCode;
    /** The time from which it is offered, or its end is sent again. */
    long dueNs;
    boolean hasReturned;
    /** False while a new ticket waits for the end of an overload. */
    boolean isAdmitted;
    /** The queue in which a match is proposed, or null. */
    QueueEntry proposal;
    int proposalNodeId;
    long proposedMatchId;
    long answerUntilNs;
    boolean isAccepted;

    /** A ticket in one of its queues. */
    static final class QueueEntry
    {
        /** The nodes to which it was offered, and those of them that have not replied. */
        final IntArrayList holders = new IntArrayList();
        final IntArrayList awaited = new IntArrayList();
        long queue;
        long point;
        long lowestPoint;
        long offeredNs;
        long refreshNs;
        int version;
        int homeNodeId;
        int expectedWaitMs;
        /** True once a match node has computed the point. */
        boolean isRouted;
        /** True if the last reply of its home node was QUEUE_FULL. */
        boolean isFull;
        TicketState state;

        void onReply(final TicketUpdateDecoder packet)
        {
            awaited.fastUnorderedRemoveInt(packet.nodeId());
            isFull = packet.nodeId() == homeNodeId ? packet.code() == RefusalCode.QUEUE_FULL : isFull;
        }

        void setPoints(final TicketUpdateDecoder packet)
        {
            point = packet.point();
            lowestPoint = packet.lowestPoint();
            isRouted = true;
        }
    }

    OpenTicket open(
        final Player owner,
        final TicketFacts ownerFacts,
        final long newTicketId,
        final long newEventSeq,
        final long nowNs)
    {
        player = owner;
        facts = ownerFacts;
        userId = owner.userId();
        ticketId = newTicketId;
        eventSeq = newEventSeq;
        dueNs = nowNs;
        entryCount = 0;
        proof = 0;
        checkId = 0;
        queues.clear();
        party.clear();
        endCode = RefusalCode.NONE;
        proposal = null;
        hasReturned = false;
        isAdmitted = false;
        return this;
    }

    void addQueue(final long queue)
    {
        if (entries[entryCount] == null)
        {
            entries[entryCount] = new QueueEntry();
        }
        final QueueEntry entry = entries[entryCount++];
        entry.queue = queue;
        entry.version = 0;
        entry.isFull = false;
        entry.expectedWaitMs = -1;
        entry.state = TicketState.SENT;
    }

    /**
     * Sorts the members, so that all of them offer the same list.
     *
     * @return true if the list is valid.
     */
    boolean readParty(final SubmitTicketDecoder.PartyDecoder members)
    {
        boolean isValid = true;
        while (members.hasNext())
        {
            final long memberId = members.next().userId();
            int at = 0;
            while (at < party.size() && party.getLong(at) < memberId)
            {
                at++;
            }
            isValid &= memberId > 0 && !party.containsLong(memberId);
            party.addLong(at, memberId);
        }
        return isValid && (party.isEmpty() || party.containsLong(userId));
    }

    QueueEntry entryOf(final long queue)
    {
        for (int i = 0; i < entryCount; i++)
        {
            if (entries[i].queue == queue)
            {
                return entries[i];
            }
        }
        return null;
    }

    boolean areQueuesFull()
    {
        boolean areFull = true;
        for (int i = 0; i < entryCount; i++)
        {
            areFull &= entries[i].isFull;
        }
        return areFull;
    }

    /** Returns the most advanced state among its queues. */
    TicketState state()
    {
        if (facts.matchId != 0 || proposal != null)
        {
            return facts.matchId != 0 ? TicketState.PLACING : TicketState.PROPOSED;
        }
        TicketState state = TicketState.SENT;
        for (int i = 0; i < entryCount; i++)
        {
            state = entries[i].state.value() > state.value() ? entries[i].state : state;
        }
        return state;
    }

    /** Returns the shortest expected wait among its queues, or -1. */
    int expectedWaitMs()
    {
        int shortest = -1;
        for (int i = 0; i < entryCount; i++)
        {
            shortest = Integer.compareUnsigned(entries[i].expectedWaitMs, shortest) < 0 ? entries[i].expectedWaitMs :
                shortest;
        }
        return shortest;
    }
}
