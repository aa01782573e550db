package io.muster.session;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.UserEnteredDecoder;
import io.muster.codecs.UserSeatedDecoder;
import io.muster.session.asset.BalanceNotices;
import io.muster.session.backend.Backend;
import io.muster.session.backend.CommandPublisher;
import io.muster.session.backend.GameNodePublisher;
import io.muster.session.backend.PendingPlayerQueries;
import io.muster.session.backend.QueryPublisher;
import io.muster.session.chat.ChannelAccess;
import io.muster.session.chat.ChannelReaders;
import io.muster.session.chat.ChatCalls;
import io.muster.session.chat.SenderRates;
import io.muster.session.drain.NodeDrain;
import io.muster.session.drain.NodeListUpdates;
import io.muster.session.drain.PlayerMover;
import io.muster.session.feature.CycleClock;
import io.muster.session.feature.Feature;
import io.muster.session.frame.RefusalPublisher;
import io.muster.session.friend.FriendHandler;
import io.muster.session.friend.PresenceWatches;
import io.muster.session.front.NearerNodes;
import io.muster.session.guild.ConnectedMembers;
import io.muster.session.guild.GuildNames;
import io.muster.session.guild.InviteeChecks;
import io.muster.session.key.UserKeys;
import io.muster.session.limit.WrongCodes;
import io.muster.session.list.RoomWatches;
import io.muster.session.match.TicketHandler;
import io.muster.session.moderation.MutedPlayers;
import io.muster.session.outage.OutageNotices;
import io.muster.session.overload.SeatAdmission;
import io.muster.session.party.PartyMembers;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.Players;
import io.muster.session.player.SessionNodeList;
import io.muster.session.region.OwnRegion;
import io.muster.session.ring.FrameRings;
import io.muster.session.version.PublicFiles;
import io.muster.session.version.VersionNotices;
import io.muster.session.world.CallForwarder;
import io.muster.session.world.WorldNodes;

/**
 * The parts of a session node, and the order in which they are notified. The constructor is the composition root; the
 * dispatchers call the fields. Owned by the session agent's thread; the notifications allocate nothing.
 */
final class SessionFeatures
{
    final Players players;
    final CommandPublisher commands;
    final ConnectionCloser closer;
    final PeerNodes nodes;
    final OwnRegion region;
    final AttachedUsers users;
    final SeatHandler seats;
    final LoginHandler logins;
    final LogoutHandler logouts;
    final AccountLoginHandler accountLogins;
    final AccountGuard accountGuard;
    final WorldNodes world;
    final NearerNodes nearerNodes;
    final CallForwarder calls;
    final BalanceNotices balances;
    final RequestForwarder requests;
    final PlayerQueryHandler queries;
    final EventAckCollector acks;
    final NodeDrain drain;
    final TicketHandler tickets;
    final PresenceWatches presences;
    final FriendHandler friends;

    final RoomWatches watches;
    final ConnectedMembers guilds;
    final GuildNames guildNames;
    final InviteeChecks invitees;
    final PartyMembers parties;
    final MutedPlayers mutes;
    final ChannelReaders chatReaders;
    final ChatCalls chat;
    final OutageNotices outages;
    final PublicFiles versions;
    final VersionNotices versionNotices;
    final PlayerPublisher publisher;
    private final Feature[] inOrder;

    SessionFeatures(
        final SessionSettings settings,
        final CycleClock clock,
        final FrameRings rings,
        final Backend backend,
        final SessionNodeList sessionNodes,
        final UserKeys keys,
        final SessionCounters counters)
    {
        final int nodeId = sessionNodes.ownNodeId();
        publisher = new PlayerPublisher(rings.outbound(),
            new RefusalPublisher(counters.refusals), settings.gateway.heartbeatMs, counters.outputsDropped);
        final PendingPlayerQueries pending = new PendingPlayerQueries(backend.queriesMax());
        final GameNodePublisher play = new GameNodePublisher(backend, nodeId, settings.gateway.connectionsMax);

        players = new Players(settings.gateway.eventLoops, settings.gateway.slotsPerLoop());
        commands = new CommandPublisher(backend, settings.gateway.connectionsMax);
        nodes = new PeerNodes(clock, backend, sessionNodes, publisher, counters);
        region = new OwnRegion(settings.region, clock, backend, commands, sessionNodes, this::close);
        final SeatBarrier barrier =
            new SeatBarrier(clock, play, counters.flushesTimedOut, settings.attachRetryNs, this::onBarrierPassed);
        rings.loans().countIn(counters.inputs, counters.outputs, counters.states);
        final LendingPolicy lending = new LendingPolicy(clock, publisher, rings.loans(), counters.inputs, nodeId);
        seats = new SeatHandler(clock, players, publisher, play, barrier, counters, settings.attachRetryNs, lending);
        final SeatAdmission admission =
            new SeatAdmission(rings.overload(), players::users, players::countSeated, counters.seatWaits);
        mutes = new MutedPlayers(clock, players, publisher);
        world = new WorldNodes(clock, players, publisher, backend, nodeId, mutes);
        invitees = new InviteeChecks(world);
        requests = new RequestForwarder(clock, players, publisher, commands, new RequestForwarder.Gates(
            barrier, admission, new WrongCodes(settings.gateway.limits), invitees, region));
        closer = new ConnectionCloser(players, publisher, commands, seats, requests, this::onLeaving, this::onClosed);
        logouts = new LogoutHandler(publisher, commands, closer, barrier, this::onLeaving);
        users = new AttachedUsers(clock, players, publisher, keys, commands, closer, counters);
        logins = new LoginHandler(settings, clock, players, publisher, keys, commands, closer, world, rings.spare());
        accountLogins = new AccountLoginHandler(settings.accountLoginMaxNs, clock, publisher, world, logins);
        balances = new BalanceNotices(clock, players, publisher);
        calls = new CallForwarder(clock, world, publisher, balances, counters.calls, counters.messagesUnknown);
        queries = new PlayerQueryHandler(clock, players, publisher,
            new QueryPublisher(backend, pending, nodeId), pending, settings.playerQueriesMax);
        acks = new EventAckCollector(clock, publisher, commands);
        drain = new NodeDrain(clock, players, new PlayerMover(publisher, sessionNodes,
            (player) -> closer.close(player, RefusalCode.NODE_STOPPING)), commands, settings.drainSettleNs);
        tickets = new TicketHandler(clock, players, publisher, keys, backend, world, admission, counters.tickets);
        presences = new PresenceWatches(clock, players, publisher, backend, nodeId);
        friends = new FriendHandler(clock, players, publisher, world, backend, presences, this::onBlocksChanged);
        parties = new PartyMembers(players);
        watches = new RoomWatches(settings.lists, clock, players, publisher, backend, nodeId, counters.roomWatches);
        guilds = new ConnectedMembers(players, publisher);
        guildNames = new GuildNames(logins.names(), publisher);
        final ChannelAccess chatAccess = new ChannelAccess(clock, players, logins.names());
        final SenderRates chatRates = new SenderRates(clock, players, publisher, settings.chatRate);
        chatReaders = new ChannelReaders(clock, publisher, world, chatAccess);
        chat = new ChatCalls(publisher, world, chatAccess, chatReaders, chatRates, mutes, settings.visitorChat);
        accountGuard = new AccountGuard(clock, publisher, logins.names(), mutes, calls);
        outages = new OutageNotices(clock, players, publisher, world, region);
        versions = new PublicFiles(publisher);
        versionNotices = new VersionNotices(clock.nanoTime(), players.slots(), versions, publisher);
        nearerNodes = new NearerNodes(publisher, sessionNodes, counters.nearerNodes, settings.namesNearerNodes);

        // A new feature goes last, so that it sees the user, its seat and its requests up to date.
        inOrder = new Feature[]{
            region, nodes, users, seats, logins, requests, acks, drain, friends, presences, tickets, world, barrier,
            watches, mutes, guilds, parties, chatAccess, chatRates, chatReaders, outages, balances, versions,
            nearerNodes, new NodeListUpdates(players, publisher, sessionNodes), versionNotices, lending };
    }

    void onRegistered()
    {
        for (final Feature feature : inOrder)
        {
            feature.onRegistered();
        }
    }

    void onLinkLost()
    {
        for (final Feature feature : inOrder)
        {
            feature.onLinkLost();
        }
    }

    void onNodeGone(final int nodeId)
    {
        for (final Feature feature : inOrder)
        {
            feature.onNodeGone(nodeId);
        }
    }

    void onUserEntered(final Player player, final UserEnteredDecoder event)
    {
        for (final Feature feature : inOrder)
        {
            feature.onUserEntered(player, event);
        }
    }

    void onUserSeated(final Player player, final UserSeatedDecoder event)
    {
        for (final Feature feature : inOrder)
        {
            feature.onUserSeated(player, event);
        }
    }

    void sweep(final long nowNs)
    {
        for (final Feature feature : inOrder)
        {
            feature.sweep(nowNs);
        }
    }

    /** Stops when a feature closes the connection, so that no feature sees a player after its {@code onClosed}. */
    void sweep(final Player player, final long nowNs)
    {
        for (int i = 0; i < inOrder.length && player.closeCode == RefusalCode.NONE; i++)
        {
            inOrder[i].sweep(player, nowNs);
        }
    }

    private void close(final Player player, final RefusalCode code)
    {
        closer.close(player, code);
    }

    /** The requests that wait for the blocks go now, and the next connection of the user would not report the gap. */
    private void onLeaving(final Player player)
    {
        friends.reportMissingBlocks(player);
    }

    private void onBlocksChanged(final Player player)
    {
        requests.sendUnsent(player);
        tickets.onBlocksChanged(player);
    }

    /** Requests go first, since the player has sent them before its Logout. */
    private void onBarrierPassed(final Player player)
    {
        requests.sendUnsent(player);
        logouts.proceed(player, 0);
    }

    private void onClosed(final Player player)
    {
        for (final Feature feature : inOrder)
        {
            feature.onClosed(player);
        }
    }
}
