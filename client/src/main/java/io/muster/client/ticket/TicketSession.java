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
import io.muster.codecs.TicketEndedDecoder;
import io.muster.codecs.TicketRestoredDecoder;
import io.muster.codecs.TicketState;
import io.muster.codecs.TicketStatusDecoder;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The protocol of {@link PlayerTickets}. Each message may be repeated, so the present one is sent every second until it
 * has had its effect.
 */
public final class TicketSession implements PlayerTickets, Facet
{
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final TicketListener NOBODY = new TicketListener()
    {
    };

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(0);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final MessageChannel channel;
    private final Supplier<Map<String, Integer>> latenciesMs;
    private EncodedTicket ticket;
    /** The restored ticket that must end before the present one is submitted, or null. */
    private EncodedTicket replaced;
    private TicketListener listener;
    private TicketListener restoredListener = NOBODY;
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
        this(channel, Map::of);
    }

    /** @param latenciesMs for a ticket without latencies, by region and nearest first. */
    public TicketSession(final MessageChannel channel, final Supplier<Map<String, Integer>> latenciesMs)
    {
        this.channel = channel;
        this.latenciesMs = latenciesMs;
    }

    public TicketSession(final TicketChannel channel)
    {
        this((MessageChannel)channel);
    }

    @Override
    public boolean submit(final TicketRequest newRequest, final TicketListener newListener)
    {
        if (isOpen() && listener != NOBODY || channel.eventSeq() < 0)
        {
            return isOpen() && ticket.id() == newRequest.id();
        }
        final EncodedTicket given = EncodedTicket.of(newRequest);
        final Map<String, Integer> measured = latenciesMs.get();
        // A restored ticket has the measurements of an earlier start, and is still the same ticket.
        final boolean isRestored = isOpen() && !measured.isEmpty() && given.with(ticket.latencies()).equals(ticket);
        final EncodedTicket requested = isRestored ? ticket : given.with(measured);
        listener = newListener;
        if (!isOpen())
        {
            open(requested, Math.max(channel.eventSeq(), welcomeEventSeq));
        }
        else if (isCancelled || !requested.equals(ticket))
        {
            replaced = ticket;
            open(requested, eventSeq);
        }
        resend();
        return true;
    }

    /**
     * Submits this player's part of its party's ticket, or continues that part if it was restored. The master has
     * ended all earlier tickets. A later ticket of the application is cancelled, which ends the party's ticket too.
     */
    public void submitForParty(final TicketRequest request, final TicketListener newListener)
    {
        if (isOpen() && ticket.id() != request.id() && mayHaveMissedEnd)
        {
            end(RefusalCode.TICKET_STALE);
        }

        if (!isOpen())
        {
            submit(request, newListener);
        }
        else if (ticket.id() == request.id())
        {
            listener = newListener;
        }
        else
        {
            cancel();
        }
    }

    private void open(final EncodedTicket newTicket, final long newEventSeq)
    {
        ticket = newTicket;
        eventSeq = newEventSeq;
        proof = 0;
        detail = "";
        isCancelled = false;
        mayHaveMissedEnd &= replaced != null;
    }

    @Override
    public void listen(final TicketListener newListener)
    {
        restoredListener = Objects.requireNonNull(newListener);
        if (isOpen() && listener == NOBODY)
        {
            announceRestored();
        }
    }

    /** Adopts the ticket of an earlier connection, unless this client has that ticket or a newer one. */
    public void on(final TicketRestoredDecoder message)
    {
        if (!isOpen())
        {
            open(EncodedTicket.of(message), message.eventSeq());
            createdMs = message.createdMs();
            proof = message.proof();
            announceRestored();
        }
    }

    private void announceRestored()
    {
        listener = restoredListener;
        resend();
        channel.callback(() -> listener.onRestored(ticket.id(), ticket.queueNames()));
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
        return ticket != null;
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
        if (isCancelled || replaced != null)
        {
            return new CancelTicketEncoder().wrapAndApplyHeader(buffer, 0, header).ticketId(submittedId())
                .eventSeq(eventSeq).limit();
        }
        if (isConfirmed)
        {
            return new AnswerMatchEncoder().wrapAndApplyHeader(buffer, 0, header).matchId(proposedMatchId)
                .isAccepted(answer).limit();
        }
        return ticket.writeTo(new SubmitTicketEncoder().wrapAndApplyHeader(buffer, 0, header)
            .eventSeq(eventSeq).createdMs(createdMs).proof(proof));
    }

    private long submittedId()
    {
        return replaced == null ? ticket.id() : replaced.id();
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
        if (!isOpen() || message.ticketId() != submittedId())
        {
            return;
        }
        if (message.state() == TicketState.REFUSED)
        {
            detail = message.detail();
            // The session node learns of the end of a ticket before the player does. So the end was lost only if the
            // player is past that event.
            if (message.code() == RefusalCode.TICKET_STALE && mayHaveMissedEnd &&
                message.ticketEpoch() <= channel.eventSeq())
            {
                onSubmittedEnded(RefusalCode.TICKET_STALE, channel.eventSeq());
            }
            return;
        }
        if (replaced != null)
        {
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
        channel.callback(() -> listener.onStatus(message.state(), message.waitedMs(), message.expectedWaitMs()));
        if (isNew && matchId != 0)
        {
            channel.callback(() -> listener.onProposed(message.answerWithinMs()));
        }
    }

    public void on(final MatchFoundDecoder message)
    {
        if (channel.acceptEvent(message.eventSeq()) && isOpen() && message.eventSeq() > eventSeq)
        {
            channel.callback(() -> listener.onMatchFound(
                message.matchId(), Keyword.text(message.queue()), message.team(), message.region()));
        }
    }

    /** The event ends every ticket that was created before it, whatever its id. */
    public void on(final TicketEndedDecoder message)
    {
        if (channel.acceptEvent(message.eventSeq()) && message.eventSeq() > eventSeq)
        {
            detail = message.textLength() == 0 ? detail : message.text();
            onSubmittedEnded(message.code(), message.eventSeq());
        }
    }

    private void onSubmittedEnded(final RefusalCode code, final long endEventSeq)
    {
        if (replaced == null || isCancelled)
        {
            end(code);
        }
        else
        {
            replaced = null;
            open(ticket, endEventSeq);
            resend();
        }
    }

    @Override
    public void onSeatGranted(final long seatEventSeq)
    {
        if (seatEventSeq > eventSeq)
        {
            ticket = null;
            replaced = null;
        }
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
            ticket = null;
            replaced = null;
            channel.callback(() -> listener.onEnded(code, detail));
        }
    }
}
