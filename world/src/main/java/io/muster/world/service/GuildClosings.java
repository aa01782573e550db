package io.muster.world.service;

import io.muster.codecs.Keyword;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.store.Change;
import io.muster.world.store.Document;
import io.muster.world.store.OwnerState;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Ends the services of a guild, before its balances are paid out. Later questions are refunded by {@link Asks}. A
 * document that a question has brought returns to the account that has asked. The last leader gets the
 * other documents of such a collection, since a method may have renamed a deposit.
 */
record GuildClosings(ServiceParts parts, Closings closings)
{
    /** Returns the name of the document in the books that has the giver of a document. */
    static String giverOf(final long collection, final String name)
    {
        return "from " + UUID.nameUUIDFromBytes((collection + " " + name).getBytes(UTF_8));
    }

    /** Returns the name of the document in the books that marks a collection into which questions bring documents. */
    static String depositsIn(final long collection)
    {
        return "deposits " + collection;
    }

    /** The future fails if this must be repeated. */
    CompletableFuture<Void> settle(final long guildId, final long leaderId)
    {
        final long guild = Owners.ofGuild(guildId);
        return parts.commit(guild, Books.touch(Books.CLOSED), Books.touch(Books.FENCE))
            .thenCompose((ignored) -> parts.store.read(guild, 0, null, Set.of()))
            .thenCompose((state) -> returnDocuments(guild, state, leaderId))
            .thenCompose((ignored) -> Books.readWithInbox(parts.store, guild))
            .thenCompose((books) -> closings.finish(guild, books.work()))
            .thenCompose((ignored) -> Books.readWithInbox(parts.store, guild))
            .thenCompose((books) -> parts.commit(guild, books.work().stream()
            .filter((it) -> it.trigger() != null).map((it) -> Books.delete(it.document())).toArray(Change[]::new)));
    }

    private CompletableFuture<Void> returnDocuments(final long guild, final OwnerState state, final long leaderId)
    {
        Futures.requireUnlessDeleted(state.code());
        final Books books = Books.of(state);
        return Futures.each(state.documents().stream().filter((it) -> books.has(depositsIn(it.collection()))).toList(),
            (it) -> heirOf(books.get(giverOf(it.collection(), it.name())), leaderId).thenCompose((heir) ->
            {
                final Goods.Paper paper =
                    new Goods.Paper(Keyword.text(it.collection()), it.name(), new String(it.contents(), UTF_8));
                return parts.commit(guild, Books.delete(it),
                    parts.gifts.taskOf(0, Books.ownerOf(heir), paper).put(parts.nowMs() + Plan.GRACE_MS));
            }));
    }

    private CompletableFuture<Long> heirOf(final Document giver, final long leaderId)
    {
        final long giverId = giver.version() == StoreLimits.ABSENT ? 0 : Task.read(giver.contents(), Long.class);
        return parts.people.names(List.of(giverId)).thenApply((found) -> found.isEmpty() ? leaderId : giverId);
    }
}
