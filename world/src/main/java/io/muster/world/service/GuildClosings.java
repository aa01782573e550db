package io.muster.world.service;

import io.muster.codecs.Capability;
import io.muster.codecs.Keyword;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.Document;
import io.muster.world.store.OwnerState;

import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Ends the services of a guild, before its balances are paid out. Later questions are refunded by {@link Asks}. A
 * document that a question has brought returns to the account that has asked.
 */
record GuildClosings(ServiceParts parts, Closings closings)
{
    /** Returns the name of the document in the books that has the giver of a document. */
    static String giverOf(final long collection, final String name)
    {
        return "from " + UUID.nameUUIDFromBytes((collection + " " + name).getBytes(UTF_8));
    }

    /** The future fails if this must be repeated. */
    CompletableFuture<Void> settle(final long guildId)
    {
        final long guild = Owners.ofGuild(guildId);
        return !parts.outbox.rules().has(Capability.SHARED_OWNERS) ? Futures.DONE :
            parts.deliveries.commit(Commit.of(guild, Books.touch(Books.CLOSED), Books.touch(Books.FENCE)))
            .thenCompose((ignored) -> parts.store.read(guild, 0, null, Set.of()))
            .thenCompose((state) -> returnDocuments(guild, state))
            .thenCompose((ignored) -> Books.readWithInbox(parts.store, guild))
            .thenCompose((books) -> closings.finish(guild, books.work()))
            .thenCompose((ignored) -> Books.readWithInbox(parts.store, guild))
            .thenCompose((books) -> parts.deliveries.commit(Commit.of(guild, books.work().stream()
            .filter((it) -> it.trigger() != null).map((it) -> Books.delete(it.document())).toArray(Change[]::new))));
    }

    private CompletableFuture<Void> returnDocuments(final long guild, final OwnerState state)
    {
        Futures.requireUnlessDeleted(state.code());
        final Books books = Books.of(state);
        return Futures.each(state.documents(), (it) ->
        {
            final Document giver = books.get(giverOf(it.collection(), it.name()));
            if (giver.version() == StoreLimits.ABSENT)
            {
                return Futures.DONE;
            }
            final Goods.Paper paper =
                new Goods.Paper(Keyword.text(it.collection()), it.name(), new String(it.contents(), UTF_8));
            return parts.deliveries.commit(Commit.of(guild, Books.delete(it), Books.delete(giver),
                parts.gifts.taskOf(0, Books.ownerOf(Task.read(giver.contents(), Long.class)), paper)
                .put(parts.nowMs() + Plan.GRACE_MS)));
        });
    }
}
