package io.muster.session.ticket;

import io.muster.codecs.AnswerMatchDecoder;
import io.muster.codecs.CancelTicketDecoder;
import io.muster.codecs.LogTimeDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NodeGoneDecoder;
import io.muster.codecs.QueueChangedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SubmitTicketDecoder;
import io.muster.codecs.TicketChangedDecoder;
import io.muster.codecs.TicketUpdateDecoder;
import io.muster.codecs.UserEnteredDecoder;
import io.muster.codecs.UserSeatedDecoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.session.backend.BackendListener;
import io.muster.session.frame.FrameKind;
import io.muster.session.player.Player;
import io.muster.session.player.Players;
import io.muster.session.ring.InboundListener;
import org.agrona.DirectBuffer;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/** Passes the checked messages about tickets to their handler, and all others on to the listeners that it wraps. */
public final class TicketAdapter implements InboundListener, BackendListener
{
    private static final Flow PACKETS = Flow.of("match>session");

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SubmitTicketDecoder submitTicket = new SubmitTicketDecoder();
    private final CancelTicketDecoder cancelTicket = new CancelTicketDecoder();
    private final AnswerMatchDecoder answerMatch = new AnswerMatchDecoder();
    private final TicketUpdateDecoder ticketUpdate = new TicketUpdateDecoder();
    private final TicketChangedDecoder ticketChanged = new TicketChangedDecoder();
    private final QueueChangedDecoder queueChanged = new QueueChangedDecoder();
    private final LogTimeDecoder logTime = new LogTimeDecoder();
    private final UserEnteredDecoder userEntered = new UserEnteredDecoder();
    private final UserSeatedDecoder userSeated = new UserSeatedDecoder();
    private final NodeGoneDecoder nodeGone = new NodeGoneDecoder();
    private final TicketHandler tickets;
    private final Players players;
    private final InboundListener frames;
    private final BackendListener backend;

    public TicketAdapter(final TicketHandler tickets, final Players players, final InboundListener frames,
        final BackendListener backend)
    {
        this.tickets = tickets;
        this.players = players;
        this.frames = frames;
        this.backend = backend;
    }

    @Override
    public void onFrame(final long connectionId, final DirectBuffer buffer, final int offset, final int length)
    {
        final int templateId = FrameSchema.templateId(buffer, offset);
        final Player player = FrameKind.of(templateId) == FrameKind.TICKET ? players.byConnection(connectionId) : null;
        switch (player == null || player.closeCode != RefusalCode.NONE ? 0 : templateId)
        {
            case SubmitTicketDecoder.TEMPLATE_ID ->
                tickets.on(player, submitTicket.wrapAndApplyHeader(buffer, offset, header));
            case CancelTicketDecoder.TEMPLATE_ID ->
                tickets.on(player, cancelTicket.wrapAndApplyHeader(buffer, offset, header));
            case AnswerMatchDecoder.TEMPLATE_ID ->
                tickets.on(player, answerMatch.wrapAndApplyHeader(buffer, offset, header));
            default -> frames.onFrame(connectionId, buffer, offset, length);
        }
    }

    @Override
    public void onPacket(final DirectBuffer buffer, final int offset, final int length)
    {
        if (length >= MessageHeaderDecoder.ENCODED_LENGTH && FrameSchema.templateId(buffer, offset) ==
            TicketUpdateDecoder.TEMPLATE_ID && FRAMES.check(PACKETS, buffer, offset, length) == RefusalCode.NONE)
        {
            tickets.on(ticketUpdate.wrapAndApplyHeader(buffer, offset, header));
        }
        else
        {
            backend.onPacket(buffer, offset, length);
        }
    }

    @Override
    public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        switch (templateId)
        {
            case QueueChangedDecoder.TEMPLATE_ID ->
                tickets.router().on(queueChanged.wrapAndApplyHeader(buffer, offset, header));
            case LogTimeDecoder.TEMPLATE_ID -> tickets.on(logTime.wrapAndApplyHeader(buffer, offset, header));
            case TicketChangedDecoder.TEMPLATE_ID -> tickets.onChanged(ticketChanged.wrapAndApplyHeader(buffer, offset,
                header).userId(), ticketChanged.ticketEpoch(), ticketChanged.matchId());
            default ->
            {
                backend.onEvent(templateId, buffer, offset, length);
                observe(templateId, buffer, offset);
            }
        }
    }

    private void observe(final int templateId, final DirectBuffer buffer, final int offset)
    {
        switch (templateId)
        {
            case UserEnteredDecoder.TEMPLATE_ID -> on(userEntered.wrapAndApplyHeader(buffer, offset, header));
            case UserSeatedDecoder.TEMPLATE_ID -> tickets.onChanged(
                userSeated.wrapAndApplyHeader(buffer, offset, header).userId(), userSeated.eventSeq(), 0);
            case NodeGoneDecoder.TEMPLATE_ID ->
                tickets.onNodeGone(nodeGone.wrapAndApplyHeader(buffer, offset, header).nodeId());
            default ->
            {
                // It does not affect tickets.
            }
        }
    }

    private void on(final UserEnteredDecoder event)
    {
        final Player player = players.byUser(event.userId());
        if (player != null)
        {
            player.ticket.ratingKey = event.ratingKey();
            tickets.onChanged(event.userId(), event.ticketEpoch(), event.matchId());
        }
    }

    @Override
    public void onRegistered(final long leaseMs)
    {
        tickets.router().clear();
        backend.onRegistered(leaseMs);
    }

    @Override
    public void onDown(final RefusalCode code)
    {
        backend.onDown(code);
    }

    @Override
    public void onQueryResult(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        backend.onQueryResult(templateId, buffer, offset, length);
    }

    @Override
    public void onQueryTimeout(final long queryId)
    {
        backend.onQueryTimeout(queryId);
    }

    @Override
    public void onOpened(final long connectionId)
    {
        frames.onOpened(connectionId);
    }

    @Override
    public void onClosed(final long connectionId)
    {
        frames.onClosed(connectionId);
    }

    @Override
    public void onLoggedOut(final long connectionId)
    {
        frames.onLoggedOut(connectionId);
    }
}
