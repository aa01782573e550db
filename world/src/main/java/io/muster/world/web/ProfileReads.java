package io.muster.world.web;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.node.error.ErrorCode;
import io.muster.world.document.DeclaredCollections;
import io.muster.world.link.ReadRefusal;
import io.muster.world.profile.Profile;
import io.muster.world.profile.Profiles;
import io.muster.world.store.Document;
import io.muster.world.store.Store;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads public profiles, and the documents of accounts in public collections. */
record ProfileReads(Profiles profiles, Store store, DeclaredCollections collections)
{
    private static final Pattern CONTROL_CHARACTER = Pattern.compile("[\\p{Cntrl}&&[^\t\r\n]]");

    Map<String, ReadHandler> operations()
    {
        return Map.of(
            "findProfiles", this::find,
            "readProfile", (call) -> profile(call).thenApply(ProfileReads::jsonOf),
            "listDocuments", this::listDocuments,
            "readDocument", this::readDocument);
    }

    private CompletableFuture<ObjectNode> find(final ReadCall call)
    {
        if (call.text("name").isEmpty() == call.text("ids").isEmpty())
        {
            throw ErrorCode.READ_INVALID.exception("give either the parameter name or the parameter ids");
        }
        final CompletableFuture<Stream<Profile>> found = call.text("ids").isEmpty() ?
            profiles.byName(call.text("name")).thenApply(Optional::stream) :
            profiles.byIds(Stream.of(call.text("ids").split(",")).map(Long::valueOf).toList())
            .thenApply((byId) -> byId.values().stream());
        return found.thenApply((all) -> ReadCall.list(all.map(ProfileReads::jsonOf)));
    }

    private CompletableFuture<Profile> profile(final ReadCall call)
    {
        final long id = call.number("id");
        return profiles.byIds(List.of(id)).thenApply((found) -> Optional.ofNullable(found.get(id))
            .orElseThrow(() -> ErrorCode.READ_NOT_FOUND.exception("there is no account " + id)));
    }

    private static ObjectNode jsonOf(final Profile profile)
    {
        return JsonNodeFactory.instance.objectNode().put("id", Long.toString(profile.accountId()))
            .put("name", profile.name()).put("createdMs", profile.createdMs());
    }

    /** A cursor is the last name of the previous page, in hexadecimal digits. */
    private CompletableFuture<ObjectNode> listDocuments(final ReadCall call)
    {
        final String after =
            new String(HexFormat.of().parseHex(call.cursor("([0-9a-f]{2})+")), StandardCharsets.UTF_8);
        return documents(call).thenApply((all) ->
        {
            final List<Document> left = all.stream().filter((it) -> it.name().compareTo(after) > 0).toList();
            return ReadCall.page(left.stream().limit(call.limit()).map(ProfileReads::entryOf).toList(),
                left.size() <= call.limit() ? null :
                HexFormat.of().formatHex(left.get(call.limit() - 1).name().getBytes(StandardCharsets.UTF_8)));
        });
    }

    private CompletableFuture<ObjectNode> readDocument(final ReadCall call)
    {
        return documents(call).thenApply((all) -> all.stream().filter((it) -> it.name().equals(call.text("name")))
            .findFirst().map(ProfileReads::withContents)
            .orElseThrow(() -> ErrorCode.READ_NOT_FOUND.exception("there is no such document")));
    }

    /**
     * A private collection gets the reply of an unknown one. The store has owners that are no accounts, so the profile
     * must confirm the id first.
     */
    private CompletableFuture<List<Document>> documents(final ReadCall call)
    {
        final long collection = Keyword.of(call.text("collection"));
        final DeclaredCollections.Declaration declaration = collections.get(collection);
        if (declaration == null || !declaration.isPublic())
        {
            throw ErrorCode.READ_NOT_FOUND.exception("there is no such public collection");
        }
        return profile(call).thenCompose((profile) ->
            store.read(profile.accountId(), 0, Set.of(collection), Set.of()).thenApply((state) ->
            {
                if (state.code() != RefusalCode.NONE)
                {
                    throw new ReadRefusal(state.code());
                }

                return profile.isBanned() ? List.of() : state.documents();
            }));
    }

    private static ObjectNode entryOf(final Document document)
    {
        return JsonNodeFactory.instance.objectNode().put("name", document.name()).put("version", document.version())
            .put("bytes", document.contents().length);
    }

    private static ObjectNode withContents(final Document document)
    {
        final String text = new String(document.contents(), StandardCharsets.UTF_8);
        final boolean isText = Arrays.equals(text.getBytes(StandardCharsets.UTF_8), document.contents()) &&
            !CONTROL_CHARACTER.matcher(text).find();
        return isText ? entryOf(document).put("text", text) :
            entryOf(document).put("base64", Base64.getEncoder().encodeToString(document.contents()));
    }
}
