package io.muster.world.service;

import io.muster.codecs.Keyword;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.game.Saved;
import io.muster.game.service.Call;
import io.muster.world.guild.GuildCalls;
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
 * other documents of the services, since any of them may be an item, and what waits in the guild's inbox.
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
            .thenCompose((books) -> Futures.each(books.work(), (it) -> takeReturned(guild, it, leaderId)))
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
        return Futures.each(state.documents().stream().filter(GuildClosings::mayBeItem).toList(),
            (it) -> heirOf(books.get(giverOf(it.collection(), it.name())), leaderId).thenCompose((heir) ->
            {
                // The state of the guild, such as its level, must not become that of the leader.
                final boolean isState = it.name().equals(Saved.MAIN) && !books.has(depositsIn(it.collection()));
                final Goods.Paper paper = new Goods.Paper(Keyword.text(it.collection()),
                    isState ? "guild-" + Owners.guildIdOf(guild) : it.name(), new String(it.contents(), UTF_8));
                return replace(guild, it, parts.gifts.taskOf(0, Books.ownerOf(heir), paper));
            }));
    }

    /** True for a document that a method could have given away. */
    private static boolean mayBeItem(final Document document)
    {
        return !StoreLimits.isInternal(document.collection()) && document.collection() != GuildCalls.COLLECTION &&
            document.contents().length <= Call.VALUE_BYTES_MAX;
    }

    /** Assets that have come back join the balances, and a document goes to the leader. */
    private CompletableFuture<Void> takeReturned(final long guild, final StoredTask work, final long leaderId)
    {
        final Task task = work.task();
        if (task.kind() == Task.Sort.ARRIVED)
        {
            return replace(
                guild, work.document(), task.as(Task.Sort.GIFT, parts.environment.nextId(), Books.ownerOf(leaderId)));
        }
        return work.isInInbox() && task.terms() != null ?
            replace(guild, work.document(), task.credit(guild, task.terms().given())) : Futures.DONE;
    }

    private CompletableFuture<Void> replace(final long guild, final Document document, final Task delivery)
    {
        return parts.commit(guild, Books.delete(document), delivery.put(parts.nowMs() + Plan.GRACE_MS));
    }

    private CompletableFuture<Long> heirOf(final Document giver, final long leaderId)
    {
        final long giverId = giver.version() == StoreLimits.ABSENT ? 0 : Task.read(giver.contents(), Long.class);
        return parts.people.names(List.of(giverId)).thenApply((found) -> found.isEmpty() ? leaderId : giverId);
    }
}
