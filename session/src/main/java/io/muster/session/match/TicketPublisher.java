package io.muster.session.match;

import io.muster.codecs.BooleanType;
import io.muster.codecs.EndTicketEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OfferTicketEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TicketState;
import io.muster.codecs.TicketStatusEncoder;
import io.muster.codecs.WithdrawTicketEncoder;
import io.muster.codecs.match.BlockedIds;
import io.muster.session.backend.Backend;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Sends the messages about tickets to match nodes, to the master and to players. Offers and ends are repeated by the
 * caller, so they are dropped under back-pressure.
 */
final class TicketPublisher
{
    private static final DirectBuffer NO_DETAIL = new UnsafeBuffer(new byte[0]);
    /** Beyond these limits a ticket stays at its match node until its lease expires. */
    private static final int UNSENT_MAX = 256;
    private static final int ATTEMPTS_MAX = 20;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final ExpandableArrayBuffer blocked = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final OfferTicketEncoder offer = new OfferTicketEncoder();
    private final WithdrawTicketEncoder withdraw = new WithdrawTicketEncoder();
    private final EndTicketEncoder end = new EndTicketEncoder();
    private final TicketStatusEncoder status = new TicketStatusEncoder();
    private final Backend backend;
    private final PlayerPublisher players;
    private final int ownNodeId;
    private final ArrayDeque<Withdrawal> unsent = new ArrayDeque<>();

    private record Withdrawal(int nodeId, long userId, long queue, byte[] message, int attempts)
    {
    }

    TicketPublisher(final Backend backend, final PlayerPublisher players, final int ownNodeId)
    {
        this.backend = backend;
        this.players = players;
        this.ownNodeId = ownNodeId;
    }

    void offer(final int nodeId, final OpenTicket ticket, final OpenTicket.QueueEntry entry)
    {
        if (!unsent.isEmpty())
        {
            unsent.removeIf((it) -> it.nodeId == nodeId && it.userId == ticket.userId && it.queue == entry.queue);
        }
        final OfferTicketEncoder.PartyEncoder party = offer.wrapAndApplyHeader(buffer, 0, header).userId(ticket.userId)
            .eventSeq(ticket.eventSeq).queue(entry.queue).createdMs(ticket.createdMs)
            .ratingKey(ticket.facts.ratingKey).lastMatchId(ticket.facts.lastMatchId).acceptedMatchId(
            ticket.proposal == entry && ticket.isAccepted ? ticket.proposedMatchId : 0).nodeId(ownNodeId).queueVersion(
            entry.version).isRouted(entry.isRouted ? BooleanType.TRUE : BooleanType.FALSE)
            .isGuest(nodeId == entry.homeNodeId ? BooleanType.FALSE : BooleanType.TRUE)
            .accountId(ticket.player.accountId).clientTag(ticket.facts.clientTag).partyCount(ticket.party.size());
        for (int i = 0; i < ticket.party.size(); i++)
        {
            party.next().userId(ticket.party.getLong(i));
        }
        offer.putAttributes(ticket.attributes, 0, ticket.attributeBytes);
        backend.sendPacket(nodeId, buffer, 0,
            offer.putBlocked(blocked, 0, BlockedIds.put(blocked, ticket.player.blocked())).limit());
    }

    void withdraw(final int nodeId, final long userId, final long eventSeq, final long queue, final RefusalCode code)
    {
        withdraw.wrapAndApplyHeader(buffer, 0, header).userId(userId).eventSeq(eventSeq).queue(queue).nodeId(ownNodeId)
            .code(code);
        if (!backend.sendPacket(nodeId, buffer, 0, withdraw.limit()) && unsent.size() < UNSENT_MAX)
        {
            unsent.add(new Withdrawal(nodeId, userId, queue, Arrays.copyOf(buffer.byteArray(), withdraw.limit()), 1));
        }
    }

    /** Repeats the withdrawals that met back-pressure. */
    void retry()
    {
        for (int left = unsent.size(); left > 0; left--)
        {
            final Withdrawal it = unsent.poll();
            buffer.putBytes(0, it.message);
            if (!backend.sendPacket(it.nodeId, buffer, 0, it.message.length) && it.attempts < ATTEMPTS_MAX)
            {
                unsent.add(new Withdrawal(it.nodeId, it.userId, it.queue, it.message, it.attempts + 1));
            }
        }
    }

    void end(final OpenTicket ticket)
    {
        end.wrapAndApplyHeader(buffer, 0, header).userId(ticket.userId).ticketId(ticket.ticketId)
            .eventSeq(ticket.eventSeq).code(ticket.endCode);
        backend.sendCommand(buffer, 0, end.limit());
    }

    void status(final OpenTicket ticket, final long nowMs, final long nowNs)
    {
        final boolean isProposed = ticket.state() == TicketState.PROPOSED;
        status.wrapAndApplyHeader(buffer, 0, header).ticketId(ticket.ticketId).createdMs(ticket.createdMs)
            .proof(ticket.proof).matchId(isProposed ? ticket.proposedMatchId : ticket.facts.matchId)
            .waitedMs((int)Math.max(0, nowMs - ticket.createdMs)).expectedWaitMs(ticket.expectedWaitMs())
            .answerWithinMs(isProposed ? (int)Math.max(0, TimeUnit.NANOSECONDS.toMillis(ticket.answerUntilNs - nowNs)) :
            0).code(RefusalCode.NONE).state(ticket.state()).ticketEpoch(0).putDetail(NO_DETAIL, 0, 0);
        players.send(ticket.player, buffer, status.limit());
    }

    void refuse(final Player player, final long ticketId, final long epoch, final RefusalCode code, final String detail)
    {
        status.wrapAndApplyHeader(buffer, 0, header).ticketId(ticketId).createdMs(0).proof(0).matchId(0).waitedMs(0)
            .expectedWaitMs(-1).answerWithinMs(0).code(code).state(TicketState.REFUSED).ticketEpoch(epoch)
            .detail(detail);
        players.send(player, buffer, status.limit());
    }
}
