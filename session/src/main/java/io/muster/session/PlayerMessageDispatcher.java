package io.muster.session;

import io.muster.codecs.AnswerMatchDecoder;
import io.muster.codecs.CancelTicketDecoder;
import io.muster.codecs.CheckInDecoder;
import io.muster.codecs.DeleteAccountDecoder;
import io.muster.codecs.DescribeUserDecoder;
import io.muster.codecs.EventAckDecoder;
import io.muster.codecs.FindDecoder;
import io.muster.codecs.FollowChatDecoder;
import io.muster.codecs.InputDecoder;
import io.muster.codecs.LinkCredentialDecoder;
import io.muster.codecs.ListFriendsDecoder;
import io.muster.codecs.LoginAccountDecoder;
import io.muster.codecs.LoginDecoder;
import io.muster.codecs.LogoutDecoder;
import io.muster.codecs.MarkChatReadDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NameGuildDecoder;
import io.muster.codecs.OutputAckDecoder;
import io.muster.codecs.ReadChatDecoder;
import io.muster.codecs.ReadVersionFileDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RenameAccountDecoder;
import io.muster.codecs.ResumeDecoder;
import io.muster.codecs.SendChatDecoder;
import io.muster.codecs.SubmitTicketDecoder;
import io.muster.codecs.UnfollowChatDecoder;
import io.muster.codecs.UnlinkCredentialDecoder;
import io.muster.codecs.UnwatchRoomsDecoder;
import io.muster.codecs.WatchRoomsDecoder;
import io.muster.session.frame.FrameKind;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerState;
import io.muster.session.ring.InboundListener;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;

/**
 * Dispatches the messages of players. The gateway has checked their format; their handlers check if they are allowed.
 */
final class PlayerMessageDispatcher implements InboundListener
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NameGuildDecoder nameGuild = new NameGuildDecoder();
    private final CheckInDecoder checkIn = new CheckInDecoder();
    private final LoginDecoder login = new LoginDecoder();
    private final LoginAccountDecoder loginAccount = new LoginAccountDecoder();
    private final ResumeDecoder resume = new ResumeDecoder();
    private final LogoutDecoder logout = new LogoutDecoder();
    private final FindDecoder find = new FindDecoder();
    private final DescribeUserDecoder describeUser = new DescribeUserDecoder();
    private final InputDecoder input = new InputDecoder();
    private final OutputAckDecoder outputAck = new OutputAckDecoder();
    private final EventAckDecoder eventAck = new EventAckDecoder();
    private final SubmitTicketDecoder submitTicket = new SubmitTicketDecoder();
    private final CancelTicketDecoder cancelTicket = new CancelTicketDecoder();
    private final AnswerMatchDecoder answerMatch = new AnswerMatchDecoder();
    private final ListFriendsDecoder listFriends = new ListFriendsDecoder();

    private final FollowChatDecoder followChat = new FollowChatDecoder();
    private final UnfollowChatDecoder unfollowChat = new UnfollowChatDecoder();
    private final SendChatDecoder sendChat = new SendChatDecoder();
    private final ReadChatDecoder readChat = new ReadChatDecoder();
    private final MarkChatReadDecoder markChatRead = new MarkChatReadDecoder();
    private final WatchRoomsDecoder watchRooms = new WatchRoomsDecoder();
    private final ReadVersionFileDecoder readVersionFile = new ReadVersionFileDecoder();
    private final UnwatchRoomsDecoder unwatchRooms = new UnwatchRoomsDecoder();
    private final SessionFeatures features;

    PlayerMessageDispatcher(final SessionFeatures features)
    {
        this.features = features;
    }

    @Override
    public void onOpened(final long connectionId, final long network)
    {
        features.logins.onConnected(connectionId, network);
    }

    @Override
    public void onClosed(final long connectionId)
    {
        features.logins.onConnectionLost(connectionId);
    }

    @Override
    public void onFrame(final long connectionId, final DirectBuffer buffer, final int offset, final int length)
    {
        final Player player = features.players.byConnection(connectionId);
        if (player == null || player.closeCode != RefusalCode.NONE || player.state() == PlayerState.DELETED)
        {
            return; // The player had not received the Closing message yet.
        }
        header.wrap(buffer, offset);
        player.schemaVersion = header.version();
        if (features.region.isCut() && refuseWhileCut(player, buffer, offset))
        {
            return;
        }
        switch (header.templateId())
        {
            case CheckInDecoder.TEMPLATE_ID ->
                features.nodes.on(player, checkIn.wrapAndApplyHeader(buffer, offset, header));
            case LoginDecoder.TEMPLATE_ID ->
                features.logins.on(player, login.wrapAndApplyHeader(buffer, offset, header));
            case LoginAccountDecoder.TEMPLATE_ID ->
                features.accountLogins.on(player, loginAccount.wrapAndApplyHeader(buffer, offset, header));
            case LinkCredentialDecoder.TEMPLATE_ID, UnlinkCredentialDecoder.TEMPLATE_ID,
                RenameAccountDecoder.TEMPLATE_ID, DeleteAccountDecoder.TEMPLATE_ID ->
                features.accountGuard.onCall(player, buffer, offset, length);
            case ResumeDecoder.TEMPLATE_ID ->
                features.logins.on(player, resume.wrapAndApplyHeader(buffer, offset, header));
            case LogoutDecoder.TEMPLATE_ID ->
                features.logouts.on(player, logout.wrapAndApplyHeader(buffer, offset, header));
            case FindDecoder.TEMPLATE_ID ->
                features.queries.on(player, find.wrapAndApplyHeader(buffer, offset, header));
            case DescribeUserDecoder.TEMPLATE_ID ->
                features.queries.on(player, describeUser.wrapAndApplyHeader(buffer, offset, header));
            case InputDecoder.TEMPLATE_ID ->
                features.seats.on(player, input.wrapAndApplyHeader(buffer, offset, header));
            case OutputAckDecoder.TEMPLATE_ID ->
                features.seats.on(player, outputAck.wrapAndApplyHeader(buffer, offset, header));
            case EventAckDecoder.TEMPLATE_ID ->
                features.acks.on(player, eventAck.wrapAndApplyHeader(buffer, offset, header));
            case SubmitTicketDecoder.TEMPLATE_ID ->
                features.tickets.on(player, submitTicket.wrapAndApplyHeader(buffer, offset, header));
            case CancelTicketDecoder.TEMPLATE_ID ->
                features.tickets.on(player, cancelTicket.wrapAndApplyHeader(buffer, offset, header));
            case AnswerMatchDecoder.TEMPLATE_ID ->
                features.tickets.on(player, answerMatch.wrapAndApplyHeader(buffer, offset, header));
            case ListFriendsDecoder.TEMPLATE_ID ->
                features.friends.on(player, listFriends.wrapAndApplyHeader(buffer, offset, header));
            case NameGuildDecoder.TEMPLATE_ID -> on(player, nameGuild.wrapAndApplyHeader(buffer, offset, header));
            case FollowChatDecoder.TEMPLATE_ID ->
                features.chat.on(player, followChat.wrapAndApplyHeader(buffer, offset, header));
            case UnfollowChatDecoder.TEMPLATE_ID ->
                features.chat.on(player, unfollowChat.wrapAndApplyHeader(buffer, offset, header));
            case SendChatDecoder.TEMPLATE_ID ->
                features.chat.on(player, sendChat.wrapAndApplyHeader(buffer, offset, header));
            case ReadChatDecoder.TEMPLATE_ID ->
                features.chat.on(player, readChat.wrapAndApplyHeader(buffer, offset, header));
            case MarkChatReadDecoder.TEMPLATE_ID ->
                features.chat.on(player, markChatRead.wrapAndApplyHeader(buffer, offset, header));
            case WatchRoomsDecoder.TEMPLATE_ID ->
                features.watches.on(player, watchRooms.wrapAndApplyHeader(buffer, offset, header));
            case UnwatchRoomsDecoder.TEMPLATE_ID ->
                features.watches.on(player, unwatchRooms.wrapAndApplyHeader(buffer, offset, header));
            case ReadVersionFileDecoder.TEMPLATE_ID ->
            {
                features.versions.on(player, readVersionFile.wrapAndApplyHeader(buffer, offset, header));
                features.versionNotices.onRead(player, readVersionFile.version());
            }
            default -> forward(player, buffer, offset, length);
        }
    }

    /** Returns true for a login or a call. */
    private boolean refuseWhileCut(final Player player, final DirectBuffer buffer, final int offset)
    {
        final int templateId = header.templateId();
        if (player.state() == PlayerState.CONNECTED && (templateId == LoginDecoder.TEMPLATE_ID ||
            templateId == LoginAccountDecoder.TEMPLATE_ID || templateId == ResumeDecoder.TEMPLATE_ID))
        {
            features.closer.close(player, RefusalCode.REGION_CUT);
            return true;
        }
        final boolean isRefused = FrameKind.of(templateId) == FrameKind.CALL && player.state().isLoggedIn();
        if (isRefused)
        {
            features.publisher.callRefused(player, RefusalCode.REGION_CUT,
                buffer.getLong(offset + MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN));
        }
        return isRefused;
    }

    private void on(final Player player, final NameGuildDecoder message)
    {
        final DirectBuffer request = features.guildNames.check(player, message);
        if (request != null)
        {
            features.requests.onRequest(player, request, 0, request.capacity());
        }
    }

    /** Forwards a message to the receiver that the schema names, without decoding it. */
    private void forward(final Player player, final DirectBuffer buffer, final int offset, final int length)
    {
        final FrameKind kind = FrameKind.of(header.templateId());
        if (kind == FrameKind.REQUEST)
        {
            features.requests.onRequest(player, buffer, offset, length);
        }
        else if (kind == FrameKind.QUERY)
        {
            features.queries.onQuery(player, buffer, offset, length);
        }
        else if (kind == FrameKind.CALL)
        {
            features.calls.onCall(player, buffer, offset, length);
        }
        else
        {
            features.logins.rejectUnknown(player);
        }
    }
}
