package io.muster.session;

import io.muster.codecs.AuthenticatedDecoder;
import io.muster.codecs.BalancesReportedDecoder;
import io.muster.codecs.BlocksWantedDecoder;
import io.muster.codecs.ChatAppendedDecoder;
import io.muster.codecs.ChatLastDecoder;
import io.muster.codecs.FriendsChangedDecoder;
import io.muster.codecs.FriendsLoadedDecoder;
import io.muster.codecs.GuildChangedDecoder;
import io.muster.codecs.GuildStatesChangedDecoder;
import io.muster.codecs.InviteeCheckedDecoder;
import io.muster.codecs.LogTimeDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NameCheckedDecoder;
import io.muster.codecs.NodeDrainingDecoder;
import io.muster.codecs.NodeGoneDecoder;
import io.muster.codecs.NodeLocatedDecoder;
import io.muster.codecs.NodeSuspendedDecoder;
import io.muster.codecs.NodeUpDecoder;
import io.muster.codecs.PlayerReplyDecoder;
import io.muster.codecs.PresencesFoundDecoder;
import io.muster.codecs.QueryRefusedDecoder;
import io.muster.codecs.QueueChangedDecoder;
import io.muster.codecs.RecordsFoundDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RegionProbedDecoder;
import io.muster.codecs.RoomsFoundDecoder;
import io.muster.codecs.SeatAttachedDecoder;
import io.muster.codecs.SeatBalancesStoredDecoder;
import io.muster.codecs.SeatFlushedDecoder;
import io.muster.codecs.SeatOutputDecoder;
import io.muster.codecs.SeatRefusedDecoder;
import io.muster.codecs.SeatStateDecoder;
import io.muster.codecs.SeatWaitsForStoreDecoder;
import io.muster.codecs.SeatsMovedDecoder;
import io.muster.codecs.SlotsChangedDecoder;
import io.muster.codecs.StoredTicketDecoder;
import io.muster.codecs.TickOutputsDecoder;
import io.muster.codecs.TicketChangedDecoder;
import io.muster.codecs.TicketCheckedDecoder;
import io.muster.codecs.TicketChecksSwitchedDecoder;
import io.muster.codecs.TicketUpdateDecoder;
import io.muster.codecs.UserEnteredDecoder;
import io.muster.codecs.UserFoundDecoder;
import io.muster.codecs.UserGuildChangedDecoder;
import io.muster.codecs.UserLeftDecoder;
import io.muster.codecs.UserMessageDecoder;
import io.muster.codecs.UserMovedDecoder;
import io.muster.codecs.UserMuteChangedDecoder;
import io.muster.codecs.UserPartyChangedDecoder;
import io.muster.codecs.UserRefusedDecoder;
import io.muster.codecs.UserSeatedDecoder;
import io.muster.codecs.UserUnseatedDecoder;
import io.muster.codecs.VersionListedDecoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.session.backend.BackendListener;
import io.muster.session.player.Player;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/** Dispatches the messages of the master, its replicas, and the other nodes. */
final class BackendMessageDispatcher implements BackendListener
{
    private static final Flow PACKETS = Flow.of("game,match,world>session");
    private static final Flow RESULTS_FOR_PLAYERS = Flow.of("replica>player");

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final TicketChecksSwitchedDecoder ticketChecksSwitched = new TicketChecksSwitchedDecoder();
    private final TicketCheckedDecoder ticketChecked = new TicketCheckedDecoder();
    private final InviteeCheckedDecoder inviteeChecked = new InviteeCheckedDecoder();
    private final UserGuildChangedDecoder userGuildChanged = new UserGuildChangedDecoder();
    private final GuildChangedDecoder guildChanged = new GuildChangedDecoder();
    private final GuildStatesChangedDecoder guildStatesChanged = new GuildStatesChangedDecoder();
    private final NodeUpDecoder nodeUp = new NodeUpDecoder();
    private final NodeLocatedDecoder nodeLocated = new NodeLocatedDecoder();
    private final RegionProbedDecoder regionProbed = new RegionProbedDecoder();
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
    private final RoomsFoundDecoder roomsFound = new RoomsFoundDecoder();
    private final SeatAttachedDecoder seatAttached = new SeatAttachedDecoder();
    private final SeatOutputDecoder seatOutput = new SeatOutputDecoder();
    private final SeatStateDecoder seatState = new SeatStateDecoder();
    private final TickOutputsDecoder tickOutputs = new TickOutputsDecoder();
    private final SeatRefusedDecoder seatRefused = new SeatRefusedDecoder();
    private final SeatFlushedDecoder seatFlushed = new SeatFlushedDecoder();
    private final QueueChangedDecoder queueChanged = new QueueChangedDecoder();
    private final UserPartyChangedDecoder userPartyChanged = new UserPartyChangedDecoder();
    private final LogTimeDecoder logTime = new LogTimeDecoder();
    private final StoredTicketDecoder storedTicket = new StoredTicketDecoder();
    private final TicketChangedDecoder ticketChanged = new TicketChangedDecoder();
    private final TicketUpdateDecoder ticketUpdate = new TicketUpdateDecoder();
    private final BlocksWantedDecoder blocksWanted = new BlocksWantedDecoder();
    private final FriendsChangedDecoder friendsChanged = new FriendsChangedDecoder();
    private final FriendsLoadedDecoder friendsLoaded = new FriendsLoadedDecoder();
    private final PresencesFoundDecoder presencesFound = new PresencesFoundDecoder();
    private final SlotsChangedDecoder slotsChanged = new SlotsChangedDecoder();
    private final BalancesReportedDecoder balancesReported = new BalancesReportedDecoder();
    private final AuthenticatedDecoder authenticated = new AuthenticatedDecoder();
    private final ChatAppendedDecoder chatAppended = new ChatAppendedDecoder();
    private final ChatLastDecoder chatLast = new ChatLastDecoder();
    private final NameCheckedDecoder nameChecked = new NameCheckedDecoder();
    private final PlayerReplyDecoder playerReply = new PlayerReplyDecoder();
    private final UserMuteChangedDecoder userMuteChanged = new UserMuteChangedDecoder();

    private final NodeSuspendedDecoder nodeSuspended = new NodeSuspendedDecoder();
    private final SeatBalancesStoredDecoder seatBalancesStored = new SeatBalancesStoredDecoder();
    private final SeatWaitsForStoreDecoder seatWaitsForStore = new SeatWaitsForStoreDecoder();
    private final SeatsMovedDecoder seatsMoved = new SeatsMovedDecoder();
    private final SessionFeatures features;
    private final AtomicCounter unknown;

    BackendMessageDispatcher(final SessionFeatures features, final AtomicCounter unknown)
    {
        this.features = features;
        this.unknown = unknown;
    }

    @Override
    public void onRegistered(final long leaseMs)
    {
        features.onRegistered();
    }

    @Override
    public void onDown(final RefusalCode code)
    {
        features.onLinkLost();
    }

    @Override
    public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        switch (templateId)
        {
            case NodeUpDecoder.TEMPLATE_ID -> on(nodeUp.wrapAndApplyHeader(buffer, offset, header));
            case NodeLocatedDecoder.TEMPLATE_ID ->
                features.region.on(nodeLocated.wrapAndApplyHeader(buffer, offset, header));
            case NodeGoneDecoder.TEMPLATE_ID ->
                features.onNodeGone(nodeGone.wrapAndApplyHeader(buffer, offset, header).nodeId());
            case NodeDrainingDecoder.TEMPLATE_ID -> on(nodeDraining.wrapAndApplyHeader(buffer, offset, header));
            case NodeSuspendedDecoder.TEMPLATE_ID -> on(nodeSuspended.wrapAndApplyHeader(buffer, offset, header));
            case UserEnteredDecoder.TEMPLATE_ID -> on(userEntered.wrapAndApplyHeader(buffer, offset, header));
            case UserRefusedDecoder.TEMPLATE_ID ->
                features.logins.on(userRefused.wrapAndApplyHeader(buffer, offset, header));
            case UserMovedDecoder.TEMPLATE_ID ->
                features.users.on(userMoved.wrapAndApplyHeader(buffer, offset, header));
            case UserLeftDecoder.TEMPLATE_ID -> on(userLeft.wrapAndApplyHeader(buffer, offset, header));
            case UserMessageDecoder.TEMPLATE_ID -> on(userMessage.wrapAndApplyHeader(buffer, offset, header));
            case UserSeatedDecoder.TEMPLATE_ID -> on(userSeated.wrapAndApplyHeader(buffer, offset, header));
            case UserUnseatedDecoder.TEMPLATE_ID ->
                features.seats.on(userUnseated.wrapAndApplyHeader(buffer, offset, header));
            case SeatsMovedDecoder.TEMPLATE_ID ->
                features.seats.on(seatsMoved.wrapAndApplyHeader(buffer, offset, header));
            case BlocksWantedDecoder.TEMPLATE_ID ->
                features.friends.on(blocksWanted.wrapAndApplyHeader(buffer, offset, header));
            case FriendsChangedDecoder.TEMPLATE_ID ->
                features.friends.on(friendsChanged.wrapAndApplyHeader(buffer, offset, header));
            case VersionListedDecoder.TEMPLATE_ID ->
                features.versions.on(new VersionListedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case QueueChangedDecoder.TEMPLATE_ID ->
                features.tickets.on(queueChanged.wrapAndApplyHeader(buffer, offset, header));
            case UserPartyChangedDecoder.TEMPLATE_ID ->
                features.parties.on(userPartyChanged.wrapAndApplyHeader(buffer, offset, header));
            case LogTimeDecoder.TEMPLATE_ID -> features.tickets.on(logTime.wrapAndApplyHeader(buffer, offset, header));
            case TicketChecksSwitchedDecoder.TEMPLATE_ID ->
                features.tickets.on(ticketChecksSwitched.wrapAndApplyHeader(buffer, offset, header));
            case StoredTicketDecoder.TEMPLATE_ID ->
                features.tickets.on(storedTicket.wrapAndApplyHeader(buffer, offset, header));
            case TicketChangedDecoder.TEMPLATE_ID ->
                features.tickets.on(ticketChanged.wrapAndApplyHeader(buffer, offset, header));
            case UserMuteChangedDecoder.TEMPLATE_ID ->
                features.mutes.on(userMuteChanged.wrapAndApplyHeader(buffer, offset, header));
            case UserGuildChangedDecoder.TEMPLATE_ID ->
                features.guilds.on(userGuildChanged.wrapAndApplyHeader(buffer, offset, header));
            case GuildChangedDecoder.TEMPLATE_ID ->
                features.guilds.on(guildChanged.wrapAndApplyHeader(buffer, offset, header), offset, length);
            case GuildStatesChangedDecoder.TEMPLATE_ID ->
                features.guilds.on(guildStatesChanged.wrapAndApplyHeader(buffer, offset, header), offset, length);
            case BalancesReportedDecoder.TEMPLATE_ID ->
                features.balances.on(balancesReported.wrapAndApplyHeader(buffer, offset, header));
            case SlotsChangedDecoder.TEMPLATE_ID -> on(slotsChanged.wrapAndApplyHeader(buffer, offset, header));
            default -> unknown.increment();
        }
    }

    private void on(final NodeUpDecoder event)
    {
        features.nodes.on(event);
        features.region.onNodeUp(event.nodeId(), event.kind());
    }

    private void on(final NodeSuspendedDecoder event)
    {
        features.outages.on(event);
        features.region.on(event);
    }

    private void on(final NodeDrainingDecoder event)
    {
        features.nodes.on(event);
        features.drain.on(event);
    }

    private void on(final SlotsChangedDecoder event)
    {
        features.world.on(event);
        features.balances.onSlotsChanged();
    }

    private void on(final UserEnteredDecoder event)
    {
        final Player player = features.users.on(event);
        if (player != null)
        {
            features.onUserEntered(player, event);
        }
    }

    private void on(final UserLeftDecoder event)
    {
        final Player player = features.users.on(event);
        if (player != null)
        {
            features.logouts.proceed(player, 0);
        }
    }

    private void on(final UserMessageDecoder event)
    {
        features.seats.on(event);
        features.requests.on(event);
    }

    private void on(final UserSeatedDecoder event)
    {
        final Player player = features.players.byUser(event.userId());
        if (player != null)
        {
            features.onUserSeated(player, event);
        }
    }

    @Override
    public void onQueryResult(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        switch (templateId)
        {
            case RecordsFoundDecoder.TEMPLATE_ID ->
                features.queries.on(recordsFound.wrapAndApplyHeader(buffer, offset, header));
            case UserFoundDecoder.TEMPLATE_ID ->
                features.queries.on(userFound.wrapAndApplyHeader(buffer, offset, header));
            case PresencesFoundDecoder.TEMPLATE_ID ->
                features.presences.on(presencesFound.wrapAndApplyHeader(buffer, offset, header));
            case QueryRefusedDecoder.TEMPLATE_ID -> on(queryRefused.wrapAndApplyHeader(buffer, offset, header));
            case RoomsFoundDecoder.TEMPLATE_ID ->
            {
                if (!features.watches.on(roomsFound.wrapAndApplyHeader(buffer, offset, header)))
                {
                    forwardResult(buffer, offset, length);
                }
            }
            default -> forwardResult(buffer, offset, length);
        }
    }

    private void on(final QueryRefusedDecoder result)
    {
        features.queries.on(result);
        features.watches.onQueryFailed(result.queryId(), result.code());
        features.presences.onQueryFailed(result.queryId());
    }

    /** Forwards a result that the schema addresses to the player, without decoding it. */
    private void forwardResult(final DirectBuffer buffer, final int offset, final int length)
    {
        if (FRAMES.check(RESULTS_FOR_PLAYERS, buffer, offset, length) == RefusalCode.NONE)
        {
            features.queries.onResult(buffer, offset, length);
        }
        else
        {
            unknown.increment();
        }
    }

    @Override
    public void onQueryTimeout(final long queryId)
    {
        features.queries.onTimeout(queryId);
        features.presences.onQueryFailed(queryId);
        features.watches.onQueryFailed(queryId, RefusalCode.MASTER_UNAVAILABLE);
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
            case TickOutputsDecoder.TEMPLATE_ID ->
                features.seats.on(tickOutputs.wrapAndApplyHeader(buffer, offset, header));
            case SeatOutputDecoder.TEMPLATE_ID ->
                features.seats.on(seatOutput.wrapAndApplyHeader(buffer, offset, header));
            case SeatStateDecoder.TEMPLATE_ID ->
                features.seats.on(seatState.wrapAndApplyHeader(buffer, offset, header));
            case SeatAttachedDecoder.TEMPLATE_ID ->
                features.seats.on(seatAttached.wrapAndApplyHeader(buffer, offset, header));
            case SeatRefusedDecoder.TEMPLATE_ID ->
                features.seats.on(seatRefused.wrapAndApplyHeader(buffer, offset, header));
            case SeatFlushedDecoder.TEMPLATE_ID ->
                features.seats.on(seatFlushed.wrapAndApplyHeader(buffer, offset, header));
            case SeatBalancesStoredDecoder.TEMPLATE_ID ->
                features.balances.on(seatBalancesStored.wrapAndApplyHeader(buffer, offset, header));
            case SeatWaitsForStoreDecoder.TEMPLATE_ID ->
                features.outages.on(seatWaitsForStore.wrapAndApplyHeader(buffer, offset, header));
            case RegionProbedDecoder.TEMPLATE_ID ->
                features.region.on(regionProbed.wrapAndApplyHeader(buffer, offset, header));
            case InviteeCheckedDecoder.TEMPLATE_ID ->
                features.requests.on(inviteeChecked.wrapAndApplyHeader(buffer, offset, header));
            case TicketCheckedDecoder.TEMPLATE_ID ->
                features.tickets.on(ticketChecked.wrapAndApplyHeader(buffer, offset, header));
            case TicketUpdateDecoder.TEMPLATE_ID ->
                features.tickets.on(ticketUpdate.wrapAndApplyHeader(buffer, offset, header));
            case AuthenticatedDecoder.TEMPLATE_ID ->
                features.accountLogins.on(authenticated.wrapAndApplyHeader(buffer, offset, header));
            case FriendsLoadedDecoder.TEMPLATE_ID ->
                features.friends.on(friendsLoaded.wrapAndApplyHeader(buffer, offset, header));
            case ChatAppendedDecoder.TEMPLATE_ID ->
                features.chatReaders.on(chatAppended.wrapAndApplyHeader(buffer, offset, header));
            case ChatLastDecoder.TEMPLATE_ID ->
                features.chatReaders.on(chatLast.wrapAndApplyHeader(buffer, offset, header));
            case NameCheckedDecoder.TEMPLATE_ID ->
                features.logins.on(nameChecked.wrapAndApplyHeader(buffer, offset, header));
            case PlayerReplyDecoder.TEMPLATE_ID ->
                features.calls.on(playerReply.wrapAndApplyHeader(buffer, offset, header));
            default -> unknown.increment();
        }
    }
}
