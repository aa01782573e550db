package io.muster.world.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.GuildAction;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.RefusalSentences;
import io.muster.codecs.world.Owners;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.world.guild.GuildOperations;
import io.muster.world.link.ReadRefusal;
import io.muster.world.profile.Profile;
import io.muster.world.profile.Profiles;
import io.muster.world.store.Store;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The commands that find, show and change guilds. */
public record GuildPages(GuildOperations guilds, Store store, Profiles profiles)
{
    public void addTo(final OperatorPages pages)
    {
        pages.add("/guilds/guilds", this::search);
        pages.add("/guilds/guild", this::show);
        pages.add("/guilds/guild_audit",
            (arguments) -> resultOf(guilds.audit(idOf(arguments), arguments.path("after").asLong(Long.MAX_VALUE))));
        pages.add("/guilds/guild_rename", (arguments) -> changed(arguments,
            guilds.rename(idOf(arguments), arguments.path("name").asText(), false), "renamed"));
        pages.add("/guilds/guild_clear",
            (arguments) -> changed(arguments, guilds.rename(idOf(arguments), null, true), "texts cleared"));
        pages.add("/guilds/disband", (arguments) -> overrule(arguments, GuildAction.DISBAND, "disbanded"));
        pages.add("/guilds/expel", (arguments) -> overrule(arguments, GuildAction.KICK, "expelled"));
        pages.add("/guilds/appoint", (arguments) -> overrule(arguments, GuildAction.PASS_LEAD, "appointed"));
    }

    private ObjectNode search(final JsonNode arguments)
    {
        final String cursor = arguments.path("cursor").asText("0-0");
        if (!cursor.matches("[0-9]{1,18}-[0-9]{1,18}"))
        {
            throw ErrorCode.OPTION_INVALID.exception("the cursor is not the value next of a page");
        }
        return resultOf(guilds.search(arguments.path("name").asText(),
            Long.parseLong(cursor.split("-")[0]), Long.parseLong(cursor.split("-")[1])));
    }

    /** A guild can be examined while the databases are away. */
    private ObjectNode show(final JsonNode arguments)
    {
        final ObjectNode guild = resultOf(guilds.describe(idOf(arguments)));
        try
        {
            guild.set("balances", new Holdings(store).summary(Owners.ofGuild(idOf(arguments))).path("balances"));
            final Map<Long, Profile> names = OperatorPages.await(profiles.byIds(
                guild.path("members").valueStream().map((it) -> it.path("accountId").asLong()).toList()));
            guild.path("members").forEach((it) -> Optional.ofNullable(names.get(it.path("accountId").asLong()))
                .ifPresent((profile) -> ((ObjectNode)it).put("name", profile.name())));
            return guild;
        }
        catch (final CodedException ex)
        {
            return guild.put("storeProblem", OperatorPages.sentenceOf(ex));
        }
    }

    private ObjectNode overrule(final JsonNode arguments, final GuildAction action, final String outcome)
    {
        final long accountId = arguments.path("accountId").asLong();

        return changed(arguments, guilds.overrule(idOf(arguments), action, accountId),
            accountId == 0 ? outcome : outcome + " account " + accountId);
    }

    private static ObjectNode changed(
        final JsonNode arguments, final CompletableFuture<RefusalCode> change, final String outcome)
    {
        final RefusalCode code = OperatorPages.await(change);
        if (code != RefusalCode.NONE)
        {
            throw errorOf(code);
        }
        return JsonNodeFactory.instance.objectNode().put("id", idOf(arguments)).put("outcome", outcome);
    }

    private static ObjectNode resultOf(final CompletableFuture<ObjectNode> read)
    {
        final RefusalCode code = OperatorPages.await(read.handle(
            (result, error) -> error == null ? RefusalCode.NONE : ReadRefusal.codeOf(error, RefusalCode.STORE_AWAY)));
        if (code != RefusalCode.NONE)
        {
            throw errorOf(code);
        }
        return read.join();
    }

    private static CodedException errorOf(final RefusalCode code)
    {
        final ErrorCode error = switch (code)
        {
            case GUILD_UNKNOWN, GUILD_MEMBER_UNKNOWN -> ErrorCode.GUILD_NOT_FOUND;
            case GUILD_RANK_TOO_LOW, GUILD_MEMBER_BANNED, GUILD_NAME_TAKEN, FEED_FULL ->
                ErrorCode.GUILD_CHANGE_REFUSED;
            case NAME_MALFORMED, NAME_EMPTY, NAME_SYMBOL, NAME_MARKS, NAME_SCRIPTS, NAME_TOO_LONG, NAME_TOO_SHORT ->
                ErrorCode.OPTION_INVALID;
            default -> ErrorCode.WORLD_DATABASE_AWAY;
        };
        return error.exception(switch (code)
        {
            case GUILD_RANK_TOO_LOW -> "the account leads the guild already";
            default -> RefusalSentences.of(code) + " (" + code + ")";
        });
    }

    private static long idOf(final JsonNode arguments)
    {
        return arguments.path("id").asLong();
    }
}
