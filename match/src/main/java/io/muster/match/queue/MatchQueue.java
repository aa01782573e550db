package io.muster.match.queue;

import io.muster.codecs.BackfillSeatDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Keyword;
import io.muster.codecs.MatchCommandAppliedDecoder;
import io.muster.codecs.OfferTicketDecoder;
import io.muster.codecs.QueueState;
import io.muster.codecs.RangeAction;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TicketState;
import io.muster.codecs.WithdrawTicketDecoder;
import io.muster.codecs.match.BlockedIds;
import io.muster.codecs.match.QueueRoute;
import io.muster.codecs.match.TicketPoints;
import io.muster.match.language.QueueDefinition;
import io.muster.match.link.QueueJournal;
import io.muster.match.pool.TicketPool;
import io.muster.match.rating.Rating;
import io.muster.match.report.MatchCopy;
import io.muster.match.report.QueueStatistics;
import io.muster.match.rule.RuleSet;
import io.muster.match.ticket.AttributeUsage;
import io.muster.match.ticket.Lineup;
import io.muster.match.ticket.Member;
import io.muster.match.ticket.Ticket;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.function.Predicate;

/**
 * One version of a queue on a node. One pool has the tickets of all of the node's ranges and the guest copies from
 * higher ones.
 */
public final class MatchQueue
{
    /** A ticket that its session node has not offered for this time is dropped. */
    static final int LEASE_MS = 15_000;

    public final QueueRoute route;
    public final QueueDefinition definition;
    public final int version;
    final QueueHost host;
    final RuleSet rules;
    final TicketPool pool;
    final QueueStatistics statistics;
    final AttributeUsage usage;
    final QueueJournal journal;
    final RangeLoad load;
    final Backfills backfills = new Backfills(this);
    final EndedTickets ended = new EndedTickets();
    final Parties parties = new Parties();
    final Proposals proposals;
    final Long2ObjectHashMap<Member> members = new Long2ObjectHashMap<>(16, 0.8f);
    private final ArrayDeque<Member> spare = new ArrayDeque<>();
    private final LongArrayList expired = new LongArrayList();
    private final UnsafeBuffer attributes = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer kept = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer blocked = new UnsafeBuffer(0, 0);
    private final Ticket probe = new Ticket();
    private final Predicate<Lineup> onMatch;
    private long leasesMs;
    private int guests;

    public MatchQueue(final QueueHost host, final QueueRoute route, final int version, final QueueDefinition definition)
    {
        this.host = host;
        this.route = route;
        this.version = version;
        this.definition = definition;
        rules = definition.rules;
        pool = new TicketPool(rules);
        statistics = new QueueStatistics(rules);
        usage = new AttributeUsage(rules.attributesRead);
        journal = new QueueJournal(host.capture, route.queue, definition.bytes());
        load = new RangeLoad(host.settings);
        proposals = new Proposals(this);
        onMatch = proposals::onMatch;
    }

    /** Adds a ticket or renews it. A late offer of an earlier ticket of the user is ignored. */
    public void on(final OfferTicketDecoder offer)
    {
        final long[] blockedAccounts = readBlocks(offer);
        final Member known = members.get(offer.userId());
        if (isSameTicket(known, offer) && !host.samples.isOff(definition.game))
        {
            guests -= known.isGuest ? 1 : 0;
            renew(known, offer);
            guests += known.isGuest ? 1 : 0;
            if (offer.acceptedMatchId() != 0)
            {
                proposals.onAccepted(known, offer.acceptedMatchId());
            }
            report(known);
        }
        else if (known == null || known.eventSeq <= offer.eventSeq())
        {
            drop(offer.userId(), RefusalCode.USER_MOVED);
            final Member member = spare.isEmpty() ? new Member() : spare.pop();
            member.blockedAccounts = blockedAccounts;
            if (admit(member, offer))
            {
                members.put(member.userId, member);
                host.members++;
                guests += member.isGuest ? 1 : 0;
                assemble(member);
            }
            else
            {
                parties.remove(member.userId);
                spare.push(member);
            }
        }
    }

    /** Returns the blocks of an offer. A ticket whose blocks have changed is removed, and enters again with its age. */
    private long[] readBlocks(final OfferTicketDecoder offer)
    {
        final OfferTicketDecoder.PartyDecoder party = offer.party();
        while (party.hasNext())
        {
            party.next();
        }
        offer.skipAttributes();
        offer.wrapBlocked(blocked);
        offer.sbeRewind();

        final Member known = members.get(offer.userId());
        final long[] ids = BlockedIds.read(blocked, known == null ? BlockedIds.NONE : known.blockedAccounts);
        if (isSameTicket(known, offer) && ids != known.blockedAccounts)
        {
            remove(known, RefusalCode.NONE);
        }
        return ids;
    }

    /** True if this queue has the ticket of an offer already. */
    public boolean isRenewal(final OfferTicketDecoder offer)
    {
        return isSameTicket(members.get(offer.userId()), offer);
    }

    private static boolean isSameTicket(final Member known, final OfferTicketDecoder offer)
    {
        return known != null && known.eventSeq == offer.eventSeq() && known.createdMs == offer.createdMs() &&
            known.sessionNodeId == offer.nodeId();
    }

    private void renew(final Member member, final OfferTicketDecoder offer)
    {
        member.offeredMs = (int)host.nowMs;
        member.isGuest = offer.isGuest() == BooleanType.TRUE;
    }

    private boolean admit(final Member member, final OfferTicketDecoder offer)
    {
        member.identify(offer.userId(), offer.accountId(), offer.ratingKey());
        member.eventSeq = offer.eventSeq();
        member.createdMs = offer.createdMs();
        member.sessionNodeId = offer.nodeId();
        member.next = null;
        renew(member, offer);
        if (host.samples.isOff(definition.game))
        {
            refuse(member, RefusalCode.QUEUE_UNKNOWN, SampleGames.OFF);
            return false;
        }
        if (definition.requiresAccount && offer.accountId() <= 0)
        {
            refuse(member, RefusalCode.ACCOUNT_REQUIRED, Keyword.text(route.queue) + " needs an account");
            return false;
        }
        final int players = parties.add(member.userId, offer.party());
        final Rating rating = host.ratingOf(route.queue, offer.ratingKey(), offer.clientTag(), offer.accountId());
        member.isProvisional = rating.isProvisional();
        offer.wrapAttributes(attributes);
        String problem = !parties.isValid(member.userId) ? "the party is malformed" : rules.problemOfParty(players);
        problem = problem != null ? problem : rules.reader.read(member, attributes, rating.mean(), offer.lastMatchId());
        // Guest copies leave half of the room to the tickets of this node's own ranges.
        if (problem != null || host.members >= host.settings.ticketsMax / (member.isGuest ? 2 : 1))
        {
            refuse(member, problem == null ? RefusalCode.QUEUE_FULL : RefusalCode.TICKET_INVALID,
                problem == null ? "" : Keyword.text(route.queue) + ": " + problem);
            return false;
        }
        if (offer.isRouted() != BooleanType.TRUE && parties.of(member.userId) == null && redirect(member))
        {
            return false;
        }
        journal.beginArrival(member, rating.mean(), host.nowMs).partyKey(parties.keyOf(member.userId))
            .lastMatchId(offer.lastMatchId()).players((short)players);
        journal.arrived(attributes);
        keepAttributes(member, rating.mean());
        host.attributesUnread.getAndAddRelease(member.isGuest ? 0 : usage.count(attributes));
        return true;
    }

    private void refuse(final Member member, final RefusalCode code, final String detail)
    {
        host.invalid.incrementRelease();
        host.updates.refuse(route.queue, member, code, detail);
        ended.add(member, code, detail, host.nowMs);
    }

    /** Sends the point of a ticket whose session node has guessed the wrong range. */
    private boolean redirect(final Member member)
    {
        final long point = TicketPoints.of(rules.keyOf(probe.of(member)), member.userId);
        final boolean isForeign = route.ranges.ownerOf(point) != host.nodeId;
        if (isForeign)
        {
            host.updates.begin(route.queue, member, TicketState.SENT).point(point).lowestPoint(point);
            host.updates.send(member);
        }
        return isForeign;
    }

    /** The game gets the attributes as they came, except a claimed rating, and the master stores them for backfill. */
    private void keepAttributes(final Member member, final double rating)
    {
        final int length = attributes.capacity();
        member.attributes = member.attributes.length < length ? new byte[length] : member.attributes;
        attributes.getBytes(0, member.attributes, 0, length);
        kept.wrap(member.attributes, 0, length);
        member.attributeBytes = (short)rules.reader.correctRatings(kept, rating);
    }

    private void assemble(final Member member)
    {
        member.ticket = null;
        if (parties.missingFor(member.userId) != 0)
        {
            report(member);
            return;
        }
        final LongArrayList party = parties.of(member.userId);
        for (int i = 0; party != null && i < party.size(); i++)
        {
            members.get(party.getLong(i)).next = i + 1 < party.size() ? members.get(party.getLong(i + 1)) : null;
        }
        final Ticket ticket = pool.add(party == null ? member : members.get(party.getLong(0)), 0);
        statistics.predict(ticket);
        if (!member.isGuest)
        {
            load.onArrival(pointOf(ticket));
        }
        report(ticket);
    }

    private static long pointOf(final Ticket ticket)
    {
        return TicketPoints.of(ticket.key, ticket.first.userId);
    }

    void report(final Ticket ticket)
    {
        for (Member member = ticket.first; member != null && !ticket.isBackfill(); member = member.next)
        {
            report(member);
        }
    }

    private void report(final Member member)
    {
        final Ticket ticket = member.ticket;
        final MatchCopy proposed = ticket == null || definition.acceptanceMs == 0 ? null : proposals.of(ticket);
        if (ticket == null)
        {
            host.updates.begin(route.queue, member, TicketState.WAITING_FOR_PARTY);
        }
        else if (proposed != null)
        {
            host.updates.begin(route.queue, member, TicketState.PROPOSED).matchId(proposed.matchId)
                .dueInMs((int)(proposed.madeMs + definition.acceptanceMs - host.nowMs));
        }
        else
        {
            final long ageMs = Math.max(0, host.nowMs - ticket.createdMs);
            final int stage = rules.stageAt(ageMs);
            host.updates.begin(route.queue, member, TicketState.WAITING).point(pointOf(ticket)).lowestPoint(
                TicketPoints.lowestOf(ticket.key - rules.windowOf(stage)))
                .expectedWaitMs(statistics.expectedWaitMs(ticket.key)).dueInMs((int)(rules.stageMs(stage + 1) - ageMs));
        }
        host.updates.send(member);
    }

    public void on(final WithdrawTicketDecoder packet)
    {
        final Member member = members.get(packet.userId());
        if (member != null && member.eventSeq == packet.eventSeq() && member.sessionNodeId == packet.nodeId())
        {
            // The session node decides on the time-out, and its clock may be ahead.
            if (member.ticket != null && !member.isGuest && host.nowMs - member.createdMs >= 0.9 * definition.timeoutMs)
            {
                statistics.onTimedOut(member.ticket, definition.timeoutMs);
            }
            ended.add(member, packet.code(), null, host.nowMs);
            remove(member, packet.code());
        }
    }

    public void on(final MatchCommandAppliedDecoder reply)
    {
        proposals.on(reply);
    }

    public void on(final BackfillSeatDecoder event)
    {
        journal.received(event);
        backfills.on(event);
    }

    /** Removes the ticket of a user, if there is one. Its session node offers it again if it is still valid. */
    void drop(final long userId, final RefusalCode code)
    {
        final Member member = members.get(userId);
        if (member != null)
        {
            host.updates.begin(route.queue, member, TicketState.SENT).code(code);
            host.updates.send(member);
            ended.add(member, code, null, host.nowMs);
            remove(member, RefusalCode.NONE);
        }
    }

    void refuseUnlessAccepted(final long userId)
    {
        final Member member = members.get(userId);
        if (!member.hasAccepted)
        {
            host.updates.refuse(route.queue, member, RefusalCode.MATCH_NOT_ACCEPTED, "");
            ended.add(member, RefusalCode.MATCH_NOT_ACCEPTED, null, host.nowMs);
            remove(member, RefusalCode.MATCH_NOT_ACCEPTED);
        }
    }

    void removePlaced(final Ticket ticket)
    {
        discard(ticket);
        for (Member member = ticket.first; member != null; member = member.next)
        {
            release(member, RefusalCode.NONE);
        }
    }

    private void remove(final Member member, final RefusalCode code)
    {
        final Ticket ticket = member.ticket;
        if (ticket != null)
        {
            discard(ticket);
            for (Member other = ticket.first; other != null; other = other.next)
            {
                other.ticket = null;
                if (other != member)
                {
                    report(other);
                }
            }
        }
        release(member, code);
    }

    void discard(final Ticket ticket)
    {
        if (ticket.phase == Ticket.TicketPhase.MATCHED)
        {
            proposals.onRemoved(ticket);
        }
        pool.remove(ticket);
    }

    private void release(final Member member, final RefusalCode code)
    {
        journal.left(member.userId, code, host.nowMs);
        members.remove(member.userId);
        parties.remove(member.userId);
        spare.push(member);
        host.members--;
        guests -= member.isGuest ? 1 : 0;
    }

    public void pass()
    {
        proposals.expire();
        if (route.state == QueueState.OPEN && proposals.hasRoom())
        {
            pool.pass(host.nowMs, TicketPool.PASS_WORK_MAX, onMatch);
        }
        else
        {
            pool.update(host.nowMs);
        }
    }

    /** Checks the load and the leases; once in {@link RangeLoad#INTERVAL_MS}. */
    public void maintain()
    {
        final RangeAction action = load.decide(route.ranges, host.nodeId, members.size() - guests);
        if (action != null)
        {
            host.commands.changeRanges(route, action, action == RangeAction.SPLIT ? median() : 0, (code) -> {});
        }
        if (host.nowMs - leasesMs >= LEASE_MS / 3)
        {
            leasesMs = host.nowMs;
            dropOrphans(0);
        }
    }

    public long median()
    {
        return load.median(route.ranges, host.nodeId);
    }

    /** Drops the tickets whose lease has expired, and those of a session node. */
    public void dropOrphans(final int sessionNodeId)
    {
        expired.clear();
        for (final Member member : members.values())
        {
            if (member.sessionNodeId == sessionNodeId || (int)host.nowMs - member.offeredMs > LEASE_MS)
            {
                expired.addLong(member.userId);
            }
        }
        for (int i = 0; i < expired.size(); i++)
        {
            drop(expired.getLong(i), RefusalCode.LEASE_EXPIRED);
        }
    }

    /** Gives up all tickets. Session nodes offer them to the next version. */
    public void close()
    {
        for (final Member member : members.values())
        {
            journal.left(member.userId, RefusalCode.NONE, host.nowMs);
        }
        host.members -= members.size();
    }
}
