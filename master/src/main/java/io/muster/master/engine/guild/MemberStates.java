package io.muster.master.engine.guild;

import io.muster.codecs.GuildMemberState;
import io.muster.codecs.GuildStatesChangedEncoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GuildMembers;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.friend.Presences;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.settings.ClusterSettings;

/**
 * Announces the states of members to the other members.
 * <p>
 * One command can change the states of very many users, as the loss of a session node does. An event for each user
 * would fill the outboxes of the other nodes. So a change only marks the guild. Each tick compares the members of the
 * marked guilds with their announced states, and sends the differences. A tick has a budget, and the guilds beyond the
 * budget wait in their order. The marks are replicated, so a new leader misses nothing.
 */
final class MemberStates
{
    /** Members that a tick compares, about. */
    private static final int COMPARED_MAX = 20_000;
    /** A tick uses about this part of an outbox. */
    private static final int OUTBOX_PARTS = 32;
    /** The bytes that an outbox takes for an event beside its message. */
    private static final int RECORD_BYTES = 32;
    private static final int MEMBERS_PER_EVENT = 100;

    private final GuildStatesChangedEncoder statesChanged = new GuildStatesChangedEncoder();
    private final int[] changed = new int[MEMBERS_PER_EVENT];
    private final GuildDirectory guilds;
    private final GuildMembers members;
    private final UserDirectory users;
    private final ClusterSettings settings;
    private final Presences presences;
    private final GuildEvents guildEvents;
    private final OutboxWriter outboxes;
    private final LogClock clock;

    MemberStates(
        final GuildDirectory guilds,
        final Directories directories,
        final Presences presences,
        final GuildEvents guildEvents,
        final OutboxWriter outboxes,
        final LogClock clock)
    {
        this.guilds = guilds;
        members = directories.guildMembers();
        users = directories.users();
        settings = directories.settings();
        this.presences = presences;
        this.guildEvents = guildEvents;
        this.outboxes = outboxes;
        this.clock = clock;
    }

    /** Marks the guild of a user whose state changes with this command. */
    void onChange(final int user)
    {
        final long guildId = guilds.isUnused() ? 0 : members.guildOf(users.accountId(user));
        if (guildId != 0)
        {
            guilds.setUnannounced(guilds.byId(guildId), true);
        }
    }

    /** Announces a new member at once, so that no roster shows the member as offline by mistake. */
    void onJoined(final int guild, final int member)
    {
        members.setState(member, stateOf(members.accountId(member)), clock.nowMs());
        changed[0] = member;
        guildEvents.findReceivers(guild);
        send(guild, 1);
    }

    void tick()
    {
        long bytesLeft = settings.inForce().outboxBytesMax() / OUTBOX_PARTS;
        int membersLeft = COMPARED_MAX;
        while (bytesLeft > 0 && membersLeft > 0 && guilds.firstUnannounced() != GuildDirectory.NONE)
        {
            final int guild = guilds.firstUnannounced();
            guilds.setUnannounced(guild, false);
            membersLeft -= members.count(guilds.id(guild));
            bytesLeft -= announce(guild);
        }
    }

    /** @return the bytes that one session node has got at most. */
    private int announce(final int guild)
    {
        guildEvents.findReceivers(guild);
        int bytes = 0;
        int count = 0;
        for (int it = members.first(guilds.id(guild)); it != GuildMembers.NONE; it = members.next(it))
        {
            final GuildMemberState state = stateOf(members.accountId(it));
            if (state != members.state(it))
            {
                members.setState(it, state, clock.nowMs());
                changed[count++] = it;
            }
            if (count == MEMBERS_PER_EVENT)
            {
                bytes += send(guild, count);
                count = 0;
            }
        }
        return count == 0 ? bytes : bytes + send(guild, count);
    }

    private GuildMemberState stateOf(final long accountId)
    {
        final GuildMemberState state = switch (presences.stateOf(accountId))
        {
            case ONLINE -> GuildMemberState.ONLINE;
            case AWAY -> GuildMemberState.AWAY;
            case IN_GAME -> GuildMemberState.IN_GAME;
            default -> GuildMemberState.OFFLINE;
        };
        return state != GuildMemberState.OFFLINE && users.isDetached(users.byAccount(accountId)) ?
            GuildMemberState.DISCONNECTED : state;
    }

    private int send(final int guild, final int count)
    {
        final GuildStatesChangedEncoder.MembersEncoder group = statesChanged
            .wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header()).guildId(guilds.id(guild)).membersCount(count);
        for (int i = 0; i < count; i++)
        {
            group.next().accountId(members.accountId(changed[i])).state(members.state(changed[i]));
        }
        guildEvents.sendToReceivers(statesChanged.limit());
        return RECORD_BYTES + statesChanged.limit();
    }
}
