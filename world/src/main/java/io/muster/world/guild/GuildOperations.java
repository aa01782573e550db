package io.muster.world.guild;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.BooleanType;
import io.muster.codecs.FindGuildRosterEncoder;
import io.muster.codecs.FindGuildsEncoder;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildChangedDecoder;
import io.muster.codecs.GuildOverruledDecoder;
import io.muster.codecs.GuildRosterFoundDecoder;
import io.muster.codecs.GuildsFoundDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NameStringEncoder;
import io.muster.codecs.OverruleGuildEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RenameGuildEncoder;
import io.muster.codecs.guild.GuildPermissions;
import io.muster.codecs.world.NameKey;
import io.muster.node.playername.CheckedName;
import io.muster.node.playername.NameRules;
import io.muster.node.time.RunTimeout;
import io.muster.world.link.Outbox;
import io.muster.world.link.ReadRefusal;
import io.muster.world.store.ListEntry;
import io.muster.world.store.ListRange;
import io.muster.world.store.Store;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;

/**
 * Reads and changes guilds for operators. Any thread may call the methods, and none blocks. The results are JSON as
 * the admin API describes it. A future fails with a {@link ReadRefusal}.
 */
public final class GuildOperations
{
    /** The longest page of a replica. */
    private static final short PAGE_MAX = 50;

    /** A command without a reply is forgotten after this time, since it may be lost with the link. */
    private static final int REPLY_WAIT_S = 10;

    private final Map<Long, CompletableFuture<RefusalCode>> commands = new ConcurrentHashMap<>();
    private final AtomicLong lastCommandId = new AtomicLong();
    private final Store store;
    private final Outbox outbox;

    public GuildOperations(final Store store, final Outbox outbox)
    {
        this.store = store;
        this.outbox = outbox;
    }

    /** Reads a page of the guilds whose names begin with a text, after the two numbers of {@code next}. */
    public CompletableFuture<ObjectNode> search(final String prefix, final long afterKey, final long afterGuildId)
    {
        final byte[] folded = NameKey.fold(prefix).getBytes(StandardCharsets.UTF_8);
        return outbox.queries().send((buffer, header, head) -> new FindGuildsEncoder()
            .wrapAndApplyHeader(buffer, 0, header).queryId(head.queryId()).position(head.position()).userId(0)
            .nodeId(head.nodeId()).afterKey(afterKey).afterGuildId(afterGuildId).guildsMax(PAGE_MAX)
            .putPrefix(folded, 0, Math.min(folded.length, NameStringEncoder.lengthMaxValue())).limit())
            .thenApply(GuildOperations::guildsOf);
    }

    private static ObjectNode guildsOf(final DirectBuffer frame)
    {
        final GuildsFoundDecoder found = new GuildsFoundDecoder().wrapAndApplyHeader(frame, 0, header());
        final ObjectNode page = JsonNodeFactory.instance.objectNode();
        final ArrayNode items = page.putArray("items");
        found.guilds().forEach((it) -> items.addObject().put("id", it.guildId()).put("name", it.name())
            .put("description", it.description()).put("admission", wordOf(it.admission()))
            .put("leaderId", it.leaderId()).put("memberCount", it.memberCount()).put("createdMs", it.createdMs()));
        return found.afterGuildId() == 0 ? page : page.put("next", found.afterKey() + "-" + found.afterGuildId());
    }

    /** Reads a guild with its ranks and all its members. */
    public CompletableFuture<ObjectNode> describe(final long guildId)
    {
        return describe(guildId, 0, JsonNodeFactory.instance.objectNode());
    }

    private CompletableFuture<ObjectNode> describe(final long guildId, final long afterNumber, final ObjectNode guild)
    {
        return outbox.queries().send((buffer, header, head) -> new FindGuildRosterEncoder()
            .wrapAndApplyHeader(buffer, 0, header).queryId(head.queryId()).position(head.position()).userId(0)
            .nodeId(head.nodeId()).guildId(guildId).accountId(0).afterNumber(afterNumber).membersMax(PAGE_MAX).limit())
            .thenApply((frame) -> addPage(frame, guild))
            .thenCompose((next) ->
                next == 0 ? CompletableFuture.completedFuture(guild) : describe(guildId, next, guild));
    }

    /** @return the cursor of the next page, or 0. */
    private static long addPage(final DirectBuffer frame, final ObjectNode guild)
    {
        final GuildRosterFoundDecoder page = new GuildRosterFoundDecoder().wrapAndApplyHeader(frame, 0, header());
        guild.put("id", page.guildId()).put("admission", wordOf(page.admission())).put("leaderId", page.leaderId())
            .put("memberCount", page.memberCount()).put("createdMs", page.createdMs());
        final ArrayNode ranks = guild.putArray("ranks");
        for (final GuildRosterFoundDecoder.RanksDecoder rank : page.ranks())
        {
            final int number = ranks.size();
            final ArrayNode rights = ranks.addObject().put("rank", number).put("name", rank.name())
                .putArray("permissions");
            GuildPermissions.setOf(rank.permissions()).forEach((it) -> rights.add(wordOf(it)));
        }
        page.members().forEach((it) -> guild.withArray("members").addObject()
            .put("accountId", it.accountId()).put("rank", it.rank()).put("joinedMs", it.joinedMs()));
        guild.put("name", page.name()).put("description", page.description());
        return page.afterNumber();
    }

    /** Reads a page of the audit trail, the newest entry first. The trail outlasts its guild by a day. */
    public CompletableFuture<ObjectNode> audit(final long guildId, final long beforeNumber)
    {
        return store.page(GuildFeed.auditOf(guildId), ListRange.before(beforeNumber, PAGE_MAX)).thenApply((page) ->
        {
            if (page.code() != RefusalCode.NONE || page.last() == 0)
            {
                throw new ReadRefusal(page.code() == RefusalCode.STORE_AWAY ? page.code() : RefusalCode.GUILD_UNKNOWN);
            }
            final ObjectNode result = JsonNodeFactory.instance.objectNode();
            result.putArray("items").addAll(page.entries().stream().map(GuildOperations::jsonOf).toList());
            return page.entries().size() < PAGE_MAX ? result :
                result.put("next", Long.toString(page.entries().get(PAGE_MAX - 1).number()));
        });
    }

    private static ObjectNode jsonOf(final ListEntry entry)
    {
        final GuildChangedDecoder change =
            new GuildChangedDecoder().wrapAndApplyHeader(new UnsafeBuffer(entry.contents()), 0, header());
        return JsonNodeFactory.instance.objectNode().put("entry", entry.number())
            .put("timeMs", change.timeMs() == 0 ? entry.timeMs() : change.timeMs()).put("position", change.position())
            .put("action", wordOf(change.action())).put("actorId", change.actorId())
            .put("accountId", change.accountId()).put("rank", change.rank()).put("amount", change.amount())
            .put("text", change.text());
    }

    /** Has the master apply KICK, PASS_LEAD or DISBAND. @return NONE or the refusal; MASTER_UNAVAILABLE if unknown. */
    public CompletableFuture<RefusalCode> overrule(final long guildId, final GuildAction action, final long accountId)
    {
        return send((commandId) -> (buffer, header) -> new OverruleGuildEncoder().wrapAndApplyHeader(buffer, 0, header)
            .commandId(commandId).guildId(guildId).accountId(accountId).action(action).limit());
    }

    /**
     * Has the master replace the name of a guild, its other texts, or both. An operator may give a reserved name.
     *
     * @param given null to keep the name.
     * @return as {@link #overrule} does.
     */
    public CompletableFuture<RefusalCode> rename(final long guildId, final String given, final boolean clearsTexts)
    {
        final Optional<CheckedName> name = Optional.ofNullable(given).map(new NameRules(List.of())::check);
        final RefusalCode code = name.map(CheckedName::refusal).orElse(RefusalCode.NONE);
        if (code != RefusalCode.NONE)
        {
            return CompletableFuture.completedFuture(code);
        }

        final byte[] folded = name.map(CheckedName::folded).orElse("").getBytes(StandardCharsets.UTF_8);

        return send((commandId) -> (buffer, header) -> new RenameGuildEncoder().wrapAndApplyHeader(buffer, 0, header)
            .commandId(commandId).guildId(guildId).clearsTexts(clearsTexts ? BooleanType.TRUE : BooleanType.FALSE)
            .nameKeyHigh(name.map(CheckedName::keyHigh).orElse(0L)).nameKeyLow(name.map(CheckedName::keyLow).orElse(0L))
            .name(name.map(CheckedName::text).orElse(""))
            .putFolded(folded, 0, Math.min(folded.length, NameRules.NAME_BYTES_MAX)).limit());
    }

    private CompletableFuture<RefusalCode> send(final LongFunction<Outbox.Encoding> commandOf)
    {
        final long commandId = lastCommandId.incrementAndGet();
        final CompletableFuture<RefusalCode> reply = new CompletableFuture<>();
        commands.put(commandId, reply);
        outbox.command(commandOf.apply(commandId));
        return RunTimeout.completeAfter(reply, RefusalCode.MASTER_UNAVAILABLE, REPLY_WAIT_S, TimeUnit.SECONDS)
            .whenComplete((code, error) -> commands.remove(commandId));
    }

    public void on(final GuildOverruledDecoder event)
    {
        final CompletableFuture<RefusalCode> reply = commands.get(event.commandId());
        if (reply != null)
        {
            reply.complete(event.code());
        }
    }

    private static String wordOf(final Enum<?> value)
    {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static MessageHeaderDecoder header()
    {
        return new MessageHeaderDecoder();
    }
}
