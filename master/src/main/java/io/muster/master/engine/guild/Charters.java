package io.muster.master.engine.guild;

import io.muster.codecs.BooleanType;
import io.muster.codecs.DefineGuildRankDecoder;
import io.muster.codecs.DescribeGuildDecoder;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.GuildPermission;
import io.muster.codecs.NameGuildDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RenameGuildDecoder;
import io.muster.codecs.guild.GuildPermissions;
import io.muster.master.engine.directory.PlayerName;
import io.muster.master.engine.event.CauseText;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.slab.Slab;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;

/**
 * Founds guilds, changes their names, descriptions and ranks, and removes their records after their end. Each method
 * checks first, and changes nothing unless it returns NONE.
 */
final class Charters
{
    private static final int MEMBER_PERMISSIONS =
        GuildPermissions.bit(GuildPermission.CHAT) | GuildPermissions.bit(GuildPermission.DEPOSIT);
    private static final int OFFICER_PERMISSIONS =
        GuildPermissions.ALL & ~GuildPermissions.bit(GuildPermission.WITHDRAW);
    /** Guilds that a tick erases. Further ones wait for the next tick. */
    private static final int ERASED_MAX = 16;

    private final DirectBuffer leader = new UnsafeBuffer("Leader".getBytes(StandardCharsets.UTF_8));
    private final DirectBuffer officer = new UnsafeBuffer("Officer".getBytes(StandardCharsets.UTF_8));
    private final DirectBuffer member = new UnsafeBuffer("Member".getBytes(StandardCharsets.UTF_8));
    private final UnsafeBuffer text = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer folded = new UnsafeBuffer(0, 0);
    private final GuildDirectory guilds;
    private final Rosters rosters;
    private final GuildEvents events;
    private final LogClock clock;

    Charters(final GuildDirectory guilds, final Rosters rosters, final GuildEvents events, final LogClock clock)
    {
        this.guilds = guilds;
        this.rosters = rosters;
        this.events = events;
        this.clock = clock;
    }

    /** A full table gives up the guild that has ended first, so that guilds which have ended cannot fill the table. */
    RefusalCode found(final long actorId, final NameGuildDecoder request)
    {
        if (!isAdmission(request.admissionRaw()))
        {
            return RefusalCode.FRAME_MALFORMED;
        }
        RefusalCode code = rosters.refusalOfJoin(GuildDirectory.NONE, actorId);
        code = code == RefusalCode.NONE ? refusalOfName(GuildDirectory.NONE, actorId, request) : code;
        if (code != RefusalCode.NONE)
        {
            return code;
        }
        final Slab slab = guilds.table().slab();
        if (slab.isFull())
        {
            final int ended = guilds.firstEnded(Long.MAX_VALUE);
            if (ended == GuildDirectory.NONE || slab.count() > slab.recordsMax())
            {
                return RefusalCode.GUILDS_FULL;
            }
            erase(ended);
        }

        final int guild = guilds.add(clock.timestampMs(), request.admission());
        guilds.setName(guild, request.nameKeyHigh(), request.nameKeyLow(), text, folded);
        guilds.defineRank(guild, 0, GuildPermissions.ALL, leader);
        guilds.defineRank(guild, 1, OFFICER_PERMISSIONS, officer);
        guilds.defineRank(guild, 2, MEMBER_PERMISSIONS, member);
        rosters.join(guild, GuildAction.CREATE, actorId, actorId, text);
        return RefusalCode.NONE;
    }

    RefusalCode rename(final int guild, final long actorId, final NameGuildDecoder request)
    {
        RefusalCode code = rosters.refusalOfLeader(guild, actorId);
        code = code == RefusalCode.NONE ? refusalOfName(guild, actorId, request) : code;
        if (code == RefusalCode.NONE)
        {
            guilds.setName(guild, request.nameKeyHigh(), request.nameKeyLow(), text, folded);
            events.begin(guild, GuildAction.RENAME, actorId, 0);
            events.publish(guild, text);
        }
        return code;
    }

    private RefusalCode refusalOfName(final int guild, final long actorId, final NameGuildDecoder request)
    {
        request.wrapName(text);
        request.wrapFolded(folded);

        return rosters.isMuted(guild, actorId) ?
            RefusalCode.MUTED : refusalOfKey(guild, request.nameKeyHigh(), request.nameKeyLow());
    }

    /** The sending node has applied the rules for names. These checks only protect the table. */
    private RefusalCode refusalOfKey(final int guild, final long keyHigh, final long keyLow)
    {
        final RefusalCode code = PlayerName.refusalOf(text);
        if (code != RefusalCode.NONE)
        {
            return code;
        }
        if (GuildDirectory.sortKeyOf(folded, 0) == 0)
        {
            return RefusalCode.NAME_MALFORMED;
        }
        final int owner = guilds.byNameKey(keyHigh, keyLow);
        return owner == GuildDirectory.NONE || owner == guild ? RefusalCode.NONE : RefusalCode.GUILD_NAME_TAKEN;
    }

    /** Applies the change of an operator. Members get the events that the same changes by a leader would send. */
    RefusalCode overrule(final int guild, final RenameGuildDecoder command)
    {
        command.wrapName(text);
        command.wrapFolded(folded);
        final int owner = guilds.byNameKey(command.nameKeyHigh(), command.nameKeyLow());
        final boolean isHeld = guilds.isHeldName(owner);
        final RefusalCode code = !events.hasRoomForAllTexts() ? RefusalCode.FEED_FULL : text.capacity() == 0 ?
            RefusalCode.NONE : refusalOfKey(isHeld ? owner : guild, command.nameKeyHigh(), command.nameKeyLow());
        if (code == RefusalCode.NONE && text.capacity() > 0)
        {
            if (isHeld)
            {
                erase(owner);
            }
            if (owner != guild && !guilds.table().slab().isFull())
            {
                guilds.holdName(guild, clock.timestampMs(), clock.nowMs() + Rosters.ENDED_KEPT_MS);
            }
            guilds.setName(guild, command.nameKeyHigh(), command.nameKeyLow(), text, folded);
            events.begin(guild, GuildAction.RENAME, Rosters.AUTHORITY, 0);
            events.publish(guild, text);
        }
        if (code == RefusalCode.NONE && command.clearsTextsRaw() == BooleanType.TRUE.value())
        {
            clearTexts(guild);
        }

        return code;
    }

    private void clearTexts(final int guild)
    {
        guilds.describe(guild, guilds.admission(guild), CauseText.NONE);
        events.begin(guild, GuildAction.DESCRIBE, Rosters.AUTHORITY, 0).amount(guilds.admission(guild).value());
        events.publish(guild, CauseText.NONE);

        for (int rank = 0; rank < guilds.rankCount(guild); rank++)
        {
            final int permissions = guilds.permissions(guild, rank);
            final DirectBuffer name = rank == GuildDirectory.LEADER_RANK ? leader :
                GuildPermissions.has(permissions, GuildPermission.KICK) ? officer : member;
            guilds.defineRank(guild, rank, permissions, name);
            events.begin(guild, GuildAction.DEFINE_RANK, Rosters.AUTHORITY, 0)
                .rank((short)rank).permissions(permissions);
            events.publish(guild, name);
        }
    }

    RefusalCode describe(final int guild, final long actorId, final DescribeGuildDecoder request)
    {
        request.wrapDescription(text);
        if (!isAdmission(request.admissionRaw()))
        {
            return RefusalCode.FRAME_MALFORMED;
        }
        if (isMutedText(guild, actorId, guilds.text(guild, GuildDirectory.DESCRIPTION)))
        {
            return RefusalCode.MUTED;
        }

        final RefusalCode code = PlayerName.isText(text) ?
            rosters.refusalOf(guild, actorId, GuildPermission.DESCRIBE) : RefusalCode.GUILD_TEXT_MALFORMED;
        if (code == RefusalCode.NONE)
        {
            guilds.describe(guild, request.admission(), text);
            events.begin(guild, GuildAction.DESCRIBE, actorId, 0).amount(request.admissionRaw());
            events.publish(guild, text);
        }
        return code;
    }

    /** A muted member may keep or clear a text, and so still change the admission and the permissions. */
    private boolean isMutedText(final int guild, final long actorId, final DirectBuffer present)
    {
        return text.capacity() > 0 && text.compareTo(present) != 0 && rosters.isMuted(guild, actorId);
    }

    private static boolean isAdmission(final int value)
    {
        return value <= GuildAdmission.BY_INVITATION.value();
    }

    /** The session nodes give the new permissions to the members of the rank, so no member needs an event. */
    RefusalCode defineRank(final int guild, final long actorId, final DefineGuildRankDecoder request)
    {
        final int rank = request.rank();
        int permissions = 0;
        for (final DefineGuildRankDecoder.PermissionsDecoder group = request.permissions(); group.hasNext();)
        {
            permissions |= 1 << Math.min(group.next().permissionRaw(), Short.SIZE);
        }
        request.wrapName(text);
        final RefusalCode code = refusalOfRank(guild, actorId, rank, permissions);
        if (code == RefusalCode.NONE)
        {
            guilds.defineRank(guild, rank, permissions, text);
            rosters.releaseBlocks(guild);
            events.begin(guild, GuildAction.DEFINE_RANK, actorId, 0)
                .rank((short)rank).permissions(guilds.permissions(guild, rank));
            events.publish(guild, text);
        }
        return code;
    }

    private RefusalCode refusalOfRank(final int guild, final long actorId, final int rank, final int permissions)
    {
        if (permissions > GuildPermissions.ALL)
        {
            return RefusalCode.FRAME_MALFORMED;
        }
        if (text.capacity() == 0 || text.capacity() > GuildDirectory.RANK_NAME_BYTES_MAX || !PlayerName.isText(text))
        {
            return RefusalCode.GUILD_TEXT_MALFORMED;
        }
        if (isMutedText(guild, actorId, rank < guilds.rankCount(guild) ? guilds.rankName(guild, rank) : CauseText.NONE))
        {
            return RefusalCode.MUTED;
        }

        return rank > guilds.rankCount(guild) || rank >= GuildDirectory.RANKS_MAX ?
            RefusalCode.GUILD_RANK_UNKNOWN : rosters.refusalOfLeader(guild, actorId);
    }

    RefusalCode removeRank(final int guild, final long actorId, final int rank, final DirectBuffer reason)
    {
        final RefusalCode code = rosters.refusalOfLeader(guild, actorId);
        if (code != RefusalCode.NONE)
        {
            return code;
        }
        if (rank < GuildDirectory.RANKS_MIN || rank >= guilds.rankCount(guild))
        {
            return RefusalCode.GUILD_RANK_UNKNOWN;
        }
        if (rank < guilds.rankCount(guild) - 1 || rosters.hasMemberOfRank(guild, rank))
        {
            return RefusalCode.GUILD_RANK_IN_USE;
        }
        guilds.removeLowestRank(guild);
        events.begin(guild, GuildAction.REMOVE_RANK, actorId, 0).rank((short)rank);
        events.publish(guild, reason);
        return RefusalCode.NONE;
    }

    /** Frees the names of the guilds that have ended a day ago, and has the store erase these guilds. */
    void eraseEnded()
    {
        for (int erased = 0; erased < ERASED_MAX && events.hasRoom(); erased++)
        {
            final int guild = guilds.firstEnded(clock.nowMs());
            if (guild == GuildDirectory.NONE)
            {
                return;
            }
            erase(guild);
        }
    }

    private void erase(final int guild)
    {
        if (!guilds.isHeldName(guild))
        {
            events.begin(guild, GuildAction.ERASE, Rosters.AUTHORITY, 0);
            events.store(CauseText.NONE);
        }
        guilds.table().remove(guild);
    }
}
