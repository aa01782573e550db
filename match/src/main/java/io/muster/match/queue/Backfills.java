package io.muster.match.queue;

import io.muster.codecs.BackfillSeatDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.match.TextHash;
import io.muster.match.ticket.Member;
import io.muster.match.ticket.Ticket;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.IdentityHashMap;
import java.util.Map;

/** The running instances of a queue that want players. Each is a ticket whose players keep their teams. */
final class Backfills
{
    private final Long2ObjectHashMap<Ticket> byInstance = new Long2ObjectHashMap<>();
    private final Map<Ticket, Long> instanceIds = new IdentityHashMap<>();
    private final UnsafeBuffer region = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer attributes = new UnsafeBuffer(0, 0);
    private final MatchQueue queue;
    /** The players of the instance whose events are arriving. They follow each other. */
    private Member first;
    private Member former;
    private long arrivingId;
    private long arrivingGeneration;
    private int received;
    private boolean isValid = true;

    Backfills(final MatchQueue queue)
    {
        this.queue = queue;
    }

    /** An instance whose players do not fit a new version of the rules is not filled. */
    void on(final BackfillSeatDecoder event)
    {
        remove(event.instanceId());
        if (event.players() == 0)
        {
            return;
        }
        if (event.instanceId() != arrivingId || event.generation() != arrivingGeneration)
        {
            // Earlier events may be incomplete, if this version of the queue was loaded between two of them.
            reset();
        }
        arrivingId = event.instanceId();
        arrivingGeneration = event.generation();
        final Member member = new Member();
        member.identify(event.userId(), event.accountId(), event.ratingKey());
        if (event.isFormer() == BooleanType.TRUE)
        {
            member.next = former;
            former = member;
            return;
        }
        member.eventSeq = event.generation();
        member.createdMs = event.sinceMs();
        member.team = event.ruleTeam();
        member.next = first;
        first = member;
        isValid &= read(member, event);
        if (++received == event.players())
        {
            if (isValid && queue.definition.isBackfilled && received < queue.rules.playersMax())
            {
                final Ticket ticket = queue.pool.add(first, event.seatsFree());
                ticket.former = former;
                byInstance.put(event.instanceId(), ticket);
                instanceIds.put(ticket, event.instanceId());
            }
            reset();
        }
    }

    private void reset()
    {
        first = null;
        former = null;
        received = 0;
        isValid = true;
    }

    private boolean read(final Member member, final BackfillSeatDecoder event)
    {
        final double rating =
            queue.host.ratingOf(event.queue(), event.ratingKey(), event.clientTag(), event.accountId()).mean();
        event.wrapRegion(region);
        event.wrapAttributes(attributes);
        if (member.team >= queue.rules.shape.teams().size() ||
            queue.rules.reader.read(member, attributes, rating, 0) != null)
        {
            return false;
        }
        queue.journal.beginArrival(member, rating, queue.host.nowMs).instanceId(event.instanceId())
            .players(event.players());
        queue.journal.arrived(attributes);
        if (queue.rules.latency() != null && region.capacity() > 0)
        {
            member.keepOnly(queue.rules.latency().slot(), TextHash.of(region));
        }
        return true;
    }

    /** Returns the instance of a ticket, or 0. */
    long instanceOf(final Ticket ticket)
    {
        return ticket.isBackfill() ? instanceIds.get(ticket) : 0;
    }

    void remove(final long instanceId)
    {
        final Ticket ticket = byInstance.remove(instanceId);
        if (ticket != null)
        {
            instanceIds.remove(ticket);
            queue.discard(ticket);
        }
    }

    int count()
    {
        return byInstance.size();
    }
}
