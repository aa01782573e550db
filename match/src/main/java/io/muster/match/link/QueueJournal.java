package io.muster.match.link;

import io.muster.codecs.BackfillSeatDecoder;
import io.muster.codecs.CaptureWay;
import io.muster.codecs.MatchCommandAppliedDecoder;
import io.muster.codecs.MatchMadeEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.QueueLoadedEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TicketArrivedEncoder;
import io.muster.codecs.TicketLeftEncoder;
import io.muster.codecs.match.BlockedIds;
import io.muster.match.ticket.Lineup;
import io.muster.match.ticket.Member;
import io.muster.node.capture.CaptureRing;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/** Captures the tickets and matches of one queue, so that they can be explained and run again. */
public final class QueueJournal
{
    private static final long REPEAT_MS = 60_000;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final ExpandableArrayBuffer blocked = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final QueueLoadedEncoder queueLoaded = new QueueLoadedEncoder();
    private final TicketArrivedEncoder ticketArrived = new TicketArrivedEncoder();
    private final TicketLeftEncoder ticketLeft = new TicketLeftEncoder();
    private final MatchMadeEncoder matchMade = new MatchMadeEncoder();
    private final CaptureRing ring;
    private final long queue;
    private final byte[] definition;
    private long definitionMs = -REPEAT_MS;
    private int blockedBytes;

    public QueueJournal(final CaptureRing ring, final long queue, final byte[] definition)
    {
        this.ring = ring;
        this.queue = queue;
        this.definition = definition;
    }

    /**
     * Begins the record of an arrival, whose other fields the caller may set before {@link #arrived}. Old files of a
     * capture are deleted, so the definition is repeated.
     */
    public TicketArrivedEncoder beginArrival(final Member member, final double rating, final long nowMs)
    {
        if (nowMs - definitionMs >= REPEAT_MS)
        {
            definitionMs = nowMs;
            capture(queueLoaded.wrapAndApplyHeader(buffer, 0, header).queue(queue).nowMs(nowMs)
                .putDefinition(definition, 0, definition.length).limit());
        }
        blockedBytes = BlockedIds.put(blocked, member.blockedAccounts);
        return ticketArrived.wrapAndApplyHeader(buffer, 0, header).queue(queue).nowMs(nowMs).userId(member.userId)
            .ownerId(member.ownerId)
            .createdMs(member.createdMs).partyKey(0).instanceId(0).lastMatchId(0).rating(rating).players((short)1);
    }

    public void arrived(final DirectBuffer attributes)
    {
        capture(ticketArrived.putAttributes(attributes, 0, attributes.capacity())
            .putBlocked(blocked, 0, blockedBytes).limit());
    }

    public void left(final long userId, final RefusalCode code, final long nowMs)
    {
        capture(ticketLeft.wrapAndApplyHeader(buffer, 0, header).queue(queue).nowMs(nowMs).userId(userId).code(code)
            .limit());
    }

    public void matched(final Lineup match, final long matchId, final long instanceId, final long nowMs)
    {
        final MatchMadeEncoder.PlayersEncoder players = matchMade.wrapAndApplyHeader(buffer, 0, header).queue(queue)
            .nowMs(nowMs).matchId(matchId).instanceId(instanceId).playersCount(match.players());
        for (int i = 0; i < match.count(); i++)
        {
            for (Member member = match.ticket(i).first; member != null; member = member.next)
            {
                players.next().userId(member.userId).ruleTeam((short)match.teamOf(i, member));
            }
        }
        capture(matchMade.limit());
    }

    /** Captures the result of a placement as it came from the master. */
    public void applied(final MatchCommandAppliedDecoder reply)
    {
        copy(reply.buffer(), reply.offset(), reply.sbeDecodedLength());
    }

    /** Captures a seat of a running instance as it came from the master. */
    public void received(final BackfillSeatDecoder event)
    {
        copy(event.buffer(), event.offset(), event.sbeDecodedLength());
    }

    private void copy(final DirectBuffer source, final int bodyOffset, final int bodyLength)
    {
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + bodyLength;
        buffer.putBytes(0, source, bodyOffset - MessageHeaderEncoder.ENCODED_LENGTH, length);
        capture(length);
    }

    private void capture(final int length)
    {
        if (ring.isEnabled())
        {
            ring.captureMessage(CaptureWay.JOURNAL, buffer, 0, length);
        }
    }
}
