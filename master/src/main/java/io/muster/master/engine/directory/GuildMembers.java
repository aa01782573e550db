package io.muster.master.engine.directory;

import io.muster.codecs.ClusterSetting;
import io.muster.codecs.GuildMemberRecordDecoder;
import io.muster.codecs.GuildMemberState;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;

import java.util.List;

/** The members of all guilds, by account and by guild. A member is identified by its slot while it exists. */
public final class GuildMembers
{
    /** The result if there is no member. */
    public static final int NONE = Slab.NONE;

    private static final TableDefinition MEMBERS =
        new TableDefinition("members", GuildMemberRecordDecoder.TEMPLATE_ID, GuildMemberRecordDecoder.BLOCK_LENGTH)
        .limit(ClusterSetting.GUILD_MEMBERS_MAX)
        .recordBytes(96)
        .firstLevel(FeatureLevel.WORLD);
    private static final Field ACCOUNT =
        MEMBERS.id("id", GuildMemberRecordDecoder.accountIdEncodingOffset(), Long.BYTES);
    private static final Field GUILD = MEMBERS.number(
        "guild", GuildMemberRecordDecoder.guildIdEncodingOffset(), Long.BYTES, IndexDefinition.Kind.GROUP);
    private static final Field RANK = MEMBERS.number("rank", GuildMemberRecordDecoder.rankEncodingOffset(), Byte.BYTES);
    private static final Field STATE = MEMBERS.words("state", GuildMemberRecordDecoder.stateEncodingOffset(),
        List.of("offline", "online", "away", "in-game", "disconnected"));
    private static final Field JOINED_MS =
        MEMBERS.number("joined-ms", GuildMemberRecordDecoder.joinedMsEncodingOffset(), Long.BYTES);
    private static final Field SEEN_MS =
        MEMBERS.internal("seen-ms", GuildMemberRecordDecoder.seenMsEncodingOffset(), Long.BYTES);
    private static final Field NUMBER =
        MEMBERS.internal("number", GuildMemberRecordDecoder.numberEncodingOffset(), Integer.BYTES);

    private final Table table;
    private final Slab slab;
    private final GroupIndex byGuild;

    GuildMembers(final Tables tables)
    {
        table = tables.add(MEMBERS);
        slab = table.slab();
        byGuild = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, GUILD);
    }

    /** Returns the member with an account, or {@link #NONE}, as for the account 0 of a visitor. */
    public int byAccount(final long accountId)
    {
        return slab.count() == 0 ? NONE : table.find(accountId);
    }

    /** Returns the id of the guild of an account, or 0. */
    public long guildOf(final long accountId)
    {
        final int member = byAccount(accountId);
        return member == NONE ? 0 : guildId(member);
    }

    /** Returns the oldest member of a guild, or {@link #NONE}. */
    public int first(final long guildId)
    {
        return byGuild.first(guildId);
    }

    /** Returns the member that has joined the same guild next, or {@link #NONE}. */
    public int next(final int member)
    {
        return byGuild.next(member);
    }

    public int count(final long guildId)
    {
        return byGuild.count(guildId);
    }

    public boolean isFull()
    {
        return slab.isFull();
    }

    /**
     * Adds a member that is offline.
     *
     * @param number   higher than that of each earlier member of the guild.
     * @param joinedMs epoch time.
     */
    public int add(final long accountId, final long guildId, final int number, final long joinedMs)
    {
        final int member = table.allocate();
        slab.put(member, ACCOUNT, accountId);
        slab.put(member, GUILD, guildId);
        slab.put(member, NUMBER, number);
        slab.put(member, JOINED_MS, joinedMs);
        table.link(member);
        return member;
    }

    public void remove(final int member)
    {
        table.remove(member);
    }

    public void setRank(final int member, final int rank)
    {
        slab.put(member, RANK, rank);
    }

    /** Sets the state that the other members see, and its time by the log's clock. */
    public void setState(final int member, final GuildMemberState state, final long nowMs)
    {
        slab.put(member, STATE, state.value());
        slab.put(member, SEEN_MS, nowMs);
    }

    public long accountId(final int member)
    {
        return slab.get(member, ACCOUNT);
    }

    public long guildId(final int member)
    {
        return slab.get(member, GUILD);
    }

    /** Returns 0 for the leader, and higher numbers for lower ranks. */
    public int rank(final int member)
    {
        return (int)slab.get(member, RANK);
    }

    public GuildMemberState state(final int member)
    {
        return GuildMemberState.get((short)slab.get(member, STATE));
    }

    public long seenMs(final int member)
    {
        return slab.get(member, SEEN_MS);
    }

    public long joinedMs(final int member)
    {
        return slab.get(member, JOINED_MS);
    }

    public int number(final int member)
    {
        return (int)slab.get(member, NUMBER);
    }

    public Table table()
    {
        return table;
    }
}
