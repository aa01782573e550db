package io.muster.session.match;

import io.muster.codecs.AnswerMatchDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CancelTicketDecoder;
import io.muster.codecs.LogTimeDecoder;
import io.muster.codecs.QueueChangedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.StoredTicketDecoder;
import io.muster.codecs.SubmitTicketDecoder;
import io.muster.codecs.TicketChangedDecoder;
import io.muster.codecs.TicketCheckedDecoder;
import io.muster.codecs.TicketChecksSwitchedDecoder;
import io.muster.codecs.TicketState;
import io.muster.codecs.TicketUpdateDecoder;
import io.muster.codecs.UserEnteredDecoder;
import io.muster.codecs.UserSeatedDecoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.match.TicketClock;
import io.muster.session.backend.Backend;
import io.muster.session.feature.Feature;
import io.muster.session.key.UserKeys;
import io.muster.session.match.OpenTicket.QueueEntry;
import io.muster.session.overload.SeatAdmission;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.PlayerState;
import io.muster.session.player.Players;
import io.muster.session.world.WorldNodes;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * Handles the life of tickets. A user has at most one. It ends only in the log, by a seat or by EndTicket, so its
 * player gets exactly one outcome. A seat with {@code keepsTicket}, as in an area, ends no ticket.
 */
public final class TicketHandler implements Feature
{
    private static final Flow ATTRIBUTES = Flow.of("player>match");
    /** Each ticket is visited once in so many sweeps. */
    private static final int SWEEP_STEPS = 10;
    private static final long JITTER_NS = TimeUnit.MILLISECONDS.toNanos(300);

    private final Long2ObjectHashMap<OpenTicket> byUser = new Long2ObjectHashMap<>();
    private final List<OpenTicket> open = new ArrayList<>();
    private final ArrayDeque<OpenTicket> spare = new ArrayDeque<>();
    private final UnsafeBuffer attributes = new UnsafeBuffer(0, 0);
    private final TicketClock logClock = new TicketClock();
    private final NanoClock clock;
    private final Players players;
    private final UserKeys keys;
    private final TicketPublisher publisher;
    private final TicketRouter router;
    private final TicketHandover handover;
    private final TicketChecks checks;
    private final SeatAdmission admission;
    private final TicketFacts[] factsBySlot;
    private final AtomicCounter openCount;
    private int cursor;

    /** @param openCount receives the number of open tickets. */
    public TicketHandler(
        final NanoClock clock,
        final Players players,
        final PlayerPublisher playerPublisher,
        final UserKeys keys,
        final Backend backend,
        final WorldNodes world,
        final SeatAdmission admission,
        final AtomicCounter openCount)
    {
        this.clock = clock;
        this.players = players;
        this.keys = keys;
        this.admission = admission;
        this.openCount = openCount;
        publisher = new TicketPublisher(backend, playerPublisher, world.ownNodeId());
        checks = new TicketChecks(world);
        router = new TicketRouter(publisher);
        handover = new TicketHandover(backend, playerPublisher, keys);
        factsBySlot = new TicketFacts[players.slots()];
    }

    public void on(final Player player, final SubmitTicketDecoder message)
    {
        final boolean isNew = ticketOf(player) == null;
        final OpenTicket ticket = admit(player, message.ticketId(), message.eventSeq());
        if (ticket != null)
        {
            if (isNew)
            {
                read(ticket, message);
            }
            update(ticket);
            sendStatus(ticket);
        }
    }

    /** Returns the ticket that a message names, which is opened if necessary, or null after a refusal. */
    private OpenTicket admit(final Player player, final long ticketId, final long eventSeq)
    {
        final OpenTicket known = ticketOf(player);
        final RefusalCode refusal = !player.state().isLoggedIn() ? RefusalCode.NOT_LOGGED_IN : ticketId <= 0 ||
            eventSeq > Math.max(player.eventSeq, player.seat.eventSeq) ? RefusalCode.FRAME_MALFORMED :
            eventSeq < factsOf(player).epoch ? RefusalCode.TICKET_STALE : known != null && known.ticketId != ticketId ?
            RefusalCode.TICKET_OPEN : RefusalCode.NONE;
        if (refusal != RefusalCode.NONE)
        {
            publisher.refuse(player, ticketId, factsOf(player).epoch, refusal, "");
            return null;
        }
        if (known != null)
        {
            return known;
        }
        final OpenTicket ticket = (spare.isEmpty() ? new OpenTicket() : spare.pop()).open(
            player, factsOf(player), ticketId, eventSeq, clock.nanoTime());
        ticket.index = open.size();
        open.add(ticket);
        byUser.put(ticket.userId, ticket);
        return ticket;
    }

    private void read(final OpenTicket ticket, final SubmitTicketDecoder message)
    {
        long content = ticket.ticketId;
        boolean areQueuesKnown = true;
        for (final SubmitTicketDecoder.QueuesDecoder entry : message.queues())
        {
            content = TextHash.mix(content) + entry.queue();
            ticket.queues.addLong(entry.queue());
            areQueuesKnown &= router.hasQueue(entry.queue());
            if (ticket.entryOf(entry.queue()) == null)
            {
                ticket.addQueue(entry.queue());
            }
        }
        final boolean isPartyValid = ticket.readParty(message.party());
        message.wrapAttributes(attributes);
        ticket.attributeBytes = attributes.capacity();
        ticket.attributes.putBytes(0, attributes, 0, ticket.attributeBytes);
        ticket.submittedBytes = ticket.attributeBytes;
        ticket.submitted.putBytes(0, attributes, 0, ticket.submittedBytes);
        checks.begin(ticket, clock.nanoTime());
        content = TextHash.mix(content + TextHash.of(attributes)) + ticket.party.hashCode();
        ticket.content = content;
        final boolean isResumed = message.proof() != 0 && message.proof() == keys.ticketProof(ticket.userId,
            ticket.eventSeq, content, message.createdMs());
        ticket.isAdmitted |= isResumed;
        ticket.createdMs = isResumed ? message.createdMs() : nowMs();
        ticket.proof = keys.ticketProof(ticket.userId, ticket.eventSeq, content, ticket.createdMs);
        if (!isPartyValid || FRAMES.check(ATTRIBUTES, attributes, 0, ticket.attributeBytes) != RefusalCode.NONE)
        {
            refuse(ticket, RefusalCode.TICKET_INVALID, isPartyValid ? "the attributes are malformed" :
                "a party names each of its members once, this player too");
        }
        else if (ticket.player.seat.isTaken() && !ticket.facts.keepsTicket)
        {
            refuse(ticket, RefusalCode.ALREADY_SEATED, "");
        }
        else if (!areQueuesKnown && !isResumed && ticket.player.state() == PlayerState.LOGGED_IN)
        {
            refuse(ticket, RefusalCode.QUEUE_UNKNOWN, "");
        }
    }

    public void on(final TicketChecksSwitchedDecoder event)
    {
        checks.isOn = event.isOn() == BooleanType.TRUE;
    }

    public void on(final TicketCheckedDecoder packet)
    {
        final Player player = checks.playerOf(packet);
        final OpenTicket ticket = player == null ? null : ticketOf(player);
        if (ticket == null || ticket.checkId != packet.checkId() || ticket.endCode != RefusalCode.NONE)
        {
            return;
        }
        ticket.checkId = 0;
        ticket.attributeBytes = packet.getAttributes(ticket.attributes, 0, PlayerAttributes.BYTES_MAX);
        if (packet.code() != RefusalCode.NONE)
        {
            refuse(ticket, packet.code(), packet.detail());
        }
        update(ticket);
    }

    public void on(final Player player, final CancelTicketDecoder message)
    {
        final OpenTicket ticket = admit(player, message.ticketId(), message.eventSeq());
        if (ticket != null)
        {
            end(ticket, RefusalCode.TICKET_CANCELLED);
        }
    }

    public void on(final Player player, final AnswerMatchDecoder message)
    {
        final OpenTicket ticket = ticketOf(player);
        if (ticket == null || ticket.proposal == null || ticket.proposedMatchId != message.matchId())
        {
            return;
        }
        if (message.isAccepted() != BooleanType.TRUE)
        {
            end(ticket, RefusalCode.MATCH_DECLINED);
        }
        else if (!ticket.isAccepted)
        {
            ticket.isAccepted = true;
            ticket.proposal.refreshNs = clock.nanoTime();
            update(ticket);
        }
    }

    public void on(final TicketUpdateDecoder packet)
    {
        final OpenTicket ticket = byUser.get(packet.userId());
        final QueueEntry entry = ticket == null || ticket.eventSeq != packet.eventSeq() ? null :
            ticket.entryOf(packet.queue());
        if (entry == null || !entry.holders.containsInt(packet.nodeId()))
        {
            // The withdrawal may have been lost.
            publisher.withdraw(packet.nodeId(), packet.userId(), packet.eventSeq(), packet.queue(), RefusalCode.NONE);
            return;
        }
        final TicketState before = ticket.state();
        final long proposedBefore = ticket.proposedMatchId;
        entry.onReply(packet);
        switch (packet.state())
        {
            case REFUSED -> onRefused(ticket, entry, packet);
            case SENT -> onDropped(ticket, entry, packet);
            case PROPOSED -> onProposed(ticket, entry, packet);
            default -> onWaiting(ticket, entry, packet);
        }
        if (ticket.state() != before || ticket.proposedMatchId != proposedBefore || ticket.proposal == null &&
            packet.nodeId() == entry.homeNodeId)
        {
            sendStatus(ticket);
        }
    }

    /** A full node ends a ticket only if its other queues are full too. Until then each refresh tries it again. */
    private void onRefused(final OpenTicket ticket, final QueueEntry entry, final TicketUpdateDecoder packet)
    {
        if (packet.code() != RefusalCode.QUEUE_FULL || packet.nodeId() == entry.homeNodeId && ticket.areQueuesFull())
        {
            refuse(ticket, packet.code(), packet.detail());
        }
    }

    /** A ticket that went to the wrong range moves at once. One that the master refused waits for the next sweep. */
    private void onDropped(final OpenTicket ticket, final QueueEntry entry, final TicketUpdateDecoder packet)
    {
        TicketRouter.forget(ticket, entry, packet.nodeId());
        if (packet.code() == RefusalCode.NONE)
        {
            entry.setPoints(packet);
            update(ticket);
        }
    }

    /** The first proposal wins. The ticket is withdrawn from all other nodes, which dissolves theirs. */
    private void onProposed(final OpenTicket ticket, final QueueEntry entry, final TicketUpdateDecoder packet)
    {
        if (ticket.proposal == null || ticket.proposedMatchId != packet.matchId())
        {
            ticket.proposal = entry;
            ticket.proposalNodeId = packet.nodeId();
            ticket.proposedMatchId = packet.matchId();
            ticket.isAccepted = false;
            ticket.answerUntilNs = clock.nanoTime() + TimeUnit.MILLISECONDS.toNanos(packet.dueInMs());
            entry.refreshNs = clock.nanoTime() + TicketRouter.RETRY_NS;
            update(ticket);
        }
    }

    private void onWaiting(final OpenTicket ticket, final QueueEntry entry, final TicketUpdateDecoder packet)
    {
        if (ticket.proposal != null)
        {
            ticket.proposal = null;
            // Two nodes that have dissolved each other's proposals must not get the same tickets at the same time
            // again.
            ticket.dueNs = clock.nanoTime() + Math.floorMod(TextHash.mix(ticket.proposedMatchId + ticket.userId),
                JITTER_NS);
        }
        if (packet.nodeId() == entry.homeNodeId || entry.state == TicketState.SENT)
        {
            entry.state = packet.state() == TicketState.WAITING ? TicketState.WAITING : TicketState.WAITING_FOR_PARTY;
            entry.expectedWaitMs = packet.expectedWaitMs();
        }
        if (packet.nodeId() == entry.homeNodeId && packet.state() == TicketState.WAITING)
        {
            entry.setPoints(packet);
            final long dueNs = clock.nanoTime() + TimeUnit.MILLISECONDS.toNanos(packet.dueInMs());
            entry.refreshNs = dueNs - entry.refreshNs < 0 ? dueNs : entry.refreshNs;
        }
    }

    public void on(final QueueChangedDecoder event)
    {
        router.on(event);
    }

    public void on(final LogTimeDecoder event)
    {
        logClock.onLogTime(event.nowMs(), clock.nanoTime());
    }

    public void on(final StoredTicketDecoder event)
    {
        final Player player = players.byUser(event.userId());
        if (player != null && player.state().isLoggedIn())
        {
            handover.restore(player, event);
        }
    }

    public void on(final TicketChangedDecoder event)
    {
        final Player player = players.byUser(event.userId());
        if (player != null)
        {
            onChanged(player, event.ticketEpoch(), event.matchId());
        }
    }

    @Override
    public void onUserEntered(final Player player, final UserEnteredDecoder event)
    {
        factsOf(player).ratingKey = event.ratingKey();
        factsOf(player).clientTag = (char)event.clientTag();
        factsOf(player).keepsTicket = event.keepsTicket() == BooleanType.TRUE;
        onChanged(player, event.ticketEpoch(), event.matchId());
    }

    @Override
    public void onUserSeated(final Player player, final UserSeatedDecoder event)
    {
        factsOf(player).keepsTicket = event.keepsTicket() == BooleanType.TRUE;
        onChanged(player, factsOf(player).keepsTicket ? 0 : event.eventSeq(), 0);
    }

    /** Offers the ticket of a player again, since each offer has the player's blocks. */
    public void onBlocksChanged(final Player player)
    {
        final OpenTicket ticket = ticketOf(player);
        if (ticket != null)
        {
            for (int i = 0; i < ticket.entryCount; i++)
            {
                ticket.entries[i].refreshNs = clock.nanoTime();
            }
            update(ticket);
        }
    }

    /** The master has changed the ticket of a user, or has attached the user. */
    private void onChanged(final Player player, final long ticketEpoch, final long matchId)
    {
        final TicketFacts facts = factsOf(player);
        final boolean isReturned = facts.matchId != 0 && matchId == 0;
        facts.change(ticketEpoch, matchId);
        final OpenTicket ticket = ticketOf(player);
        if (ticket != null && ticket.eventSeq < facts.epoch)
        {
            close(ticket);
        }
        else if (ticket != null)
        {
            // A game that never starts must not be tried in every pass.
            ticket.dueNs = clock.nanoTime() + (isReturned && ticket.hasReturned ? TicketRouter.RETRY_NS : 0);
            ticket.hasReturned |= isReturned;
            update(ticket);
            sendStatus(ticket);
        }
    }

    @Override
    public void onNodeGone(final int nodeId)
    {
        for (int i = 0; i < open.size(); i++)
        {
            for (int k = 0; k < open.get(i).entryCount; k++)
            {
                TicketRouter.forget(open.get(i), open.get(i).entries[k], nodeId);
            }
        }
    }

    @Override
    public void onRegistered()
    {
        router.clear();
        checks.isOn = false;
    }

    /** Withdraws and stores the ticket without ending it. The player submits it again on its next connection. */
    @Override
    public void onClosed(final Player player)
    {
        final OpenTicket ticket = ticketOf(player);
        if (ticket != null)
        {
            handover.store(ticket);
            close(ticket);
        }
        factsOf(player).clear();
    }

    /** Visits a tenth of the tickets. */
    @Override
    public void sweep(final long nowNs)
    {
        publisher.retry();
        handover.retry();
        for (int left = (open.size() + SWEEP_STEPS - 1) / SWEEP_STEPS; left > 0; left--)
        {
            cursor = cursor <= 0 || cursor > open.size() ? open.size() - 1 : cursor - 1;
            update(open.get(cursor));
        }
        openCount.setOrdered(open.size());
    }

    private void update(final OpenTicket ticket)
    {
        final long nowNs = clock.nanoTime();
        if (ticket.facts.matchId != 0 || ticket.player.state() != PlayerState.LOGGED_IN)
        {
            router.withdraw(ticket);
        }
        else if (ticket.endCode != RefusalCode.NONE)
        {
            if (nowNs - ticket.dueNs >= 0)
            {
                ticket.dueNs = nowNs + 2 * TicketRouter.RETRY_NS;
                publisher.end(ticket);
            }
        }
        else if ((!checks.holds(ticket, nowNs) && !ticket.player.awaitsBlocks && tryAdmit(ticket, nowNs) ||
            router.isTimedOut(ticket, nowMs() - ticket.createdMs)) &&
            (nowNs - ticket.dueNs >= 0 || ticket.proposal != null))
        {
            end(ticket, router.route(ticket, Math.max(0, nowMs() - ticket.createdMs), nowNs));
        }
    }

    private boolean tryAdmit(final OpenTicket ticket, final long nowNs)
    {
        ticket.isAdmitted = ticket.isAdmitted || admission.tryAdmit(nowNs);
        return ticket.isAdmitted;
    }

    private void refuse(final OpenTicket ticket, final RefusalCode code, final String detail)
    {
        publisher.refuse(ticket.player, ticket.ticketId, ticket.facts.epoch, code, detail);
        end(ticket, code);
    }

    private void end(final OpenTicket ticket, final RefusalCode code)
    {
        if (code != RefusalCode.NONE && ticket.endCode == RefusalCode.NONE)
        {
            ticket.endCode = code;
            ticket.dueNs = clock.nanoTime();
            router.withdraw(ticket);
            update(ticket);
        }
    }

    private void sendStatus(final OpenTicket ticket)
    {
        if (ticket.endCode == RefusalCode.NONE)
        {
            publisher.status(ticket, nowMs(), clock.nanoTime());
        }
    }

    private OpenTicket ticketOf(final Player player)
    {
        return byUser.get(player.userId());
    }

    /** Allocates only for a slot that was never used before. */
    private TicketFacts factsOf(final Player player)
    {
        if (factsBySlot[player.slot()] == null)
        {
            factsBySlot[player.slot()] = new TicketFacts();
        }
        return factsBySlot[player.slot()];
    }

    private void close(final OpenTicket ticket)
    {
        router.withdraw(ticket);
        byUser.remove(ticket.userId);
        final OpenTicket last = open.remove(open.size() - 1);
        if (last != ticket)
        {
            last.index = ticket.index;
            open.set(last.index, last);
        }
        spare.push(ticket);
    }

    private long nowMs()
    {
        return logClock.nowMs(clock.nanoTime());
    }
}
