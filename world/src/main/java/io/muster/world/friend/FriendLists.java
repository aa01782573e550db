package io.muster.world.friend;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.muster.codecs.FriendRelation;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.profile.Profiles;
import io.muster.world.store.Store;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Reads the friends and blocks of accounts. Any thread may call the methods, and none blocks. A future fails with a
 * {@link FriendRefusal}: STORE_AWAY or OWNER_DELETED.
 */
public final class FriendLists
{
    private final Store store;

    public FriendLists(final Store store)
    {
        this.store = store;
    }

    /** Returns the ids of the friends of an account, in ascending order. */
    public CompletableFuture<List<Long>> friendsOf(final long accountId)
    {
        return relationsOf(accountId).thenApply((relations) ->
            relations.keySet().stream().filter((id) -> relations.get(id) == FriendRelation.FRIEND).toList());
    }

    /** Returns the accounts that an account has blocked. */
    public CompletableFuture<Set<Long>> blockedBy(final long accountId)
    {
        return readLiving(accountId).thenApply((document) -> document.blocked);
    }

    /** Returns the friends, requests and blocks of an account, in the order of the other accounts' ids. */
    public CompletableFuture<Map<Long, FriendRelation>> relationsOf(final long accountId)
    {
        return resolve(accountId).thenApply(FriendDocument::listed);
    }

    /** True if an account has blocked another. A deleted account has no blocks. */
    public CompletableFuture<Boolean> hasBlocked(final long accountId, final long otherId)
    {
        return read(accountId).thenApply((document) -> document.blocked.contains(otherId));
    }

    /** Returns the relations with existing accounts, for operators: objects with {@code id} and {@code relation}. */
    public CompletableFuture<ArrayNode> toJson(final long accountId, final Profiles profiles)
    {
        return relationsOf(accountId).thenCompose((relations) ->
            profiles.missingAmong(relations.keySet()).thenApply((missing) ->
            {
                missing.forEach(relations::remove);
                final ArrayNode rows = JsonNodeFactory.instance.arrayNode();
                relations.forEach((id, relation) ->
                    rows.addObject().put("id", id).put("relation", relation.name().toLowerCase(Locale.ROOT)));
                return rows;
            }));
    }

    /** Reads a document, and takes each relation that is in doubt from the other account's document. */
    CompletableFuture<FriendDocument> resolve(final long accountId)
    {
        return readLiving(accountId).thenCompose((document) ->
        {
            final List<CompletableFuture<FriendDocument>> reads =
                document.doubts.keySet().stream().map(this::read).toList();
            return CompletableFuture.allOf(reads.toArray(CompletableFuture<?>[]::new)).thenApply((ignored) ->
            {
                reads.stream().map(CompletableFuture::join).forEach((other) ->
                    document.relate(other.owner, FriendDocument.opposite(other.relationTo(accountId))));
                return document;
            });
        });
    }

    private CompletableFuture<FriendDocument> readLiving(final long accountId)
    {
        return read(accountId).thenApply((document) ->
        {
            FriendRefusal.require(!document.isErased, RefusalCode.OWNER_DELETED);
            return document;
        });
    }

    /** Reads a document as it is stored, also that of a deleted account. */
    CompletableFuture<FriendDocument> read(final long accountId)
    {
        return store.read(accountId, 0, Set.of(StoreLimits.FRIENDS), Set.of())
            .thenApply((state) -> new FriendDocument(accountId, state));
    }
}
