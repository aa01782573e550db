package io.muster.session.match;

import io.muster.codecs.QueueChangedDecoder;
import io.muster.codecs.QueueState;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TicketState;
import io.muster.codecs.match.QueueRoute;
import io.muster.codecs.match.Ranges;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.match.TicketPoints;
import io.muster.session.match.OpenTicket.QueueEntry;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.TimeUnit;

/**
 * Keeps each ticket at the match nodes that should have it: the owner of its range, and after a while the owners of
 * lower ranges within its reach. Packets may be lost, so an offer is repeated until its reply, and renewed every few
 * seconds.
 */
final class TicketRouter
{
    static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(500);
    static final long REFRESH_NS = TimeUnit.SECONDS.toNanos(5);

    private final Long2ObjectHashMap<QueueRoute> routes = new Long2ObjectHashMap<>();
    private final IntArrayList targets = new IntArrayList();
    private final TicketPoints points = new TicketPoints();
    private final UnsafeBuffer attributes = new UnsafeBuffer(0, 0);
    private final TicketPublisher publisher;

    TicketRouter(final TicketPublisher publisher)
    {
        this.publisher = publisher;
    }

    void on(final QueueChangedDecoder event)
    {
        if (event.state() == QueueState.DELETED)
        {
            routes.remove(event.queue());
        }
        else
        {
            routes.computeIfAbsent(event.queue(), (long queue) -> new QueueRoute()).decode(event);
        }
    }

    void clear()
    {
        routes.clear();
    }

    boolean hasQueue(final long queue)
    {
        return routes.containsKey(queue);
    }

    /** True if a ticket has outlasted the timeouts of all its queues. */
    boolean isTimedOut(final OpenTicket ticket, final long ageMs)
    {
        boolean isTimedOut = true;
        for (int i = 0; i < ticket.entryCount; i++)
        {
            final QueueRoute route = routes.get(ticket.entries[i].queue);
            isTimedOut &= route == null || route.timeoutMs <= ageMs;
        }
        return isTimedOut;
    }

    /**
     * Offers and withdraws a ticket as needed.
     *
     * @return the reason why it has no queue left, or NONE.
     */
    RefusalCode route(final OpenTicket ticket, final long ageMs, final long nowNs)
    {
        RefusalCode end = RefusalCode.QUEUE_UNKNOWN;
        for (int i = 0; i < ticket.entryCount; i++)
        {
            final QueueEntry entry = ticket.entries[i];
            final QueueRoute route = routes.get(entry.queue);
            RefusalCode withdrawal = ticket.endCode;
            targets.clear();
            if (route == null)
            {
                ticket.proposal = ticket.proposal == entry ? null : ticket.proposal;
            }
            else if (ageMs >= route.timeoutMs && ticket.proposal != entry)
            {
                end = end == RefusalCode.NONE ? end : RefusalCode.TICKET_TIMED_OUT;
                withdrawal = RefusalCode.TICKET_TIMED_OUT;
            }
            else
            {
                end = RefusalCode.NONE;
                selectTargets(ticket, entry, route, ageMs, nowNs);
            }
            withdrawFromOthers(ticket, entry, withdrawal);
            offer(ticket, entry, nowNs);
        }
        return end;
    }

    private void selectTargets(final OpenTicket ticket, final QueueEntry entry, final QueueRoute route,
        final long ageMs, final long nowNs)
    {
        if (entry.version != route.version)
        {
            entry.version = route.version;
            entry.refreshNs = nowNs;
            entry.isRouted = false;
            attributes.wrap(ticket.attributes.byteArray(), 0, ticket.attributeBytes);
            entry.point = TicketPoints.of(points.guessKey(attributes, route.keyName), ticket.userId);
        }
        if (ticket.proposal != null)
        {
            addTarget(ticket.proposal == entry ? ticket.proposalNodeId : 0);
            return;
        }
        final Ranges ranges = route.ranges.current();
        // The members of a party have different keys, so they meet in a range that their ids select.
        final int home = ticket.party.isEmpty() ? route.ranges.ownerOf(entry.point) :
            ranges.nodeId(Math.floorMod(TextHash.mix(ticket.party.getLong(0)), ranges.count()));
        entry.refreshNs = home == entry.homeNodeId ? entry.refreshNs : nowNs;
        entry.homeNodeId = home;
        addTarget(home);
        final int highest = ranges.rangeOf(entry.point) - (ticket.party.isEmpty() ? 1 : 0);
        for (int range = highest;
            entry.isRouted && range >= route.lowestGuestRange(entry.point, entry.lowestPoint, ageMs); range--)
        {
            addTarget(ranges.nodeId(range));
        }
    }

    private void addTarget(final int nodeId)
    {
        if (nodeId != 0 && !targets.containsInt(nodeId))
        {
            targets.addInt(nodeId);
        }
    }

    private void offer(final OpenTicket ticket, final QueueEntry entry, final long nowNs)
    {
        final boolean isRefresh = nowNs - entry.refreshNs >= 0;
        final boolean isRetry = nowNs - entry.offeredNs >= RETRY_NS;
        for (int i = 0; i < targets.size(); i++)
        {
            final int nodeId = targets.getInt(i);
            final boolean isNew = !entry.holders.containsInt(nodeId);
            if (isNew)
            {
                entry.holders.addInt(nodeId);
            }
            if (isNew || isRefresh || isRetry && entry.awaited.containsInt(nodeId))
            {
                entry.awaited.fastUnorderedRemoveInt(nodeId);
                entry.awaited.addInt(nodeId);
                entry.offeredNs = nowNs;
                publisher.offer(nodeId, ticket, entry);
            }
        }
        entry.refreshNs = isRefresh ? nowNs + (ticket.proposal == null ? REFRESH_NS : RETRY_NS) : entry.refreshNs;
    }

    /** Withdraws a ticket from all nodes. */
    void withdraw(final OpenTicket ticket)
    {
        targets.clear();
        for (int i = 0; i < ticket.entryCount; i++)
        {
            withdrawFromOthers(ticket, ticket.entries[i], ticket.endCode);
        }
    }

    private void withdrawFromOthers(final OpenTicket ticket, final QueueEntry entry, final RefusalCode code)
    {
        for (int i = entry.holders.size() - 1; i >= 0; i--)
        {
            final int nodeId = entry.holders.getInt(i);
            if (!targets.containsInt(nodeId))
            {
                publisher.withdraw(nodeId, ticket.userId, ticket.eventSeq, entry.queue, code);
                forget(ticket, entry, nodeId);
            }
        }
    }

    /** Records that a node does not have a ticket. */
    static void forget(final OpenTicket ticket, final QueueEntry entry, final int nodeId)
    {
        entry.holders.fastUnorderedRemoveInt(nodeId);
        entry.awaited.fastUnorderedRemoveInt(nodeId);
        entry.state = entry.holders.isEmpty() ? TicketState.SENT : entry.state;
        if (ticket.proposal == entry && ticket.proposalNodeId == nodeId)
        {
            ticket.proposal = null;
        }
    }
}
