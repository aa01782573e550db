package io.muster.client.guild;

import io.muster.client.call.PendingCalls;
import io.muster.client.store.ListedDocument;
import io.muster.client.store.StoreCalls;
import io.muster.client.store.StoredDocument;
import io.muster.codecs.BalancesReadDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.DocumentReadDecoder;
import io.muster.codecs.DocumentsListedDecoder;
import io.muster.codecs.FindGuildOffersEncoder;
import io.muster.codecs.FindGuildRosterEncoder;
import io.muster.codecs.FindGuildsEncoder;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildAuditReadDecoder;
import io.muster.codecs.GuildChangedDecoder;
import io.muster.codecs.GuildMemberState;
import io.muster.codecs.GuildOffersFoundDecoder;
import io.muster.codecs.GuildRosterFoundDecoder;
import io.muster.codecs.GuildsFoundDecoder;
import io.muster.codecs.ListGuildDocumentsEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NameStringEncoder;
import io.muster.codecs.ReadGuildAuditEncoder;
import io.muster.codecs.ReadGuildBalancesEncoder;
import io.muster.codecs.ReadGuildDocumentEncoder;
import io.muster.codecs.guild.GuildPermissions;
import io.muster.codecs.world.NameKey;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Sends the queries and calls that read guilds, and decodes their results. */
record GuildReads(PendingCalls calls)
{
    private static final short PAGE_ITEMS = 50;

    CompletableFuture<GuildPage<ListedGuild>> search(final String prefix, final String cursor)
    {
        final byte[] folded = NameKey.fold(prefix).getBytes(StandardCharsets.UTF_8);
        final long afterKey = numberOf(cursor.replaceFirst("-.*", ""));
        final long afterGuildId = numberOf(cursor.replaceFirst(".*-", ""));
        return calls.query(GuildsFoundDecoder.TEMPLATE_ID, (buffer, header) -> new FindGuildsEncoder()
            .wrapAndApplyHeader(buffer, 0, header).afterKey(afterKey).afterGuildId(afterGuildId).guildsMax(PAGE_ITEMS)
            .putPrefix(folded, 0, Math.min(folded.length, NameStringEncoder.lengthMaxValue())).limit())
            .thenApply(GuildReads::guildsOf);
    }

    private static GuildPage<ListedGuild> guildsOf(final DirectBuffer frame)
    {
        final GuildsFoundDecoder page = new GuildsFoundDecoder().wrapAndApplyHeader(frame, 0, header());
        final List<ListedGuild> guilds = new ArrayList<>();
        page.guilds().forEach((it) -> guilds.add(new ListedGuild(
            it.guildId(), it.name(), it.description(), it.admission(), it.leaderId(), it.memberCount(),
            it.createdMs())));
        return new GuildPage<>(guilds, page.afterGuildId() == 0 ? "" : page.afterKey() + "-" + page.afterGuildId());
    }

    /** @param states that replace those of the result. */
    CompletableFuture<GuildRoster> roster(
        final long guildId, final String cursor, final Map<Long, GuildMemberState> states)
    {
        final long afterNumber = numberOf(cursor);
        return calls.query(GuildRosterFoundDecoder.TEMPLATE_ID, (buffer, header) -> new FindGuildRosterEncoder()
            .wrapAndApplyHeader(buffer, 0, header).guildId(guildId).afterNumber(afterNumber).membersMax(PAGE_ITEMS)
            .limit()).thenApply((frame) -> rosterOf(frame, states));
    }

    private static GuildRoster rosterOf(final DirectBuffer frame, final Map<Long, GuildMemberState> states)
    {
        final GuildRosterFoundDecoder page = new GuildRosterFoundDecoder().wrapAndApplyHeader(frame, 0, header());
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
        return calls.query(GuildOffersFoundDecoder.TEMPLATE_ID, (buffer, header) -> new FindGuildOffersEncoder()
            .wrapAndApplyHeader(buffer, 0, header).guildId(guildId).kind(kind).limit()).thenApply(GuildReads::offersOf);
    }

    private static List<GuildOffer> offersOf(final DirectBuffer frame)
    {
        final List<GuildOffer> offers = new ArrayList<>();
        new GuildOffersFoundDecoder().wrapAndApplyHeader(frame, 0, header()).offers()
            .forEach((it) -> offers.add(new GuildOffer(it.guildId(), it.accountId(), it.senderId(), it.expiresMs())));
        return offers;
    }

    CompletableFuture<GuildPage<GuildChange>> audit(final long guildId, final String cursor)
    {
        final long beforeNumber = numberOf(cursor);
        return calls.call(GuildAuditReadDecoder.TEMPLATE_ID, (buffer, header) -> new ReadGuildAuditEncoder()
            .wrapAndApplyHeader(buffer, 0, header).guildId(guildId).beforeNumber(beforeNumber).limit())
            .thenApply(GuildReads::changesOf);
    }

    private static GuildPage<GuildChange> changesOf(final DirectBuffer frame)
    {
        final GuildAuditReadDecoder page = new GuildAuditReadDecoder().wrapAndApplyHeader(frame, 0, header());
        final List<GuildChange> changes = new ArrayList<>();
        final UnsafeBuffer change = new UnsafeBuffer(0, 0);
        for (final GuildAuditReadDecoder.EntriesDecoder entry : page.entries())
        {
            entry.wrapChange(change);
            changes.add(changeOf(new GuildChangedDecoder().wrapAndApplyHeader(change, 0, header()), entry.storedMs()));
        }
        return new GuildPage<>(changes, cursorOf(page.beforeNumber()));
    }

    /** @param storedMs the time of a change that has none. */
    static GuildChange changeOf(final GuildChangedDecoder change, final long storedMs)
    {
        return new GuildChange(change.guildId(), change.revision(), change.timeMs() == 0 ? storedMs : change.timeMs(),
            change.action(), change.actorId(), change.accountId(), change.rank(), change.amount(), change.text());
    }

    CompletableFuture<Map<String, Long>> balances(final long guildId)
    {
        return calls.call(BalancesReadDecoder.TEMPLATE_ID, (buffer, header) -> new ReadGuildBalancesEncoder()
            .wrapAndApplyHeader(buffer, 0, header).guildId(guildId).limit()).thenApply(StoreCalls::balancesOf);
    }

    CompletableFuture<Optional<StoredDocument>> document(final long guildId, final String name)
    {
        return calls.call(DocumentReadDecoder.TEMPLATE_ID, (buffer, header) -> new ReadGuildDocumentEncoder()
            .wrapAndApplyHeader(buffer, 0, header).guildId(guildId).name(StoreCalls.checked(name)).limit())
            .thenApply(GuildReads::documentOf).exceptionally(StoreCalls::emptyIfUnknown);
    }

    private static Optional<StoredDocument> documentOf(final DirectBuffer frame)
    {
        final DocumentReadDecoder reply = new DocumentReadDecoder().wrapAndApplyHeader(frame, 0, header());
        final byte[] contents = new byte[reply.partLength()];
        reply.getPart(contents, 0, contents.length);
        return Optional.of(new StoredDocument(reply.version(), contents));
    }

    CompletableFuture<List<ListedDocument>> documents(final long guildId, final List<ListedDocument> listed)
    {
        final String afterName = listed.isEmpty() ? "" : listed.get(listed.size() - 1).name();
        final PendingCalls.Encoding call = (buffer, header) -> new ListGuildDocumentsEncoder()
            .wrapAndApplyHeader(buffer, 0, header).guildId(guildId).afterName(afterName).limit();
        return calls.call(DocumentsListedDecoder.TEMPLATE_ID, call).thenCompose((frame) ->
        {
            final DocumentsListedDecoder page = new DocumentsListedDecoder().wrapAndApplyHeader(frame, 0, header());
            page.documents().forEach((it) -> listed.add(new ListedDocument(it.name(), it.version(), it.totalBytes())));
            return page.hasMore() == BooleanType.TRUE ?
                documents(guildId, listed) : CompletableFuture.completedFuture(listed);
        });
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

    private static MessageHeaderDecoder header()
    {
        return new MessageHeaderDecoder();
    }
}
