package io.muster.client.ticket;

import io.muster.client.facet.Facet;
import io.muster.client.facet.MessageChannel;
import io.muster.codecs.AnswerMatchEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CancelTicketEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MatchFoundDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SubmitTicketEncoder;
import io.muster.codecs.TicketAttributesEncoder;
import io.muster.codecs.TicketEndedDecoder;
import io.muster.codecs.TicketState;
import io.muster.codecs.TicketStatusDecoder;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.util.concurrent.TimeUnit;

/**
 * The protocol of {@link PlayerTickets}. Each message may be repeated, so the present one is sent every second until it
 * has had its effect.
 */
public final class TicketSession implements PlayerTickets, Facet
{
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(0);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final MessageChannel channel;
    private TicketRequest request;
    private TicketListener listener;
    private DirectBuffer attributes;
    private String detail;
    private long eventSeq;
    private long welcomeEventSeq;
    private long createdMs;
    private long proof;
    private long proposedMatchId;
    private long dueNs;
    private BooleanType answer;
    private boolean isConfirmed;
    private boolean isCancelled;
    private boolean mayHaveMissedEnd;

    /** The connection of a caller that runs the protocol without a player, and drops duplicate events itself. */
    public interface TicketChannel extends MessageChannel
    {
        @Override
        long eventSeq();

        @Override
        long nowNs();

        @Override
        void send(DirectBuffer message, int length);

        @Override
        default boolean acceptEvent(final long eventSeq)
        {
            return true;
        }
    }

    public TicketSession(final MessageChannel channel)
    {
        this.channel = channel;
    }

    public TicketSession(final TicketChannel channel)
    {
        this((MessageChannel)channel);
    }

    @Override
    public boolean submit(final TicketRequest newRequest, final TicketListener newListener)
    {
        if (isOpen() || channel.eventSeq() < 0)
        {
            return isOpen() && request.id() == newRequest.id();
        }
        attributes = newRequest.attributes().encode(new TicketAttributesEncoder());
        request = newRequest;
        listener = newListener;
        eventSeq = Math.max(channel.eventSeq(), welcomeEventSeq);
        proof = 0;
        detail = "";
        isCancelled = false;
        mayHaveMissedEnd = false;
        resend();
        return true;
    }

    @Override
    public void cancel()
    {
        isCancelled = true;
        send();
    }

    @Override
    public void answer(final boolean accepts)
    {
        if (proposedMatchId != 0)
        {
            answer = accepts ? BooleanType.TRUE : BooleanType.FALSE;
            send();
        }
    }

    @Override
    public boolean isOpen()
    {
        return request != null;
    }

    @Override
    public void poll(final long nowNs)
    {
        if (isOpen() && nowNs - dueNs >= 0)
        {
            send();
        }
    }

    private void resend()
    {
        isConfirmed = false;
        proposedMatchId = 0;
        answer = null;
        send();
    }

    private void send()
    {
        dueNs = channel.nowNs() + RETRY_NS;
        if (isOpen() && (isCancelled || !isConfirmed || answer != null))
        {
            channel.send(buffer, encode());
        }
    }

    private int encode()
    {
        if (isCancelled)
        {
            return new CancelTicketEncoder().wrapAndApplyHeader(buffer, 0, header).ticketId(request.id())
                .eventSeq(eventSeq).limit();
        }
        if (isConfirmed)
        {
            return new AnswerMatchEncoder().wrapAndApplyHeader(buffer, 0, header).matchId(proposedMatchId)
                .isAccepted(answer).limit();
        }
        final SubmitTicketEncoder submit = new SubmitTicketEncoder().wrapAndApplyHeader(buffer, 0, header)
            .ticketId(request.id()).eventSeq(eventSeq).createdMs(createdMs).proof(proof);
        final SubmitTicketEncoder.QueuesEncoder queues = submit.queuesCount(request.queues().size());
        request.queues().forEach((queue) -> queues.next().queue(Keyword.of(queue)));
        final SubmitTicketEncoder.PartyEncoder party = submit.partyCount(request.party().size());
        request.party().forEach((userId) -> party.next().userId(userId));
        return submit.putAttributes(attributes, 0, attributes.capacity()).limit();
    }

    @Override
    public void onWelcome(final long latestEventSeq)
    {
        welcomeEventSeq = latestEventSeq;
        resend();
    }

    /** Events were lost, perhaps the end of the ticket too. The session node knows. */
    @Override
    public void onResync()
    {
        mayHaveMissedEnd = true;
        resend();
    }

    public void on(final TicketStatusDecoder message)
    {
        if (!isOpen() || message.ticketId() != request.id())
        {
            return;
        }
        if (message.state() == TicketState.REFUSED)
        {
            detail = message.detail();
            if (message.code() == RefusalCode.TICKET_STALE && mayHaveMissedEnd)
            {
                end(RefusalCode.TICKET_STALE);
            }
            return;
        }
        final long matchId = message.state() == TicketState.PROPOSED ? message.matchId() : 0;
        final boolean isNew = matchId != proposedMatchId;
        isConfirmed = true;
        mayHaveMissedEnd = false; // The ticket has outlived the lost events, so its end will arrive.
        createdMs = message.createdMs();
        proof = message.proof();
        proposedMatchId = matchId;
        answer = isNew ? null : answer;
        listener.onStatus(message.state(), message.waitedMs(), message.expectedWaitMs());
        if (isNew && matchId != 0)
        {
            listener.onProposed(message.answerWithinMs());
        }
    }

    public void on(final MatchFoundDecoder message)
    {
        if (channel.acceptEvent(message.eventSeq()) && isOpen() && message.eventSeq() > eventSeq)
        {
            listener.onMatchFound(message.matchId(), Keyword.text(message.queue()), message.team(), message.region());
        }
    }

    /** The event ends every ticket that was created before it, whatever its id. */
    public void on(final TicketEndedDecoder message)
    {
        if (channel.acceptEvent(message.eventSeq()) && message.eventSeq() > eventSeq)
        {
            end(message.code());
        }
    }

    @Override
    public void onSeatGranted(final long seatEventSeq)
    {
        request = seatEventSeq > eventSeq ? null : request;
    }

    @Override
    public void onUserGone(final RefusalCode code)
    {
        end(code);
    }

    /** Ends the open ticket, if there is one. */
    public void end(final RefusalCode code)
    {
        if (isOpen())
        {
            request = null;
            listener.onEnded(code, detail);
        }
    }
}
