package io.muster.match.queue;

import io.muster.codecs.BooleanType;
import io.muster.codecs.GameTypes;
import io.muster.codecs.MatchCommandAppliedDecoder;
import io.muster.codecs.PlaceMatchEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.match.language.QueueDefinition;
import io.muster.match.report.MatchCopy;
import io.muster.match.ticket.Lineup;
import io.muster.match.ticket.Member;
import io.muster.match.ticket.Ticket;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The matches of a queue that wait for their players to accept, or for the master. If one fails, its other tickets wait
 * again with their age, and so are first in the next pass.
 */
final class Proposals
{
    /** Limits the events that one queue causes in the outboxes of the master. */
    private static final int PLACING_PLAYERS_MAX = 1_024;
    private static final int HISTORY_PLAYERS = 4_096;
    private static final long HOLD_MS = 500;

    private final Map<Ticket, Proposal> byTicket = new IdentityHashMap<>();
    private final Long2ObjectHashMap<Proposal> placing = new Long2ObjectHashMap<>();
    /** In the order of their deadlines. Settled ones stay until they are first. */
    private final ArrayDeque<Proposal> all = new ArrayDeque<>();
    private final ArrayDeque<Proposal> spare = new ArrayDeque<>();
    private final ArrayDeque<MatchCopy> history = new ArrayDeque<>();
    private final MatchQueue queue;
    private final QueueHost host;
    private final byte[] gameType;
    private final int historyMax;
    private int placingPlayers;
    private long holdUntilMs;
    private RefusalCode obstacle = RefusalCode.NONE;

    private enum ProposalState
    {
        ACCEPTING, PLACING, SETTLED
    }

    private static final class Proposal
    {
        /** A ticket that was withdrawn is null. */
        final List<Ticket> tickets = new ArrayList<>();
        MatchCopy match;
        ProposalState state;
        int unanswered;
    }

    Proposals(final MatchQueue queue)
    {
        this.queue = queue;
        host = queue.host;
        gameType = GameTypes.bytesOf(queue.definition.game);
        historyMax = 1 + HISTORY_PLAYERS / queue.rules.playersMax();
    }

    boolean hasRoom()
    {
        return placingPlayers < PLACING_PLAYERS_MAX && host.nowMs >= holdUntilMs && !host.commands.isBackPressured();
    }

    /** Returns the reason why the master refused the last match, unless that was one of its players. */
    RefusalCode obstacle()
    {
        return obstacle;
    }

    boolean onMatch(final Lineup match)
    {
        final Proposal proposal = spare.isEmpty() ? new Proposal() : spare.pop();
        proposal.match = proposal.match == null ? new MatchCopy(queue.rules) : proposal.match;
        proposal.match.copy(match, host.nextMatchId(), host.nowMs);
        proposal.state = ProposalState.ACCEPTING;
        proposal.unanswered = newPlayersOf(match);
        proposal.tickets.clear();
        all.add(proposal);
        queue.journal.matched(match, proposal.match.matchId, queue.backfills.instanceOf(match.ticket(0)), host.nowMs);
        for (int i = 0; i < match.count(); i++)
        {
            proposal.tickets.add(match.ticket(i));
            byTicket.put(match.ticket(i), proposal);
            for (Member member = match.ticket(i).first; member != null; member = member.next)
            {
                member.hasAccepted = false;
            }
            if (queue.definition.acceptanceMs > 0)
            {
                queue.report(match.ticket(i));
            }
        }
        if (queue.definition.acceptanceMs == 0)
        {
            place(proposal);
        }
        return hasRoom();
    }

    private static int newPlayersOf(final Lineup match)
    {
        return match.players() - (match.isBackfill() ? match.ticket(0).players : 0);
    }

    /** Returns the match of a ticket, or null. */
    MatchCopy of(final Ticket ticket)
    {
        return ticket.phase == Ticket.TicketPhase.MATCHED ? byTicket.get(ticket).match : null;
    }

    void onAccepted(final Member member, final long matchId)
    {
        final Proposal proposal = byTicket.get(member.ticket);
        if (proposal != null && proposal.state == ProposalState.ACCEPTING && proposal.match.matchId == matchId &&
            !member.hasAccepted)
        {
            member.hasAccepted = true;
            if (--proposal.unanswered == 0)
            {
                place(proposal);
            }
        }
    }

    private void place(final Proposal proposal)
    {
        final Lineup match = proposal.match.lineup;
        final Ticket first = proposal.tickets.get(0);
        final QueueDefinition definition = queue.definition;
        final PlaceMatchEncoder command = host.commands.beginMatch(proposal.match.matchId).queue(queue.route.queue)
            .instanceId(queue.backfills.instanceOf(first)).generation(first.isBackfill() ? first.first.eventSeq : 0)
            .putGameType(gameType, 0).seatsMax((short)Math.max(definition.seats, match.players()))
            .isBackfilled(definition.isBackfilled ? BooleanType.TRUE : BooleanType.FALSE);
        final PlaceMatchEncoder.PlayersEncoder players = command.playersCount(newPlayersOf(match));
        for (int i = first.isBackfill() ? 1 : 0; i < match.count(); i++)
        {
            final Ticket ticket = proposal.tickets.get(i);
            for (Member member = ticket.first; member != null; member = member.next)
            {
                players.next().userId(member.userId).eventSeq(member.eventSeq).partyId(ticket.players == 1 ? 0 :
                    ticket.first.userId).team((short)queue.rules.shape.teams().get(match.teamOf(i)).side())
                    .ruleTeam((short)match.teamOf(i)).putAttributes(member.attributes, 0, member.attributeBytes);
            }
        }
        final byte[] region = queue.rules.regionOf(match);
        command.putRegion(region, 0, region.length).putParameters(definition.parameters, 0,
            definition.parameters.length);
        host.commands.sendMatch(proposal.match.matchId);
        proposal.state = ProposalState.PLACING;
        placing.put(proposal.match.matchId, proposal);
        placingPlayers += match.players();
    }

    void on(final MatchCommandAppliedDecoder reply)
    {
        final Proposal proposal = placing.remove(reply.commandId());
        if (proposal == null)
        {
            return;
        }
        queue.journal.applied(reply);
        placingPlayers -= proposal.match.lineup.players();
        final Ticket first = proposal.tickets.get(0);
        if (first != null && (reply.code() == RefusalCode.NONE || reply.code() == RefusalCode.BACKFILL_STALE))
        {
            queue.backfills.remove(queue.backfills.instanceOf(first));
        }
        if (reply.code() == RefusalCode.NONE)
        {
            onPlaced(proposal);
        }
        else if (reply.code() == RefusalCode.FRIEND_BLOCKED ||
            reply.code() == RefusalCode.CLIENT_OUTDATED && first != null && first.isBackfill())
        {
            exclude(first, reply.refused());
        }
        else if (reply.code() == RefusalCode.CLIENT_OUTDATED && reply.refused().count() > 0)
        {
            keepApart(proposal.tickets, reply.sbeRewind().refused());
        }
        else
        {
            onRefused(reply.sbeRewind());
        }
        settle(proposal);
    }

    private void onPlaced(final Proposal proposal)
    {
        host.placed.incrementRelease();
        obstacle = RefusalCode.NONE;
        queue.statistics.onMatch(proposal.match.lineup, proposal.match.madeMs);
        for (int i = 0; i < proposal.tickets.size(); i++)
        {
            if (proposal.tickets.get(i) != null)
            {
                queue.removePlaced(proposal.tickets.get(i));
            }
        }
        history.add(proposal.match);
        proposal.match = history.size() > historyMax ? history.poll() : null;
    }

    /** Keeps users out of an instance in which a player has blocked them, or that they cannot read. They wait on. */
    private void exclude(final Ticket instance, final MatchCommandAppliedDecoder.RefusedDecoder users)
    {
        host.refused.incrementRelease();
        while (instance != null && users.hasNext())
        {
            instance.exclude(users.next().userId());
        }
    }

    /** Keeps the tickets that do not fit the current version from the other players of a match. All wait on. */
    private void keepApart(final List<Ticket> tickets, final MatchCommandAppliedDecoder.RefusedDecoder users)
    {
        host.refused.incrementRelease();
        final List<Ticket> fitting = new ArrayList<>(tickets.stream().filter(Objects::nonNull).toList());
        final List<Ticket> unfit = new ArrayList<>();
        while (users.hasNext())
        {
            final long userId = users.next().userId();
            fitting.stream().filter((it) -> it.has(userId)).forEach(unfit::add);
            fitting.removeAll(unfit);
        }
        unfit.forEach((ticket) -> fitting.forEach((other) -> ticket.exclude(other.first.userId)));
    }

    private void onRefused(final MatchCommandAppliedDecoder reply)
    {
        host.refused.incrementRelease();
        final MatchCommandAppliedDecoder.RefusedDecoder users = reply.refused();
        if (users.count() == 0 && reply.code() != RefusalCode.BACKFILL_STALE)
        {
            obstacle = reply.code();
            holdUntilMs = host.nowMs + HOLD_MS;
        }
        while (users.hasNext())
        {
            queue.drop(users.next().userId(), reply.code());
        }
    }

    /** A matched ticket is being removed. If the match is already on its way, the master decides. */
    void onRemoved(final Ticket ticket)
    {
        final Proposal proposal = byTicket.remove(ticket);
        proposal.tickets.set(proposal.tickets.indexOf(ticket), null);
        if (proposal.state == ProposalState.ACCEPTING)
        {
            settle(proposal);
        }
    }

    private void settle(final Proposal proposal)
    {
        proposal.state = ProposalState.SETTLED;
        for (int i = 0; i < proposal.tickets.size(); i++)
        {
            final Ticket ticket = proposal.tickets.get(i);
            if (ticket != null)
            {
                byTicket.remove(ticket);
                queue.pool.putBack(ticket);
                queue.report(ticket);
            }
        }
    }

    /** Ends the tickets of the players that have not answered in time. */
    void expire()
    {
        while (!all.isEmpty() && (all.peek().state == ProposalState.SETTLED || all.peek()
            .state == ProposalState.ACCEPTING && host.nowMs - all.peek().match.madeMs >= queue.definition.acceptanceMs))
        {
            final Proposal proposal = all.poll();
            if (proposal.state == ProposalState.ACCEPTING)
            {
                final Lineup match = proposal.match.lineup;
                for (int i = match.isBackfill() ? 1 : 0; i < match.count(); i++)
                {
                    for (Member member = match.ticket(i).first; member != null; member = member.next)
                    {
                        queue.refuseUnlessAccepted(member.userId);
                    }
                }
            }
            spare.push(proposal);
        }
    }

    /** Returns the latest placed matches, oldest first. */
    Stream<MatchCopy> history()
    {
        return history.stream();
    }
}
