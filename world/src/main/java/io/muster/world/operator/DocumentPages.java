package io.muster.world.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.codecs.world.Writers;
import io.muster.node.error.ErrorCode;
import io.muster.world.document.DeclaredCollections;
import io.muster.world.guild.GuildCalls;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.Document;
import io.muster.world.store.Store;
import io.muster.world.store.Write;
import io.muster.world.store.WriteOutcome;

import java.util.List;
import java.util.Set;

/** The commands with which an operator removes a document. */
public record DocumentPages(Store store, DeclaredCollections collections)
{
    public void addTo(final OperatorPages pages)
    {
        pages.add("/guilds/guild_documents", (arguments) -> new Holdings(store).documents(guildOf(arguments)));
        pages.add("/guilds/guild_remove_document",
            (arguments) -> remove(guildOf(arguments), GuildCalls.COLLECTION, arguments));
        pages.add("/accounts/remove_document", (arguments) -> arguments.has("version") ? removeVersion(arguments) :
            remove(arguments.path("id").asLong(), publicCollectionOf(arguments), arguments));
    }

    private ObjectNode removeVersion(final JsonNode arguments)
    {
        final long version = arguments.path("version").asLong();
        if (version < 1)
        {
            throw ErrorCode.OPTION_INVALID.exception("the version of a document is at least 1");
        }
        commit(store, arguments.path("id").asLong(),
            Change.delete(gameCollectionOf(arguments), arguments.path("name").asText(), version));
        return removed(arguments);
    }

    /** Returns the collection of a request, which must be one that games and services can write. */
    static long gameCollectionOf(final JsonNode request)
    {
        final String collection = request.path("collection").asText();
        if (!Keyword.isKeyword(collection) || StoreLimits.isInternal(Keyword.of(collection)) ||
            Keyword.of(collection) == StoreLimits.RATINGS)
        {
            throw ErrorCode.OPTION_INVALID.exception("'" + collection + "' is no collection of games and services");
        }
        return Keyword.of(collection);
    }

    /** The version makes a repeat harmless, and keeps an operator from replacing a save that is newer than its copy. */
    static void commit(final Store store, final long accountId, final Change change)
    {
        final RefusalCode code = OperatorPages.await(store.commit(Commit.of(accountId, change))).code();
        if (code != RefusalCode.NONE)
        {
            throw code == RefusalCode.VERSION_CONFLICT || code == RefusalCode.DOCUMENT_IN_PLAY ?
                ErrorCode.DOCUMENT_CHANGED.exception(code == RefusalCode.VERSION_CONFLICT ?
                "the document does not have the version " + change.expectedVersion() :
                    "a game has loaded the collection") :
                OperatorPages.errorOf(code);
        }
    }

    private static long guildOf(final JsonNode arguments)
    {
        return Owners.ofGuild(arguments.path("id").asLong());
    }

    /** The other collections have the progress of players, so their removal needs the version. */
    private long publicCollectionOf(final JsonNode arguments)
    {
        final String name = arguments.path("collection").asText();
        final DeclaredCollections.Declaration declaration =
            Keyword.isKeyword(name) ? collections.get(Keyword.of(name)) : null;
        if (declaration == null || !declaration.isPublic() || Keyword.of(name) == StoreLimits.RATINGS)
        {
            throw ErrorCode.OPTION_INVALID.exception("no game declares a public collection '" + name +
                "'; to remove a document of another collection, give its version with --if-version");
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
        return removed(arguments);
    }

    private static ObjectNode removed(final JsonNode arguments)
    {
        return JsonNodeFactory.instance.objectNode().put("id", arguments.path("id").asLong()).put("outcome", "removed");
    }
}
