package io.muster.master.engine.guild;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.ChatKind;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildPermission;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.guild.GuildPermissions;
import io.muster.codecs.world.ChatChannels;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GuildMembers;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.CauseText;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.moderation.Sanctions;
import io.muster.master.engine.settings.ClusterSettings;
import org.agrona.DirectBuffer;

/**
 * Changes who is in a guild, and at which rank. After each method a guild has exactly one leader, or has ended. A
 * method that returns a code checks first, and changes nothing unless the code is NONE.
 */
final class Rosters
{
    /** The actor of a change that an operator or the master makes. No rank limits this actor. */
    static final long AUTHORITY = 0;
    /** A leader that has not logged in for this time loses the lead when another member logs in. */
    static final long SILENCE_MAX_MS = 30 * 24 * 60 * 60_000L;
    /** The time for which a guild that has ended keeps its name and its audit trail. */
    static final long ENDED_KEPT_MS = 24 * 60 * 60_000L;

    private final GuildDirectory guilds;
    private final GuildOffers offers;
    private final GuildMembers members;
    private final UserDirectory users;
    private final ClusterSettings settings;
    private final GuildEvents events;
    private final MemberStates states;
    private final LogClock clock;
    private final Sanctions sanctions;

    Rosters(
        final GuildDirectory guilds,
        final GuildOffers offers,
        final Directories directories,
        final GuildEvents events,
        final MemberStates states,
        final LogClock clock,
        final Sanctions sanctions)
    {
        this.guilds = guilds;
        this.offers = offers;
        members = directories.guildMembers();
        users = directories.users();
        settings = directories.settings();
        this.events = events;
        this.states = states;
        this.clock = clock;
        this.sanctions = sanctions;
    }

    /** Returns the reason why an actor may not use a permission in a guild, or NONE. */
    RefusalCode refusalOf(final int guild, final long actorId, final GuildPermission permission)
    {
        if (actorId == AUTHORITY)
        {
            return RefusalCode.NONE;
        }
        if (!isMember(guild, actorId))
        {
            return RefusalCode.GUILD_REQUIRED;
        }
        return GuildPermissions.has(guilds.permissions(guild, rankOf(actorId)), permission) ?
            RefusalCode.NONE : RefusalCode.GUILD_PERMISSION_MISSING;
    }

    /** Returns the reason why an actor may not do what only the leader does, or NONE. */
    RefusalCode refusalOfLeader(final int guild, final long actorId)
    {
        if (actorId == AUTHORITY || actorId == guilds.leaderId(guild))
        {
            return RefusalCode.NONE;
        }
        return isMember(guild, actorId) ? RefusalCode.GUILD_PERMISSION_MISSING : RefusalCode.GUILD_REQUIRED;
    }

    private RefusalCode refusalOf(
        final int guild, final long actorId, final GuildPermission permission, final long accountId)
    {
        final RefusalCode code = refusalOf(guild, actorId, permission);
        if (code != RefusalCode.NONE)
        {
            return code;
        }
        if (!isMember(guild, accountId))
        {
            return RefusalCode.GUILD_MEMBER_UNKNOWN;
        }
        return actorId == AUTHORITY || rankOf(accountId) > rankOf(actorId) ?
            RefusalCode.NONE : RefusalCode.GUILD_RANK_TOO_LOW;
    }

    /** Returns the reason why an account cannot become a member now, or NONE. @param guild NONE for a new guild. */
    RefusalCode refusalOfJoin(final int guild, final long accountId)
    {
        if (members.guildOf(accountId) != 0)
        {
            return RefusalCode.GUILD_JOINED_ALREADY;
        }
        if (guild != GuildDirectory.NONE && members.count(guilds.id(guild)) >= settings.inForce().guildSizeMax())
        {
            return RefusalCode.GUILD_FULL;
        }
        if (guild != GuildDirectory.NONE && hasOnlyBannedMembers(guild))
        {
            return RefusalCode.GUILD_CLOSED;
        }
        return members.isFull() ? RefusalCode.GUILDS_FULL : RefusalCode.NONE;
    }

    /** A new member of such a guild would get the lead and the assets, and may be a banned player's second account. */
    private boolean hasOnlyBannedMembers(final int guild)
    {
        int member = members.first(guilds.id(guild));
        while (member != GuildMembers.NONE && isBanned(member))
        {
            member = members.next(member);
        }

        return member == GuildMembers.NONE;
    }

    /** True if an account needs an invitation: it was kicked lately, or a member that may kick has blocked it. */
    boolean isUnwelcome(final int guild, final long accountId)
    {
        if (!settings.level().has(Capability.SANCTIONS) || isMember(guild, accountId))
        {
            return false;
        }

        for (int it = members.first(guilds.id(guild)); it != GuildMembers.NONE; it = members.next(it))
        {
            if (mayKick(guild, it) && sanctions.blocks().has(members.accountId(it), accountId))
            {
                return true;
            }
        }

        return offers.find(GuildAction.KICK, guilds.id(guild), accountId) != GuildOffers.NONE;
    }

    boolean mayKick(final int guild, final int member)
    {
        return GuildPermissions.has(guilds.permissions(guild, members.rank(member)), GuildPermission.KICK);
    }

    /** Frees the blocks of the offline members that guard the guild no more. */
    void releaseBlocks(final int guild)
    {
        for (int it = members.first(guilds.id(guild)); it != GuildMembers.NONE; it = members.next(it))
        {
            sanctions.blocks().release(members.accountId(it));
        }
    }

    /** True if an account is muted everywhere, or in the channel of a guild. @param guild NONE for a new guild. */
    boolean isMuted(final int guild, final long accountId)
    {
        return sanctions.mutes().silences(
            accountId, guild == GuildDirectory.NONE ? 0 : ChatChannels.of(ChatKind.GUILD, guilds.id(guild)));
    }

    /** Adds the leader of a new guild, or a member of the lowest rank. {@link #refusalOfJoin} must have passed. */
    void join(
        final int guild, final GuildAction action, final long actorId, final long accountId, final DirectBuffer text)
    {
        final int member = members.add(accountId, guilds.id(guild), guilds.nextJoin(guild), clock.timestampMs());
        if (action == GuildAction.CREATE)
        {
            guilds.setLeader(guild, accountId, clock.nowMs());
        }
        else
        {
            members.setRank(member, guilds.rankCount(guild) - 1);
        }
        offers.removeOnJoin(guilds.id(guild), accountId);
        events.sendMembership(accountId);
        events.begin(guild, action, actorId, accountId).rank((short)members.rank(member));
        events.publish(guild, text);
        states.onJoined(guild, member);
        replaceBannedLeader(guild);
    }

    RefusalCode leave(final int guild, final long actorId, final DirectBuffer reason)
    {
        if (!isMember(guild, actorId))
        {
            return RefusalCode.GUILD_REQUIRED;
        }
        remove(guild, GuildAction.LEAVE, actorId, actorId, reason);
        return RefusalCode.NONE;
    }

    RefusalCode kick(final int guild, final long actorId, final long accountId, final DirectBuffer reason)
    {
        final RefusalCode code = refusalOf(guild, actorId, GuildPermission.KICK, accountId);
        if (code == RefusalCode.NONE)
        {
            if (settings.level().has(Capability.SANCTIONS))
            {
                offers.addKick(guilds.id(guild), accountId, actorId, clock.nowMs());
            }
            remove(guild, GuildAction.KICK, actorId, accountId, reason);
        }
        return code;
    }

    /** Removes a member. A leader gets a successor first, and the last member ends the guild. */
    void remove(
        final int guild, final GuildAction action, final long actorId, final long accountId, final DirectBuffer reason)
    {
        if (members.count(guilds.id(guild)) == 1)
        {
            end(guild, actorId, reason);
            return;
        }
        if (accountId == guilds.leaderId(guild))
        {
            lead(guild, AUTHORITY, successorOf(guild, Long.MIN_VALUE), CauseText.NONE);
        }
        events.begin(guild, action, actorId, accountId);
        events.publish(guild, reason);
        if (settings.level().has(Capability.SANCTIONS) && actorId != accountId)
        {
            offers.removeSent(offers.byGuild, guilds.id(guild), accountId);
        }
        removeMember(accountId);
        events.sendMembership(accountId);
    }

    private void removeMember(final long accountId)
    {
        members.remove(members.byAccount(accountId));
        sanctions.blocks().release(accountId);
    }

    RefusalCode setRank(
        final int guild, final long actorId, final long accountId, final int rank, final DirectBuffer reason)
    {
        final RefusalCode code = refusalOf(guild, actorId, GuildPermission.SET_RANK, accountId);
        if (code != RefusalCode.NONE)
        {
            return code;
        }
        if (rank >= guilds.rankCount(guild))
        {
            return RefusalCode.GUILD_RANK_UNKNOWN;
        }
        if (rank <= rankOf(actorId))
        {
            return RefusalCode.GUILD_RANK_TOO_LOW;
        }
        assign(accountId, rank);
        events.begin(guild, GuildAction.SET_RANK, actorId, accountId).rank((short)rank);
        events.publish(guild, reason);
        return RefusalCode.NONE;
    }

    RefusalCode passLead(final int guild, final long actorId, final long accountId, final DirectBuffer reason)
    {
        final RefusalCode code = refusalOfLeader(guild, actorId);
        if (code != RefusalCode.NONE)
        {
            return code;
        }
        if (!isMember(guild, accountId))
        {
            return RefusalCode.GUILD_MEMBER_UNKNOWN;
        }
        if (accountId == guilds.leaderId(guild))
        {
            return RefusalCode.GUILD_RANK_TOO_LOW;
        }
        if (sanctions.bans().has(accountId))
        {
            return RefusalCode.GUILD_MEMBER_BANNED;
        }

        // An appointed leader has the whole time to return, however long ago it was seen.
        lead(guild, actorId, members.byAccount(accountId), reason);
        guilds.setLeader(guild, accountId, clock.nowMs());
        return RefusalCode.NONE;
    }

    /** Passes the lead of a silent leader to an active member. A member of the guild must be logged in. */
    void replaceSilentLeader(final int guild)
    {
        final long sinceMs = clock.nowMs() - SILENCE_MAX_MS;
        if (guilds.leaderSeenMs(guild) <= sinceMs && !isLoggedIn(guilds.leaderId(guild)) && events.hasRoom())
        {
            lead(guild, AUTHORITY, successorOf(guild, sinceMs), CauseText.NONE);
        }
    }

    /** Passes the lead on at once if a ban keeps the leader away for longer than a leader may be silent. */
    void replaceBannedLeader(final int guild)
    {
        if (sanctions.bans().lastsBeyond(guilds.leaderId(guild), clock.timestampMs() + SILENCE_MAX_MS))
        {
            final int successor = successorOf(guild, Long.MIN_VALUE);
            if (successor != GuildMembers.NONE && !isBanned(successor) && events.hasRoom())
            {
                lead(guild, AUTHORITY, successor, CauseText.NONE);
            }
        }
    }

    /** Returns the oldest member of the highest rank below the leader, among the members seen after a time. */
    private int successorOf(final int guild, final long sinceMs)
    {
        int successor = GuildMembers.NONE;
        for (int it = members.first(guilds.id(guild)); it != GuildMembers.NONE; it = members.next(it))
        {
            if (members.rank(it) != GuildDirectory.LEADER_RANK &&
                (members.seenMs(it) > sinceMs || isLoggedIn(members.accountId(it))) &&
                (successor == GuildMembers.NONE || placeInLine(it) < placeInLine(successor)))
            {
                successor = it;
            }
        }
        return successor;
    }

    /** A banned member succeeds only if all others are banned too. */
    private int placeInLine(final int member)
    {
        return members.rank(member) + (isBanned(member) ? GuildDirectory.RANKS_MAX : 0);
    }

    private boolean isBanned(final int member)
    {
        return sanctions.bans().has(members.accountId(member));
    }

    private void lead(final int guild, final long actorId, final int member, final DirectBuffer reason)
    {
        final long accountId = members.accountId(member);
        assign(guilds.leaderId(guild), GuildDirectory.LEADER_RANK + 1);
        assign(accountId, GuildDirectory.LEADER_RANK);
        guilds.setLeader(guild, accountId, members.seenMs(member));
        events.begin(guild, GuildAction.PASS_LEAD, actorId, accountId);
        events.publish(guild, reason);
    }

    private void assign(final long accountId, final int rank)
    {
        members.setRank(members.byAccount(accountId), rank);
        sanctions.blocks().release(accountId);
        events.sendMembership(accountId);
    }

    RefusalCode disband(final int guild, final long actorId, final DirectBuffer reason)
    {
        final RefusalCode code = refusalOfLeader(guild, actorId);
        if (code == RefusalCode.NONE)
        {
            end(guild, actorId, reason);
        }
        return code;
    }

    /** The session nodes end the memberships of their players when they get DISBAND, so no member needs an event. */
    private void end(final int guild, final long actorId, final DirectBuffer reason)
    {
        final long guildId = guilds.id(guild);
        events.begin(guild, GuildAction.DISBAND, actorId, guilds.leaderId(guild))
            .isStrict(settings.isStrict() ? BooleanType.TRUE : BooleanType.FALSE);
        events.publish(guild, reason);
        while (members.first(guildId) != GuildMembers.NONE)
        {
            removeMember(members.accountId(members.first(guildId)));
        }
        offers.removeAll(offers.byGuild, guildId);
        guilds.end(guild, clock.nowMs() + ENDED_KEPT_MS);
    }

    boolean hasMemberOfRank(final int guild, final int rank)
    {
        int member = members.first(guilds.id(guild));
        while (member != GuildMembers.NONE && members.rank(member) != rank)
        {
            member = members.next(member);
        }
        return member != GuildMembers.NONE;
    }

    private boolean isMember(final int guild, final long accountId)
    {
        return members.guildOf(accountId) == guilds.id(guild);
    }

    private boolean isLoggedIn(final long accountId)
    {
        return users.byAccount(accountId) != UserDirectory.NONE;
    }

    private int rankOf(final long accountId)
    {
        return members.rank(members.byAccount(accountId));
    }
}
