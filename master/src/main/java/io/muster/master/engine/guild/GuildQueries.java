package io.muster.master.engine.guild;

import io.muster.codecs.FindGuildOffersDecoder;
import io.muster.codecs.FindGuildRosterDecoder;
import io.muster.codecs.FindGuildsDecoder;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildMemberState;
import io.muster.codecs.GuildOffersFoundEncoder;
import io.muster.codecs.GuildRosterFoundEncoder;
import io.muster.codecs.GuildsFoundEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GuildMembers;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.tree.SortedCursor;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.slab.Slab;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Runs the queries about guilds, and changes nothing. Only members see the states of members and the offers of their
 * guild. Each method writes its result from index 0 and returns NONE, or returns the reason for a refusal.
 */
public final class GuildQueries
{
    /** Guilds or members of a page. */
    private static final int PAGE_MAX = 50;
    /** Guilds that one search compares. Then the page ends, and the next page continues. */
    private static final int COMPARED_MAX = 2_000;
    /** The part of a result that the guilds of a page may take. */
    private static final int GUILDS_BYTES_MAX = 1_900;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final GuildsFoundEncoder guildsFound = new GuildsFoundEncoder();
    private final GuildRosterFoundEncoder rosterFound = new GuildRosterFoundEncoder();
    private final GuildOffersFoundEncoder offersFound = new GuildOffersFoundEncoder();
    private final UnsafeBuffer prefix = new UnsafeBuffer(0, 0);
    private final SortedCursor cursor = new SortedCursor();
    private final int[] page = new int[PAGE_MAX];
    private final GuildDirectory guilds;
    private final GuildOffers offers;
    private final GuildMembers members;
    private final UserDirectory users;
    private final LogClock clock;
    private int length;
    private long recordsRead;

    GuildQueries(
        final GuildDirectory guilds, final GuildOffers offers, final Directories directories, final LogClock clock)
    {
        this.guilds = guilds;
        this.offers = offers;
        members = directories.guildMembers();
        users = directories.users();
        this.clock = clock;
    }

    /** Returns the length of the last result. */
    public int length()
    {
        return length;
    }

    /** Returns the number of records that all queries have read. */
    public long recordsRead()
    {
        return recordsRead;
    }

    public RefusalCode run(final FindGuildsDecoder query, final long position, final MutableDirectBuffer result)
    {
        if (!guilds.table().isInLevel())
        {
            return RefusalCode.TEMPLATE_UNKNOWN;
        }
        if (query.guildsMax() < 1 || query.guildsMax() > PAGE_MAX || query.afterGuildId() == Long.MAX_VALUE)
        {
            return RefusalCode.QUERY_MALFORMED;
        }
        guildsFound.wrapAndApplyHeader(result, 0, header).queryId(query.queryId()).position(position);
        final int count = selectGuilds(query);
        final GuildsFoundEncoder.GuildsEncoder group = guildsFound.guildsCount(count);
        for (int i = 0; i < count; i++)
        {
            final int guild = page[i];
            group.next().guildId(guilds.id(guild)).leaderId(guilds.leaderId(guild)).createdMs(guilds.createdMs(guild))
                .memberCount(members.count(guilds.id(guild))).admission(guilds.admission(guild));
            final DirectBuffer name = guilds.text(guild, GuildDirectory.NAME);
            group.putName(name, 0, name.capacity());
            final DirectBuffer description = guilds.text(guild, GuildDirectory.DESCRIPTION);
            group.putDescription(description, 0, description.capacity());
        }
        length = guildsFound.limit();
        return RefusalCode.NONE;
    }

    /** Fills the page, and writes the cursor of the next page into the result. @return the number of guilds. */
    private int selectGuilds(final FindGuildsDecoder query)
    {
        query.wrapPrefix(prefix);
        final long lowest = GuildDirectory.sortKeyOf(prefix, 0);
        final long highest = GuildDirectory.sortKeyOf(prefix, 0xFF);
        final boolean isFirstPage = query.afterKey() < lowest;
        guilds.seek(cursor, isFirstPage ? lowest : query.afterKey(), isFirstPage ? 0 : query.afterGuildId() + 1);
        int count = 0;
        int bytes = 0;
        for (int compared = 0; cursor.slot() != Slab.NONE && cursor.value() <= highest; cursor.advance())
        {
            final boolean isMatch = guilds.hasPrefix(cursor.slot(), prefix);
            bytes += isMatch ? bytesOf(cursor.slot()) : 0;
            if (compared++ == COMPARED_MAX || isMatch && (count == query.guildsMax() || bytes > GUILDS_BYTES_MAX))
            {
                return count;
            }
            if (isMatch)
            {
                page[count++] = cursor.slot();
            }
            guildsFound.afterKey(cursor.value()).afterGuildId(cursor.id());
            recordsRead++;
        }
        guildsFound.afterKey(0).afterGuildId(0);
        return count;
    }

    private int bytesOf(final int guild)
    {
        return GuildsFoundEncoder.GuildsEncoder.sbeBlockLength() +
            GuildsFoundEncoder.GuildsEncoder.nameHeaderLength() + guilds.text(guild, GuildDirectory.NAME).capacity() +
            GuildsFoundEncoder.GuildsEncoder.descriptionHeaderLength() +
            guilds.text(guild, GuildDirectory.DESCRIPTION).capacity();
    }

    public RefusalCode run(final FindGuildRosterDecoder query, final long position, final MutableDirectBuffer result)
    {
        final long guildId = query.guildId() != 0 ? query.guildId() : members.guildOf(query.accountId());
        final int guild = guilds.byId(guildId);
        if (guild == GuildDirectory.NONE)
        {
            return guilds.table().isInLevel() ? RefusalCode.GUILD_UNKNOWN : RefusalCode.TEMPLATE_UNKNOWN;
        }
        if (query.membersMax() > PAGE_MAX)
        {
            return RefusalCode.QUERY_MALFORMED;
        }
        rosterFound.wrapAndApplyHeader(result, 0, header).queryId(query.queryId()).position(position)
            .guildId(guildId).leaderId(guilds.leaderId(guild)).createdMs(guilds.createdMs(guild))
            .revision(guilds.revision(guild)).memberCount(members.count(guildId)).admission(guilds.admission(guild));
        final GuildRosterFoundEncoder.RanksEncoder ranks = rosterFound.ranksCount(guilds.rankCount(guild));
        for (int rank = 0; rank < guilds.rankCount(guild); rank++)
        {
            final DirectBuffer name = guilds.rankName(guild, rank);
            ranks.next().permissions(guilds.permissions(guild, rank)).putName(name, 0, name.capacity());
        }
        writeMembers(selectMembers(guildId, query), members.guildOf(accountOf(query.userId())) == guildId);
        final DirectBuffer name = guilds.text(guild, GuildDirectory.NAME);
        rosterFound.putName(name, 0, name.capacity());
        final DirectBuffer description = guilds.text(guild, GuildDirectory.DESCRIPTION);
        length = rosterFound.putDescription(description, 0, description.capacity()).limit();
        return RefusalCode.NONE;
    }

    /** Fills the page, and writes the cursor of the next page into the result. @return the number of members. */
    private int selectMembers(final long guildId, final FindGuildRosterDecoder query)
    {
        int count = 0;
        int member = members.first(guildId);
        for (; member != GuildMembers.NONE && count < query.membersMax(); member = members.next(member))
        {
            if (members.number(member) > query.afterNumber())
            {
                page[count++] = member;
            }
            recordsRead++;
        }
        rosterFound.afterNumber(member == GuildMembers.NONE || count == 0 ? 0 : members.number(page[count - 1]));
        return count;
    }

    private void writeMembers(final int count, final boolean isForMember)
    {
        final GuildRosterFoundEncoder.MembersEncoder group = rosterFound.membersCount(count);
        for (int i = 0; i < count; i++)
        {
            final int member = page[i];
            group.next().accountId(members.accountId(member)).joinedMs(members.joinedMs(member))
                .seenMs(isForMember ? epochMsOf(members.seenMs(member)) : 0).rank((short)members.rank(member))
                .state(isForMember ? members.state(member) : GuildMemberState.OFFLINE);
        }
    }

    public RefusalCode run(final FindGuildOffersDecoder query, final long position, final MutableDirectBuffer result)
    {
        final long accountId = accountOf(query.userId());
        final GuildAction kind = query.kind();
        if (kind != GuildAction.INVITE && kind != GuildAction.APPLY)
        {
            return RefusalCode.QUERY_MALFORMED;
        }
        if (accountId == 0 || query.guildId() != 0 && query.guildId() != members.guildOf(accountId))
        {
            return accountId == 0 ? RefusalCode.ACCOUNT_REQUIRED : RefusalCode.GUILD_REQUIRED;
        }
        final GroupIndex index = query.guildId() == 0 ? offers.byAccount : offers.byGuild;
        final long id = query.guildId() == 0 ? accountId : query.guildId();
        final GuildOffersFoundEncoder.OffersEncoder group = offersFound.wrapAndApplyHeader(result, 0, header)
            .queryId(query.queryId()).position(position).offersCount(offers.count(index, id, kind));
        for (int offer = index.first(id); offer != GuildOffers.NONE; offer = index.next(offer))
        {
            if (offers.kind(offer) == kind)
            {
                group.next().guildId(offers.guildId(offer)).accountId(offers.accountId(offer))
                    .senderId(offers.senderId(offer)).expiresMs(epochMsOf(offers.expiresMs(offer)));
            }
            recordsRead++;
        }
        length = offersFound.limit();
        return RefusalCode.NONE;
    }

    private long accountOf(final long userId)
    {
        final int user = users.byId(userId);
        return user == UserDirectory.NONE ? 0 : users.accountId(user);
    }

    private long epochMsOf(final long logMs)
    {
        return clock.timestampMs() + logMs - clock.nowMs();
    }
}
