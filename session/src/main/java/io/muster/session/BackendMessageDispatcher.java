package io.muster.session;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NodeDrainingDecoder;
import io.muster.codecs.NodeGoneDecoder;
import io.muster.codecs.NodeUpDecoder;
import io.muster.codecs.QueryRefusedDecoder;
import io.muster.codecs.RecordsFoundDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatAttachedDecoder;
import io.muster.codecs.SeatOutputDecoder;
import io.muster.codecs.SeatRefusedDecoder;
import io.muster.codecs.SeatStateDecoder;
import io.muster.codecs.UserEnteredDecoder;
import io.muster.codecs.UserFoundDecoder;
import io.muster.codecs.UserLeftDecoder;
import io.muster.codecs.UserMessageDecoder;
import io.muster.codecs.UserMovedDecoder;
import io.muster.codecs.UserRefusedDecoder;
import io.muster.codecs.UserSeatedDecoder;
import io.muster.codecs.UserUnseatedDecoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.session.backend.BackendListener;
import io.muster.session.drain.NodeDrain;
import io.muster.session.player.Player;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/** Dispatches the messages of the master, its replicas and the game nodes. */
final class BackendMessageDispatcher implements BackendListener
{
    private static final Flow PACKETS = Flow.of("game>session");

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NodeUpDecoder nodeUp = new NodeUpDecoder();
    private final NodeGoneDecoder nodeGone = new NodeGoneDecoder();
    private final NodeDrainingDecoder nodeDraining = new NodeDrainingDecoder();
    private final UserEnteredDecoder userEntered = new UserEnteredDecoder();
    private final UserRefusedDecoder userRefused = new UserRefusedDecoder();
    private final UserMovedDecoder userMoved = new UserMovedDecoder();
    private final UserLeftDecoder userLeft = new UserLeftDecoder();
    private final UserSeatedDecoder userSeated = new UserSeatedDecoder();
    private final UserUnseatedDecoder userUnseated = new UserUnseatedDecoder();
    private final UserMessageDecoder userMessage = new UserMessageDecoder();
    private final RecordsFoundDecoder recordsFound = new RecordsFoundDecoder();
    private final UserFoundDecoder userFound = new UserFoundDecoder();
    private final QueryRefusedDecoder queryRefused = new QueryRefusedDecoder();
    private final SeatAttachedDecoder seatAttached = new SeatAttachedDecoder();
    private final SeatOutputDecoder seatOutput = new SeatOutputDecoder();
    private final SeatStateDecoder seatState = new SeatStateDecoder();
    private final SeatRefusedDecoder seatRefused = new SeatRefusedDecoder();

    private final PeerNodes nodes;
    private final LoginHandler logins;
    private final AttachedUsers users;
    private final RequestForwarder requests;
    private final PlayerQueryHandler queries;
    private final SeatHandler seats;
    private final NodeDrain drain;
    private final AtomicCounter unknown;

    BackendMessageDispatcher(
        final PeerNodes nodes,
        final LoginHandler logins,
        final AttachedUsers users,
        final RequestForwarder requests,
        final PlayerQueryHandler queries,
        final SeatHandler seats,
        final NodeDrain drain,
        final AtomicCounter unknown)
    {
        this.drain = drain;
        this.nodes = nodes;
        this.logins = logins;
        this.users = users;
        this.requests = requests;
        this.queries = queries;
        this.seats = seats;
        this.unknown = unknown;
    }

    @Override
    public void onRegistered(final long leaseMs)
    {
        nodes.onRegistered();
        drain.onRegistered();
        users.linkUp();
    }

    @Override
    public void onDown(final RefusalCode code)
    {
        users.onLinkLost();
    }

    @Override
    public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        switch (templateId)
        {
            case NodeUpDecoder.TEMPLATE_ID -> nodes.on(nodeUp.wrapAndApplyHeader(buffer, offset, header));
            case NodeGoneDecoder.TEMPLATE_ID -> nodes.on(nodeGone.wrapAndApplyHeader(buffer, offset, header));
            case NodeDrainingDecoder.TEMPLATE_ID -> on(nodeDraining.wrapAndApplyHeader(buffer, offset, header));
            case UserEnteredDecoder.TEMPLATE_ID -> on(userEntered.wrapAndApplyHeader(buffer, offset, header));
            case UserRefusedDecoder.TEMPLATE_ID -> logins.on(userRefused.wrapAndApplyHeader(buffer, offset, header));
            case UserMovedDecoder.TEMPLATE_ID -> users.on(userMoved.wrapAndApplyHeader(buffer, offset, header));
            case UserLeftDecoder.TEMPLATE_ID -> users.on(userLeft.wrapAndApplyHeader(buffer, offset, header));
            case UserMessageDecoder.TEMPLATE_ID -> requests.on(userMessage.wrapAndApplyHeader(buffer, offset, header));
            case UserSeatedDecoder.TEMPLATE_ID -> seats.on(userSeated.wrapAndApplyHeader(buffer, offset, header));
            case UserUnseatedDecoder.TEMPLATE_ID -> seats.on(userUnseated.wrapAndApplyHeader(buffer, offset, header));
            default -> unknown.increment();
        }
    }

    private void on(final NodeDrainingDecoder event)
    {
        nodes.on(event);
        drain.on(event);
    }

    private void on(final UserEnteredDecoder event)
    {
        final Player player = users.on(event);
        if (player != null)
        {
            seats.onUserEntered(player, event);
            requests.onUserEntered(player, event);
        }
    }

    @Override
    public void onQueryResult(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        switch (templateId)
        {
            case RecordsFoundDecoder.TEMPLATE_ID ->
                queries.on(recordsFound.wrapAndApplyHeader(buffer, offset, header));
            case UserFoundDecoder.TEMPLATE_ID -> queries.on(userFound.wrapAndApplyHeader(buffer, offset, header));
            case QueryRefusedDecoder.TEMPLATE_ID ->
                queries.on(queryRefused.wrapAndApplyHeader(buffer, offset, header));
            default -> unknown.increment();
        }
    }

    @Override
    public void onQueryTimeout(final long queryId)
    {
        queries.onTimeout(queryId);
    }

    @Override
    public void onPacket(final DirectBuffer buffer, final int offset, final int length)
    {
        if (FRAMES.check(PACKETS, buffer, offset, length) != RefusalCode.NONE)
        {
            unknown.increment();
            return;
        }
        switch (FrameSchema.templateId(buffer, offset))
        {
            case SeatOutputDecoder.TEMPLATE_ID -> seats.on(seatOutput.wrapAndApplyHeader(buffer, offset, header));
            case SeatStateDecoder.TEMPLATE_ID -> seats.on(seatState.wrapAndApplyHeader(buffer, offset, header));
            case SeatAttachedDecoder.TEMPLATE_ID -> seats.on(seatAttached.wrapAndApplyHeader(buffer, offset, header));
            case SeatRefusedDecoder.TEMPLATE_ID -> seats.on(seatRefused.wrapAndApplyHeader(buffer, offset, header));
            default -> unknown.increment();
        }
    }
}
