package io.muster.world.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.Keyword;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.codecs.world.Writers;
import io.muster.node.error.ErrorCode;
import io.muster.world.document.DeclaredCollections;
import io.muster.world.guild.GuildCalls;
import io.muster.world.store.Change;
import io.muster.world.store.Document;
import io.muster.world.store.Store;
import io.muster.world.store.Write;
import io.muster.world.store.WriteOutcome;

import java.util.List;
import java.util.Set;

/** The commands with which a moderator removes a document that other players can read. */
public record DocumentPages(Store store, DeclaredCollections collections)
{
    public void addTo(final OperatorPages pages)
    {
        pages.add("/guilds/guild_documents", (arguments) -> new Holdings(store).documents(guildOf(arguments)));
        pages.add("/guilds/guild_remove_document",
            (arguments) -> remove(guildOf(arguments), GuildCalls.COLLECTION, arguments));
        pages.add("/accounts/remove_document",
            (arguments) -> remove(arguments.path("id").asLong(), publicCollectionOf(arguments), arguments));
    }

    private static long guildOf(final JsonNode arguments)
    {
        return Owners.ofGuild(arguments.path("id").asLong());
    }

    /** The other collections have the progress of players, which no moderator has a reason to remove. */
    private long publicCollectionOf(final JsonNode arguments)
    {
        final String name = arguments.path("collection").asText();
        final DeclaredCollections.Declaration declaration =
            Keyword.isKeyword(name) ? collections.get(Keyword.of(name)) : null;
        if (declaration == null || !declaration.isPublic() || Keyword.of(name) == StoreLimits.RATINGS)
        {
            throw ErrorCode.OPTION_INVALID.exception("no game declares a public collection '" + name + "'");
        }
        return Keyword.of(name);
    }

    /** The key of the request is a writer of its own, so a repetition removes no later document of that name. */
    private ObjectNode remove(final long owner, final long collection, final JsonNode arguments)
    {
        final String name = arguments.path("name").asText();
        if (new Holdings(store).read(owner, Set.of(collection)).documents().stream().map(Document::name)
            .noneMatch(name::equals))
        {
            throw ErrorCode.OPTION_INVALID.exception("there is no document '" + name + "'; nothing was changed");
        }
        final WriteOutcome outcome = OperatorPages.await(store.write(
            new Write(owner, Writers.ofOperator(arguments.path("keyHash").asLong()), 1, 0, 0, false,
            List.of(Change.delete(collection, name, StoreLimits.ANY_VERSION)))));
        if (!outcome.isApplied())
        {
            throw OperatorPages.errorOf(outcome.code());
        }
        return JsonNodeFactory.instance.objectNode().put("id", arguments.path("id").asLong()).put("outcome", "removed");
    }
}
