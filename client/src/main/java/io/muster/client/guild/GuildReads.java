package io.muster.client.guild;

import io.muster.client.call.PendingCalls;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildChangedDecoder;
import io.muster.codecs.GuildMemberState;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NameStringEncoder;
import io.muster.codecs.guild.GuildPermissions;
import io.muster.codecs.player.Messages.FindGuildOffers;
import io.muster.codecs.player.Messages.FindGuildRoster;
import io.muster.codecs.player.Messages.FindGuilds;
import io.muster.codecs.player.Messages.GuildAuditRead;
import io.muster.codecs.player.Messages.GuildRosterFound;
import io.muster.codecs.player.Messages.GuildsFound;
import io.muster.codecs.player.Messages.ReadGuildAudit;
import io.muster.codecs.world.NameKey;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Sends the queries and calls that read guilds, and converts their results. */
record GuildReads(PendingCalls calls)
{
    private static final short PAGE_ITEMS = 50;

    CompletableFuture<GuildPage<ListedGuild>> search(final String prefix, final String cursor)
    {
        // The encoder takes as many whole characters as fit into a name.
        final CharBuffer folded = CharBuffer.wrap(NameKey.fold(prefix));
        StandardCharsets.UTF_8.newEncoder().onMalformedInput(CodingErrorAction.REPLACE)
            .encode(folded, ByteBuffer.allocate(NameStringEncoder.lengthMaxValue()), true);
        final long afterKey = numberOf(cursor.replaceFirst("-.*", ""));
        final long afterGuildId = numberOf(cursor.replaceFirst(".*-", ""));
        return calls.start(new FindGuilds().afterKey(afterKey).afterGuildId(afterGuildId).guildsMax(PAGE_ITEMS)
            .prefix(folded.flip().toString())).thenApply(GuildReads::guildsOf);
    }

    private static GuildPage<ListedGuild> guildsOf(final GuildsFound page)
    {
        final List<ListedGuild> guilds = new ArrayList<>();
        page.guilds().forEach((it) -> guilds.add(new ListedGuild(it.guildId(), it.name(), it.description(),
            it.admission(), it.leaderId(), it.memberCount(), it.createdMs())));
        return new GuildPage<>(guilds, page.afterGuildId() == 0 ? "" : page.afterKey() + "-" + page.afterGuildId());
    }

    /** @param states that replace those of the result. */
    CompletableFuture<GuildRoster> roster(
        final long guildId, final String cursor, final Map<Long, GuildMemberState> states)
    {
        return calls.start(new FindGuildRoster().guildId(guildId).afterNumber(numberOf(cursor)).membersMax(PAGE_ITEMS))
            .thenApply((page) -> rosterOf(page, states));
    }

    private static GuildRoster rosterOf(final GuildRosterFound page, final Map<Long, GuildMemberState> states)
    {
        final List<GuildRank> ranks = new ArrayList<>();
        page.ranks().forEach((it) -> ranks.add(new GuildRank(it.name(), GuildPermissions.setOf(it.permissions()))));
        final List<GuildMember> members = new ArrayList<>();
        page.members().forEach((it) -> members.add(new GuildMember(
            it.accountId(), it.rank(), states.getOrDefault(it.accountId(), it.state()), it.joinedMs(), it.seenMs())));
        final ListedGuild guild = new ListedGuild(page.guildId(), page.name(), page.description(), page.admission(),
            page.leaderId(), page.memberCount(), page.createdMs());
        return new GuildRoster(guild, page.revision(), ranks, new GuildPage<>(members, cursorOf(page.afterNumber())));
    }

    CompletableFuture<List<GuildOffer>> offers(final long guildId, final GuildAction kind)
    {
        return calls.start(new FindGuildOffers().guildId(guildId).kind(kind)).thenApply((found) -> found.offers()
            .stream().map((it) -> new GuildOffer(it.guildId(), it.accountId(), it.senderId(), it.expiresMs()))
            .collect(Collectors.toList()));
    }

    CompletableFuture<GuildPage<GuildChange>> audit(final long guildId, final String cursor)
    {
        return calls.start(new ReadGuildAudit().guildId(guildId).beforeNumber(numberOf(cursor)))
            .thenApply(GuildReads::changesOf);
    }

    private static GuildPage<GuildChange> changesOf(final GuildAuditRead page)
    {
        final List<GuildChange> changes = new ArrayList<>();
        page.entries().forEach((it) -> changes.add(changeOf(new GuildChangedDecoder()
            .wrapAndApplyHeader(new UnsafeBuffer(it.change()), 0, new MessageHeaderDecoder()), it.storedMs())));
        return new GuildPage<>(changes, cursorOf(page.beforeNumber()));
    }

    /** @param storedMs the time of a change that has none. */
    static GuildChange changeOf(final GuildChangedDecoder change, final long storedMs)
    {
        return new GuildChange(change.guildId(), change.revision(), change.timeMs() == 0 ? storedMs : change.timeMs(),
            change.action(), change.actorId(), change.accountId(), change.rank(), change.amount(), change.text());
    }

    private static long numberOf(final String cursor)
    {
        if (!cursor.matches("[0-9]{0,18}"))
        {
            throw new IllegalArgumentException("a cursor is empty, or is the value next of a page");
        }
        return cursor.isEmpty() ? 0 : Long.parseLong(cursor);
    }

    private static String cursorOf(final long number)
    {
        return number == 0 ? "" : Long.toString(number);
    }
}
