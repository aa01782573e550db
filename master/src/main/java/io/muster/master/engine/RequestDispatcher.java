package io.muster.master.engine;

import io.muster.codecs.AnnounceTypesDecoder;
import io.muster.codecs.AnswerPartyInvitationDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.ChangeGuildDecoder;
import io.muster.codecs.ChangePartyDecoder;
import io.muster.codecs.CreateDecoder;
import io.muster.codecs.CreatePartyDecoder;
import io.muster.codecs.CreateRoomDecoder;
import io.muster.codecs.DefineGuildRankDecoder;
import io.muster.codecs.DescribeGuildDecoder;
import io.muster.codecs.FollowPartyDecoder;
import io.muster.codecs.InviteToPartyDecoder;
import io.muster.codecs.JoinDecoder;
import io.muster.codecs.JoinPartyDecoder;
import io.muster.codecs.JoinRoomByFilterDecoder;
import io.muster.codecs.JoinRoomDecoder;
import io.muster.codecs.LeaveDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NameGuildDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SetPartyJoinDataDecoder;
import io.muster.codecs.SetStatusDecoder;
import io.muster.codecs.ShareWithPartyDecoder;
import io.muster.codecs.SubmitPartyTicketDecoder;
import io.muster.codecs.TransferGuildAssetDecoder;
import io.muster.codecs.TravelDecoder;
import io.muster.codecs.TravelWithPartyDecoder;
import io.muster.codecs.UserRequestDecoder;
import io.muster.codecs.frame.Flow;
import io.muster.master.engine.area.Areas;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.MailboxEvents;
import io.muster.master.engine.event.PlayerMessages;
import io.muster.master.engine.event.UserEvents;
import io.muster.master.engine.friend.Friends;
import io.muster.master.engine.guild.Guilds;
import io.muster.master.engine.party.Parties;
import io.muster.master.engine.seat.SeatRequests;
import io.muster.master.engine.version.Versions;
import org.agrona.concurrent.UnsafeBuffer;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * Dispatches each request of a player to its handler. Session nodes forward requests without decoding them, so they are
 * checked here. A malformed request is refused like any other one and does not affect the session node's link.
 * <p>
 * Each request is applied once and gets one reply, in the order of requestSeq.
 */
final class RequestDispatcher
{
    private static final Flow REQUESTS = Flow.of("player>master");
    private static final int FIRST_VERSION_WITH_ACKS = 2;
    /** Maximum number of requests without a reply. Players of schema version 1 send one at a time. */
    private static final int UNANSWERED_MAX = 8;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NameGuildDecoder nameGuild = new NameGuildDecoder();
    private final DescribeGuildDecoder describeGuild = new DescribeGuildDecoder();
    private final DefineGuildRankDecoder defineGuildRank = new DefineGuildRankDecoder();
    private final ChangeGuildDecoder changeGuild = new ChangeGuildDecoder();
    private final TransferGuildAssetDecoder transferGuildAsset = new TransferGuildAssetDecoder();
    private final CreateDecoder create = new CreateDecoder();
    private final JoinDecoder join = new JoinDecoder();
    private final CreateRoomDecoder createRoom = new CreateRoomDecoder();
    private final JoinRoomDecoder joinRoom = new JoinRoomDecoder();
    private final CreatePartyDecoder createParty = new CreatePartyDecoder();
    private final InviteToPartyDecoder inviteToParty = new InviteToPartyDecoder();
    private final AnswerPartyInvitationDecoder answerPartyInvitation =
        new AnswerPartyInvitationDecoder();
    private final JoinPartyDecoder joinParty = new JoinPartyDecoder();
    private final ChangePartyDecoder changeParty = new ChangePartyDecoder();
    private final ShareWithPartyDecoder shareWithParty = new ShareWithPartyDecoder();
    private final SubmitPartyTicketDecoder submitPartyTicket = new SubmitPartyTicketDecoder();
    private final JoinRoomByFilterDecoder joinRoomByFilter = new JoinRoomByFilterDecoder();
    private final TravelDecoder travel = new TravelDecoder();
    private final TravelWithPartyDecoder travelWithParty = new TravelWithPartyDecoder();
    private final FollowPartyDecoder followParty = new FollowPartyDecoder();
    private final SetPartyJoinDataDecoder setPartyJoinData = new SetPartyJoinDataDecoder();
    private final AnnounceTypesDecoder announceTypes = new AnnounceTypesDecoder();
    private final LeaveDecoder leave = new LeaveDecoder();
    private final SetStatusDecoder setStatus = new SetStatusDecoder();
    private final UnsafeBuffer message = new UnsafeBuffer(0, 0);
    private final UserDirectory users;
    private final UserEvents userEvents;
    private final MailboxEvents mailboxes;
    private final PlayerMessages players;
    private final Parties parties;
    private final Friends friends;
    private final SeatRequests seats;
    private final Guilds guilds;
    private final Areas areas;
    private final Versions versions;

    RequestDispatcher(
        final Directories directories,
        final Events events,
        final Parties parties,
        final Friends friends,
        final SeatRequests seats,
        final Guilds guilds,
        final Areas areas,
        final Versions versions)
    {
        this.versions = versions;
        this.areas = areas;
        this.guilds = guilds;
        users = directories.users();
        userEvents = events.users();
        mailboxes = events.mailboxes();
        players = events.players();
        this.parties = parties;
        this.friends = friends;
        this.seats = seats;
    }

    /** Handles a request that a session node has forwarded. */
    void on(final Node from, final UserRequestDecoder command)
    {
        final long userId = command.userId();
        final long requestSeq = command.requestSeq();
        final int user = users.byId(userId);
        if (user == UserDirectory.NONE)
        {
            userEvents.userRequestRefused(from, userId, requestSeq, RefusalCode.USER_UNKNOWN);
        }
        else if (users.nodeId(user) != from.nodeId())
        {
            userEvents.userRequestRefused(from, userId, requestSeq, RefusalCode.USER_MOVED);
        }
        else
        {
            mailboxes.onAck(user, command.ackedEventSeq());
            if (requestSeq > users.requestSeq(user))
            {
                command.wrapMessage(message);
                begin(user, requestSeq);
            }
            else
            {
                resendReply(from, user, requestSeq);
            }
        }
    }

    /** Sends the reply to an earlier request again. If the request still waits for its game, the reply will follow. */
    private void resendReply(final Node from, final int user, final long requestSeq)
    {
        final boolean isWaiting = requestSeq > 0 &&
            (requestSeq == users.replies().seatRequestSeq(user) || requestSeq == areas.waitingRequestOf(user));
        if (!isWaiting && (requestSeq < 1 || !mailboxes.resendReply(user, requestSeq)))
        {
            userEvents.userRequestRefused(from, users.id(user), requestSeq, RefusalCode.REQUEST_STALE);
        }
    }

    private void begin(final int user, final long requestSeq)
    {
        final RefusalCode refusal = FRAMES.check(REQUESTS, message, 0, message.capacity());
        if (refusal != RefusalCode.NONE)
        {
            users.applyRequest(user, requestSeq);
            players.refuse(user, refusal);
            return;
        }

        header.wrap(message, 0);
        mailboxes.acknowledgeByRequest(user, header.version() < FIRST_VERSION_WITH_ACKS ? 1 : UNANSWERED_MAX);
        users.applyRequest(user, requestSeq);
        switch (header.templateId())
        {
            case CreateDecoder.TEMPLATE_ID -> seats.on(user, create.wrapAndApplyHeader(message, 0, header));
            case CreatePartyDecoder.TEMPLATE_ID ->
                parties.on(user, createParty.wrapAndApplyHeader(message, 0, header));
            case InviteToPartyDecoder.TEMPLATE_ID ->
                parties.on(user, inviteToParty.wrapAndApplyHeader(message, 0, header));
            case AnswerPartyInvitationDecoder.TEMPLATE_ID ->
                parties.on(user, answerPartyInvitation.wrapAndApplyHeader(message, 0, header));
            case JoinPartyDecoder.TEMPLATE_ID ->
                parties.on(user, joinParty.wrapAndApplyHeader(message, 0, header));
            case ChangePartyDecoder.TEMPLATE_ID ->
                parties.on(user, changeParty.wrapAndApplyHeader(message, 0, header));
            case ShareWithPartyDecoder.TEMPLATE_ID ->
                parties.on(user, shareWithParty.wrapAndApplyHeader(message, 0, header));
            case SubmitPartyTicketDecoder.TEMPLATE_ID ->
                parties.on(user, submitPartyTicket.wrapAndApplyHeader(message, 0, header));
            case JoinRoomByFilterDecoder.TEMPLATE_ID ->
                parties.on(user, joinRoomByFilter.wrapAndApplyHeader(message, 0, header));
            case JoinDecoder.TEMPLATE_ID -> seats.on(user, join.wrapAndApplyHeader(message, 0, header));
            case CreateRoomDecoder.TEMPLATE_ID -> on(user, createRoom.wrapAndApplyHeader(message, 0, header));
            case JoinRoomDecoder.TEMPLATE_ID -> on(user, joinRoom.wrapAndApplyHeader(message, 0, header));
            case SetStatusDecoder.TEMPLATE_ID -> friends.on(user, setStatus.wrapAndApplyHeader(message, 0, header));
            case NameGuildDecoder.TEMPLATE_ID ->
                guilds.on(user, nameGuild.wrapAndApplyHeader(message, 0, header));
            case DescribeGuildDecoder.TEMPLATE_ID ->
                guilds.on(user, describeGuild.wrapAndApplyHeader(message, 0, header));
            case DefineGuildRankDecoder.TEMPLATE_ID ->
                guilds.on(user, defineGuildRank.wrapAndApplyHeader(message, 0, header));
            case ChangeGuildDecoder.TEMPLATE_ID ->
                guilds.on(user, changeGuild.wrapAndApplyHeader(message, 0, header));
            case TransferGuildAssetDecoder.TEMPLATE_ID ->
                guilds.on(user, transferGuildAsset.wrapAndApplyHeader(message, 0, header));
            case TravelDecoder.TEMPLATE_ID -> areas.on(user, travel.wrapAndApplyHeader(message, 0, header));
            case TravelWithPartyDecoder.TEMPLATE_ID ->
                areas.on(user, travelWithParty.wrapAndApplyHeader(message, 0, header));
            case FollowPartyDecoder.TEMPLATE_ID -> areas.on(user, followParty.wrapAndApplyHeader(message, 0, header));
            case SetPartyJoinDataDecoder.TEMPLATE_ID ->
                parties.on(user, setPartyJoinData.wrapAndApplyHeader(message, 0, header));
            case AnnounceTypesDecoder.TEMPLATE_ID ->
                versions.on(user, announceTypes.wrapAndApplyHeader(message, 0, header));
            case LeaveDecoder.TEMPLATE_ID -> seats.on(user, leave.wrapAndApplyHeader(message, 0, header));
            default -> players.refuse(user, RefusalCode.TEMPLATE_UNKNOWN);
        }
    }

    private void on(final int user, final CreateRoomDecoder request)
    {
        if (request.isForParty() == BooleanType.TRUE)
        {
            parties.on(user, request);
        }
        else
        {
            seats.on(user, request);
        }
    }

    private void on(final int user, final JoinRoomDecoder request)
    {
        if (request.isForParty() == BooleanType.TRUE)
        {
            parties.on(user, request);
        }
        else
        {
            seats.on(user, request);
        }
    }
}
