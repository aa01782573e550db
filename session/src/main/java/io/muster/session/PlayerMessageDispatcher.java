package io.muster.session;

import io.muster.codecs.CheckInDecoder;
import io.muster.codecs.DescribeUserDecoder;
import io.muster.codecs.EventAckDecoder;
import io.muster.codecs.FindDecoder;
import io.muster.codecs.InputDecoder;
import io.muster.codecs.LoginDecoder;
import io.muster.codecs.LogoutDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.OutputAckDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ResumeDecoder;
import io.muster.session.frame.FrameKind;
import io.muster.session.player.Player;
import io.muster.session.player.Players;
import io.muster.session.ring.InboundListener;
import org.agrona.DirectBuffer;

/**
 * Dispatches the messages of players. The gateway has checked their format; their handlers check if they are allowed.
 */
final class PlayerMessageDispatcher implements InboundListener
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CheckInDecoder checkIn = new CheckInDecoder();
    private final LoginDecoder login = new LoginDecoder();
    private final ResumeDecoder resume = new ResumeDecoder();
    private final LogoutDecoder logout = new LogoutDecoder();
    private final FindDecoder find = new FindDecoder();
    private final DescribeUserDecoder describeUser = new DescribeUserDecoder();
    private final InputDecoder input = new InputDecoder();
    private final OutputAckDecoder outputAck = new OutputAckDecoder();
    private final EventAckDecoder eventAck = new EventAckDecoder();

    private final Players players;
    private final PeerNodes nodes;
    private final LoginHandler logins;
    private final RequestForwarder requests;
    private final EventAckCollector acks;
    private final PlayerQueryHandler queries;
    private final SeatHandler seats;

    PlayerMessageDispatcher(
        final Players players,
        final PeerNodes nodes,
        final LoginHandler logins,
        final RequestForwarder requests,
        final EventAckCollector acks,
        final PlayerQueryHandler queries,
        final SeatHandler seats)
    {
        this.players = players;
        this.nodes = nodes;
        this.logins = logins;
        this.requests = requests;
        this.acks = acks;
        this.queries = queries;
        this.seats = seats;
    }

    @Override
    public void onOpened(final long connectionId)
    {
        logins.onConnected(connectionId);
    }

    @Override
    public void onClosed(final long connectionId)
    {
        logins.onConnectionLost(connectionId);
    }

    @Override
    public void onLoggedOut(final long connectionId)
    {
        logins.onLoggedOut(connectionId);
    }

    @Override
    public void onFrame(final long connectionId, final DirectBuffer buffer, final int offset, final int length)
    {
        final Player player = players.byConnection(connectionId);
        if (player == null || player.closeCode != RefusalCode.NONE)
        {
            return; // The player had not received the Closing message yet.
        }
        header.wrap(buffer, offset);
        player.schemaVersion = header.version();
        switch (header.templateId())
        {
            case CheckInDecoder.TEMPLATE_ID -> nodes.on(player, checkIn.wrapAndApplyHeader(buffer, offset, header));
            case LoginDecoder.TEMPLATE_ID -> logins.on(player, login.wrapAndApplyHeader(buffer, offset, header));
            case ResumeDecoder.TEMPLATE_ID -> logins.on(player, resume.wrapAndApplyHeader(buffer, offset, header));
            case LogoutDecoder.TEMPLATE_ID -> logins.on(player, logout.wrapAndApplyHeader(buffer, offset, header));
            case FindDecoder.TEMPLATE_ID -> queries.on(player, find.wrapAndApplyHeader(buffer, offset, header));
            case DescribeUserDecoder.TEMPLATE_ID ->
                queries.on(player, describeUser.wrapAndApplyHeader(buffer, offset, header));
            case InputDecoder.TEMPLATE_ID -> seats.on(player, input.wrapAndApplyHeader(buffer, offset, header));
            case OutputAckDecoder.TEMPLATE_ID ->
                seats.on(player, outputAck.wrapAndApplyHeader(buffer, offset, header));
            case EventAckDecoder.TEMPLATE_ID -> acks.on(player, eventAck.wrapAndApplyHeader(buffer, offset, header));
            default -> onOther(player, buffer, offset, length);
        }
    }

    /** Forwards messages for the master without decoding them. */
    private void onOther(final Player player, final DirectBuffer buffer, final int offset, final int length)
    {
        if (FrameKind.of(header.templateId()) != FrameKind.REQUEST)
        {
            logins.rejectUnknown(player);
            return;
        }
        requests.onRequest(player, buffer, offset, length);
    }
}
