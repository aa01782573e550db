package io.muster.world.service;

import io.muster.codecs.Capability;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.game.limit.CallRules;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.CommitOutcome;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Moves documents between owners. A document waits in the inbox of its receiver until the receiver can take it. */
record Gifts(ServiceParts parts)
{
    /** Returns the task that sends a document, which its commit must delete. */
    Task taskOf(final long callId, final long receiver, final Goods.Paper paper)
    {
        return new Task(Task.Sort.GIFT, parts.environment.nextId(), callId, parts.nowMs(), receiver,
            paper.collection() + " " + paper.name(), paper.text(), null, null, 0);
    }

    /** The gift to a deleted account returns. */
    CompletableFuture<?> send(final long sender, final Task gift)
    {
        return parts.inboxes.add(gift.account(), gift.as(Task.Sort.ARRIVED, gift.id(), sender))
            .thenCompose((isTaken) -> isTaken ? Futures.DONE : giveBack(sender, gift.account(), gift));
    }

    CompletableFuture<Void> giveBack(final long sender, final long receiver, final Task gift)
    {
        return isUnwatched(sender) && canSetAside() ? parts.inboxes.giveBack(sender, receiver, gift) :
            parts.inboxes.add(sender, gift.as(Task.Sort.ARRIVED, -gift.id(), 0)).thenApply((ignored) -> null);
    }

    /** True for an owner such as a closed lot, where nobody would see goods that return. A guild has its members. */
    static boolean isUnwatched(final long owner)
    {
        return Owners.isShared(owner) && Owners.guildIdOf(owner) == 0;
    }

    /** A node below level 8 would take a returned document for a send. */
    boolean canSetAside()
    {
        return parts.outbox.rules().has(Capability.RETURNED_DOCUMENTS);
    }

    /** Moves a document from the inbox into its collection. @return NONE if the task is over. */
    CompletableFuture<Reply> unpack(final long owner, final StoredTask arrived)
    {
        return unpack(owner, arrived, false).thenCompose((code) -> code != RefusalCode.DOCUMENT_IN_PLAY ?
            Futures.of(code) : parts.people.isSeated(owner)
            .thenCompose((isSeated) -> isSeated ? Futures.of(code) : unpack(owner, arrived, true)))
            .thenApply(Reply::of);
    }

    private CompletableFuture<RefusalCode> unpack(final long owner, final StoredTask arrived, final boolean isUnseated)
    {
        final String[] place = arrived.task().name().split(" ", 2);
        return putsOf(owner, List.of(new Goods.Paper(place[0], place[1], arrived.task().text()))).thenCompose((puts) ->
            parts.store.commit(new Commit(owner, 0, Commit.Reads.NONE,
            List.of(Books.delete(arrived.document()), puts.get(0)), null, isUnseated, false)))
            .thenApply(CommitOutcome::code);
    }

    /** Returns a mutable list of changes that store documents under free names, or conflict. */
    CompletableFuture<List<Change>> putsOf(final long owner, final List<Goods.Paper> papers)
    {
        final Set<Long> collections =
            papers.stream().map((it) -> Keyword.of(it.collection())).collect(Collectors.toSet());
        return papers.isEmpty() ? Futures.of(new ArrayList<>()) :
            parts.store.read(owner, 0, collections, Set.of()).thenApply((state) ->
            {
                Futures.requireUnlessDeleted(state.code());
                final Set<String> taken = new HashSet<>();
                state.documents().forEach((it) -> taken.add(Keyword.text(it.collection()) + " " + it.name()));
                final List<Change> puts = new ArrayList<>();
                papers.forEach((it) -> puts.add(Change.put(Keyword.of(it.collection()),
                    CallRules.freeNameOf(it.name(), (name) -> !taken.add(it.collection() + " " + name)),
                    StoreLimits.ABSENT, it.text().getBytes(UTF_8))));
                return puts;
            });
    }
}
