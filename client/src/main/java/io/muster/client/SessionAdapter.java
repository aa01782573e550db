package io.muster.client;

import io.muster.client.call.CallRefusedException;
import io.muster.client.wire.FrameListener;
import io.muster.codecs.AccountAcceptedDecoder;
import io.muster.codecs.AccountDescribedDecoder;
import io.muster.codecs.AttachedDecoder;
import io.muster.codecs.BalancesChangedDecoder;
import io.muster.codecs.BalancesReadDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CallRefusedDecoder;
import io.muster.codecs.ChatAdvancedDecoder;
import io.muster.codecs.ChatEndedDecoder;
import io.muster.codecs.ChatFollowedDecoder;
import io.muster.codecs.ChatPostedDecoder;
import io.muster.codecs.ChatReadDecoder;
import io.muster.codecs.ChatStoredDecoder;
import io.muster.codecs.ClosingDecoder;
import io.muster.codecs.CredentialConfirmedDecoder;
import io.muster.codecs.DatagramsOfferedDecoder;
import io.muster.codecs.DocumentReadDecoder;
import io.muster.codecs.DocumentWrittenDecoder;
import io.muster.codecs.DocumentsListedDecoder;
import io.muster.codecs.FoundDecoder;
import io.muster.codecs.FriendsListedDecoder;
import io.muster.codecs.GuildAuditReadDecoder;
import io.muster.codecs.GuildChangedDecoder;
import io.muster.codecs.GuildMembershipDecoder;
import io.muster.codecs.GuildOfferChangedDecoder;
import io.muster.codecs.GuildOffersFoundDecoder;
import io.muster.codecs.GuildRequestAppliedDecoder;
import io.muster.codecs.GuildRosterFoundDecoder;
import io.muster.codecs.GuildStatesChangedDecoder;
import io.muster.codecs.GuildTransferEndedDecoder;
import io.muster.codecs.GuildsFoundDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LeaderboardReadDecoder;
import io.muster.codecs.LeaderboardsListedDecoder;
import io.muster.codecs.MatchFoundDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageReportedDecoder;
import io.muster.codecs.MoveToNodeDecoder;
import io.muster.codecs.NameChangedDecoder;
import io.muster.codecs.NearerNodeDecoder;
import io.muster.codecs.NoticesReadDecoder;
import io.muster.codecs.OutagesDecoder;
import io.muster.codecs.OutputDecoder;
import io.muster.codecs.PartyChangedDecoder;
import io.muster.codecs.PartyInvitationsChangedDecoder;
import io.muster.codecs.PartyMembersNamedDecoder;
import io.muster.codecs.PartyRequestAppliedDecoder;
import io.muster.codecs.PresenceChangedDecoder;
import io.muster.codecs.ProfilesReadDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.ResyncDecoder;
import io.muster.codecs.RoomsChangedDecoder;
import io.muster.codecs.RoomsFoundDecoder;
import io.muster.codecs.SeatClosedDecoder;
import io.muster.codecs.SeatGrantedDecoder;
import io.muster.codecs.ServiceRepliedDecoder;
import io.muster.codecs.SessionHeartbeatDecoder;
import io.muster.codecs.SessionNodesDecoder;
import io.muster.codecs.StateDecoder;
import io.muster.codecs.StatusSetDecoder;
import io.muster.codecs.TicketEndedDecoder;
import io.muster.codecs.TicketRestoredDecoder;
import io.muster.codecs.TicketStatusDecoder;
import io.muster.codecs.TypesAnnouncedDecoder;
import io.muster.codecs.UserDescribedDecoder;
import io.muster.codecs.VersionFileReadDecoder;
import io.muster.codecs.WelcomeDecoder;
import io.muster.codecs.frame.Flow;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/** Receives the messages for a player from its session node. Each frame is checked before it is decoded. */
final class SessionAdapter
{
    private static final Flow RECEIVED = Flow.of("session,master,replica,world>player");

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final GuildRequestAppliedDecoder guildRequestApplied = new GuildRequestAppliedDecoder();
    private final GuildTransferEndedDecoder guildTransferEnded = new GuildTransferEndedDecoder();
    private final GuildOfferChangedDecoder guildOfferChanged = new GuildOfferChangedDecoder();
    private final GuildMembershipDecoder guildMembership = new GuildMembershipDecoder();
    private final GuildChangedDecoder guildChanged = new GuildChangedDecoder();
    private final GuildStatesChangedDecoder guildStatesChanged = new GuildStatesChangedDecoder();
    private final SessionNodesDecoder sessionNodes = new SessionNodesDecoder();
    private final MoveToNodeDecoder moveToNode = new MoveToNodeDecoder();
    private final NearerNodeDecoder nearerNode = new NearerNodeDecoder();
    private final WelcomeDecoder welcome = new WelcomeDecoder();
    private final RefusedDecoder refused = new RefusedDecoder();
    private final ClosingDecoder closing = new ClosingDecoder();
    private final SessionHeartbeatDecoder heartbeat = new SessionHeartbeatDecoder();
    private final FoundDecoder found = new FoundDecoder();
    private final UserDescribedDecoder userDescribed = new UserDescribedDecoder();
    private final SeatGrantedDecoder seatGranted = new SeatGrantedDecoder();
    private final SeatClosedDecoder seatClosed = new SeatClosedDecoder();
    private final OutputDecoder output = new OutputDecoder();
    private final StateDecoder state = new StateDecoder();
    private final AttachedDecoder attached = new AttachedDecoder();
    private final OutagesDecoder outages = new OutagesDecoder();
    private final ResyncDecoder resync = new ResyncDecoder();
    private final TicketStatusDecoder ticketStatus = new TicketStatusDecoder();
    private final TicketRestoredDecoder ticketRestored = new TicketRestoredDecoder();
    private final PartyRequestAppliedDecoder partyRequestApplied = new PartyRequestAppliedDecoder();
    private final PartyChangedDecoder partyChanged = new PartyChangedDecoder();
    private final PartyMembersNamedDecoder partyMembersNamed = new PartyMembersNamedDecoder();
    private final PartyInvitationsChangedDecoder partyInvitationsChanged =
        new PartyInvitationsChangedDecoder();
    private final MatchFoundDecoder matchFound = new MatchFoundDecoder();
    private final TicketEndedDecoder ticketEnded = new TicketEndedDecoder();
    private final FriendsListedDecoder friendsListed = new FriendsListedDecoder();
    private final PresenceChangedDecoder presenceChanged = new PresenceChangedDecoder();
    private final StatusSetDecoder statusSet = new StatusSetDecoder();
    private final ChatPostedDecoder chatPosted = new ChatPostedDecoder();
    private final ChatAdvancedDecoder chatAdvanced = new ChatAdvancedDecoder();
    private final ChatEndedDecoder chatEnded = new ChatEndedDecoder();
    private final RoomsFoundDecoder roomsFound = new RoomsFoundDecoder();
    private final RoomsChangedDecoder roomsChanged = new RoomsChangedDecoder();
    private final AccountAcceptedDecoder accountAccepted = new AccountAcceptedDecoder();
    private final NameChangedDecoder nameChanged = new NameChangedDecoder();
    private final TypesAnnouncedDecoder typesAnnounced = new TypesAnnouncedDecoder();
    private final CallRefusedDecoder callRefused = new CallRefusedDecoder();

    private final Player player;
    private final PlayerSession session;
    private final Client client;
    private FrameListener frameListener;

    SessionAdapter(final Player player, final PlayerSession session, final Client client)
    {
        this.player = player;
        this.session = session;
        this.client = client;
    }

    void frameListener(final FrameListener tap)
    {
        this.frameListener = tap;
    }

    void onFrame(final DirectBuffer frame)
    {
        final RefusalCode code = FRAMES.check(RECEIVED, frame, 0, frame.capacity());
        if (code != RefusalCode.NONE)
        {
            session.onLost(code, "the session node sent an invalid message of " + frame.capacity() + " bytes: " +
                code);
            return;
        }
        header.wrap(frame, 0);
        if (frameListener != null)
        {
            frameListener.onReceived(header.templateId(), frame, client.nowNs());
        }
        dispatch(header.templateId(), frame);
    }

    private void dispatch(final int templateId, final DirectBuffer frame)
    {
        session.onFrameReceived();
        switch (templateId)
        {
            case SessionNodesDecoder.TEMPLATE_ID -> on(sessionNodes.wrapAndApplyHeader(frame, 0, header));
            case WelcomeDecoder.TEMPLATE_ID -> on(welcome.wrapAndApplyHeader(frame, 0, header));
            case RefusedDecoder.TEMPLATE_ID -> on(refused.wrapAndApplyHeader(frame, 0, header));
            case ClosingDecoder.TEMPLATE_ID -> on(closing.wrapAndApplyHeader(frame, 0, header));
            case SessionHeartbeatDecoder.TEMPLATE_ID ->
                session.onHeartbeat(heartbeat.wrapAndApplyHeader(frame, 0, header).clientNs());
            case FoundDecoder.TEMPLATE_ID -> on(found.wrapAndApplyHeader(frame, 0, header));
            case UserDescribedDecoder.TEMPLATE_ID -> on(userDescribed.wrapAndApplyHeader(frame, 0, header));
            case SeatGrantedDecoder.TEMPLATE_ID ->
                player.seatEvents().on(seatGranted.wrapAndApplyHeader(frame, 0, header));
            case SeatClosedDecoder.TEMPLATE_ID ->
                player.seatEvents().on(seatClosed.wrapAndApplyHeader(frame, 0, header));
            case OutputDecoder.TEMPLATE_ID -> player.onOutput(output.wrapAndApplyHeader(frame, 0, header));
            case StateDecoder.TEMPLATE_ID -> player.onState(state.wrapAndApplyHeader(frame, 0, header));
            case OutagesDecoder.TEMPLATE_ID -> on(outages.wrapAndApplyHeader(frame, 0, header));
            case ResyncDecoder.TEMPLATE_ID -> on(resync.wrapAndApplyHeader(frame, 0, header));
            case NearerNodeDecoder.TEMPLATE_ID ->
                session.onNearerNode(nearerNode.wrapAndApplyHeader(frame, 0, header).nodeId());
            case DatagramsOfferedDecoder.TEMPLATE_ID ->
                session.on(new DatagramsOfferedDecoder().wrapAndApplyHeader(frame, 0, header));
            case MoveToNodeDecoder.TEMPLATE_ID -> on(moveToNode.wrapAndApplyHeader(frame, 0, header));
            case AttachedDecoder.TEMPLATE_ID -> player.onAttached(attached.wrapAndApplyHeader(frame, 0, header));
            case TicketStatusDecoder.TEMPLATE_ID ->
                player.facets().tickets.on(ticketStatus.wrapAndApplyHeader(frame, 0, header));
            case TicketRestoredDecoder.TEMPLATE_ID ->
                player.facets().tickets.on(ticketRestored.wrapAndApplyHeader(frame, 0, header));
            case PartyRequestAppliedDecoder.TEMPLATE_ID ->
                player.facets().party.on(partyRequestApplied.wrapAndApplyHeader(frame, 0, header));
            case PartyChangedDecoder.TEMPLATE_ID ->
                player.facets().party.on(partyChanged.wrapAndApplyHeader(frame, 0, header));
            case PartyMembersNamedDecoder.TEMPLATE_ID ->
                player.facets().party.on(partyMembersNamed.wrapAndApplyHeader(frame, 0, header));
            case PartyInvitationsChangedDecoder.TEMPLATE_ID ->
                player.facets().party.on(partyInvitationsChanged.wrapAndApplyHeader(frame, 0, header));
            case MatchFoundDecoder.TEMPLATE_ID -> on(matchFound.wrapAndApplyHeader(frame, 0, header));
            case TicketEndedDecoder.TEMPLATE_ID -> on(ticketEnded.wrapAndApplyHeader(frame, 0, header));
            case TypesAnnouncedDecoder.TEMPLATE_ID ->
                player.facets().versions.on(typesAnnounced.wrapAndApplyHeader(frame, 0, header));
            case ChatPostedDecoder.TEMPLATE_ID ->
                player.facets().chat.on(chatPosted.wrapAndApplyHeader(frame, 0, header));
            case ChatAdvancedDecoder.TEMPLATE_ID ->
                player.facets().chat.on(chatAdvanced.wrapAndApplyHeader(frame, 0, header));
            case ChatEndedDecoder.TEMPLATE_ID ->
                player.facets().chat.on(chatEnded.wrapAndApplyHeader(frame, 0, header));
            case ChatFollowedDecoder.TEMPLATE_ID, ChatStoredDecoder.TEMPLATE_ID, ChatReadDecoder.TEMPLATE_ID ->
                player.facets().calls.onReply(templateId, frame);
            case GuildRequestAppliedDecoder.TEMPLATE_ID ->
                player.facets().guild.on(guildRequestApplied.wrapAndApplyHeader(frame, 0, header));
            case GuildTransferEndedDecoder.TEMPLATE_ID ->
                player.facets().guild.on(guildTransferEnded.wrapAndApplyHeader(frame, 0, header));
            case GuildOfferChangedDecoder.TEMPLATE_ID ->
                player.facets().guild.on(guildOfferChanged.wrapAndApplyHeader(frame, 0, header));
            case GuildMembershipDecoder.TEMPLATE_ID ->
                player.facets().guild.on(guildMembership.wrapAndApplyHeader(frame, 0, header));
            case GuildChangedDecoder.TEMPLATE_ID ->
                player.facets().guild.on(guildChanged.wrapAndApplyHeader(frame, 0, header));
            case BalancesChangedDecoder.TEMPLATE_ID -> player.facets().onAccountChanged();
            case GuildStatesChangedDecoder.TEMPLATE_ID ->
                player.facets().guild.on(guildStatesChanged.wrapAndApplyHeader(frame, 0, header));
            case GuildsFoundDecoder.TEMPLATE_ID, GuildRosterFoundDecoder.TEMPLATE_ID,
                GuildOffersFoundDecoder.TEMPLATE_ID, GuildAuditReadDecoder.TEMPLATE_ID ->
                player.facets().calls.onReply(templateId, frame);
            case RoomsFoundDecoder.TEMPLATE_ID ->
                player.facets().rooms.on(roomsFound.wrapAndApplyHeader(frame, 0, header));
            case RoomsChangedDecoder.TEMPLATE_ID ->
                player.facets().rooms.on(roomsChanged.wrapAndApplyHeader(frame, 0, header));
            case FriendsListedDecoder.TEMPLATE_ID ->
                player.facets().friends.on(friendsListed.wrapAndApplyHeader(frame, 0, header));
            case PresenceChangedDecoder.TEMPLATE_ID ->
                player.facets().friends.on(presenceChanged.wrapAndApplyHeader(frame, 0, header));
            case StatusSetDecoder.TEMPLATE_ID ->
                player.facets().friends.on(statusSet.wrapAndApplyHeader(frame, 0, header));
            case NameChangedDecoder.TEMPLATE_ID -> session.on(nameChanged.wrapAndApplyHeader(frame, 0, header));
            case AccountAcceptedDecoder.TEMPLATE_ID -> session.on(accountAccepted.wrapAndApplyHeader(frame, 0, header));
            case CallRefusedDecoder.TEMPLATE_ID -> on(callRefused.wrapAndApplyHeader(frame, 0, header));
            case LeaderboardsListedDecoder.TEMPLATE_ID, LeaderboardReadDecoder.TEMPLATE_ID,
                MessageReportedDecoder.TEMPLATE_ID, CredentialConfirmedDecoder.TEMPLATE_ID,
                AccountDescribedDecoder.TEMPLATE_ID, DocumentReadDecoder.TEMPLATE_ID,
                DocumentsListedDecoder.TEMPLATE_ID, BalancesReadDecoder.TEMPLATE_ID, ProfilesReadDecoder.TEMPLATE_ID,
                DocumentWrittenDecoder.TEMPLATE_ID, VersionFileReadDecoder.TEMPLATE_ID,
                ServiceRepliedDecoder.TEMPLATE_ID, NoticesReadDecoder.TEMPLATE_ID ->
                player.facets().calls.onReply(templateId, frame);
            default ->
            {
                // Not used by this SDK.
            }
        }
    }

    private void on(final CallRefusedDecoder message)
    {
        final CallRefusedException refusal = new CallRefusedException(message);
        session.onLoginRefused(message.callId(), refusal);
        player.facets().calls.onRefused(message.callId(), refusal);
    }

    private void on(final MatchFoundDecoder message)
    {
        if (message.queue() != Keyword.NONE && !Keyword.isKeyword(message.queue()))
        {
            session.onLost(RefusalCode.FRAME_MALFORMED, "the session node sent a match with an invalid queue name");
        }
        else
        {
            player.facets().tickets.on(message);
        }
    }

    private void on(final TicketEndedDecoder message)
    {
        player.facets().versions.onAnyRefusal(message.code());
        player.facets().tickets.on(message);
    }

    private void on(final ClosingDecoder message)
    {
        session.onClosing(message.code(), message.sentence());
    }

    private void on(final MoveToNodeDecoder message)
    {
        session.onMove(message.nodeId(), message.delayMs());
    }

    private void on(final OutagesDecoder message)
    {
        final Map<Outage, BooleanType> flags = new EnumMap<>(Map.of(
            Outage.GAME_NODE_SILENT, message.isGameNodeSilent(),
            Outage.GAME_PAUSED, message.isGamePaused(),
            Outage.STORE_AWAY, message.isStoreAway(),
            Outage.WORLD_AWAY, message.isWorldAway()));
        flags.values().removeIf((flag) -> flag != BooleanType.TRUE);
        player.setOutages(flags.keySet());
    }

    private void on(final ResyncDecoder message)
    {
        player.onResync(message.eventSeq(), message.requestSeq());
    }

    private void on(final SessionNodesDecoder message)
    {
        client.onSessionNodes(ListedNodes.read(message, session.node()));
    }

    private void on(final WelcomeDecoder message)
    {
        final byte[] key = new byte[message.keyLength()];
        message.getKey(key, 0, key.length);
        final boolean isMove = session.hasMoved();
        if (session.onWelcome(key, message.heartbeatMs(), message.loginId()))
        {
            player.onWelcome(message, isMove);
        }
    }

    private void on(final RefusedDecoder message)
    {
        final RefusalCode code = message.code();
        player.facets().versions.onAnyRefusal(code);
        if (message.requestSeq() != 0)
        {
            player.pending().onRequestRefused(message.requestSeq(), message.eventSeq(), code, message.sentence());
        }
        else if (message.queryId() != 0)
        {
            player.pending().onQueryRefused(message.queryId(), code, message.sentence());
        }
        else
        {
            session.onRefused(code, message.sentence());
        }
    }

    private void on(final FoundDecoder message)
    {
        final List<FoundInstance> instances = new ArrayList<>();
        for (final FoundDecoder.InstancesDecoder it : message.instances())
        {
            instances.add(new FoundInstance(it.instanceId(), it.seatsTaken(), it.seatsMax()));
        }
        player.pending().onFound(message.queryId(), instances);
    }

    private void on(final UserDescribedDecoder message)
    {
        player.pending().onDescribed(message.queryId(), new UserDescription(
            message.position(),
            message.userId(),
            message.requestSeq(),
            message.eventSeq(),
            message.instanceId(),
            message.seat()));
    }
}
