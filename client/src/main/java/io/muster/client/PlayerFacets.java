package io.muster.client;

import io.muster.client.account.AccountCalls;
import io.muster.client.area.PlayerAreas;
import io.muster.client.call.PendingCalls;
import io.muster.client.chat.ChatSession;
import io.muster.client.facet.Facet;
import io.muster.client.friend.FriendSession;
import io.muster.client.guild.GuildSession;
import io.muster.client.leaderboard.LeaderboardCalls;
import io.muster.client.moderation.PlayerReports;
import io.muster.client.party.PartySession;
import io.muster.client.profile.ProfileCalls;
import io.muster.client.room.RoomSession;
import io.muster.client.service.ServiceSession;
import io.muster.client.store.StoreCalls;
import io.muster.client.ticket.TicketSession;
import io.muster.client.version.VersionSession;
import io.muster.codecs.RefusalCode;

/** The facets of one player, and the order in which they are notified. */
final class PlayerFacets
{
    final TicketSession tickets;
    final PartySession party;
    final PendingCalls calls;
    final AccountCalls account;
    final LeaderboardCalls leaderboards;
    final ChatSession chat;
    final StoreCalls store;
    final PlayerReports reports;
    final FriendSession friends;
    final ProfileCalls profiles;
    final RoomSession rooms;
    final GuildSession guild;
    final PlayerAreas areas;
    final VersionSession versions;
    final ServiceSession services;
    final PlainRequests plain;

    private final Facet[] inOrder;

    PlayerFacets(final PendingOperations channel, final PlayerSession session, final long writer)
    {
        tickets = new TicketSession(channel, session.region()::ticketLatenciesMs);
        party = new PartySession(channel, tickets::submitForParty);
        calls = new PendingCalls(channel);
        account = new AccountCalls(session.account(), session, calls);
        leaderboards = new LeaderboardCalls(calls);
        chat = new ChatSession(channel, calls, writer);
        store = new StoreCalls(calls, writer);
        friends = new FriendSession(channel, calls, session.account(), writer);
        profiles = new ProfileCalls(calls);
        reports = new PlayerReports(calls);
        rooms = new RoomSession(channel);
        guild = new GuildSession(channel, calls, writer);
        areas = new PlayerAreas(channel);
        versions = new VersionSession(channel, calls);
        services = new ServiceSession(calls, versions.shown()::entries, writer);
        plain = new PlainRequests(channel, calls, session.account(), ~writer);
        inOrder = new Facet[]{ tickets, calls, rooms, friends, guild, party, chat, store.watch(), versions, services,
            versions.shown() };
    }

    /** Handles BalancesChanged. */
    void onAccountChanged(final boolean isOfGame)
    {
        store.watch().onChanged();
        if (!isOfGame)
        {
            services.onChanged();
        }
    }

    void onWelcome(final long latestEventSeq)
    {
        for (final Facet facet : inOrder)
        {
            facet.onWelcome(latestEventSeq);
        }
    }

    void onResync()
    {
        for (final Facet facet : inOrder)
        {
            facet.onResync();
        }
    }

    void onSeatGranted(final long eventSeq)
    {
        for (final Facet facet : inOrder)
        {
            facet.onSeatGranted(eventSeq);
        }
    }

    void onUserGone(final RefusalCode code)
    {
        plain.awaited.giveUpTo(Long.MAX_VALUE, code);
        for (final Facet facet : inOrder)
        {
            facet.onUserGone(code);
        }
    }

    void poll(final long nowNs)
    {
        for (final Facet facet : inOrder)
        {
            facet.poll(nowNs);
        }
    }
}
