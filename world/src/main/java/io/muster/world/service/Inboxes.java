package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.DueNames;
import io.muster.world.store.ListEntry;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Stores the sends and hooks that an owner receives. They have a collection of their own, which no call reads, so a
 * call costs the same however many of them wait. The search for due work finds an inbox by one document, its alarm.
 */
final class Inboxes
{
    /** The ids of the hooks that an account has once. The first is also the id of that hook's receipt. */
    static final long DELETION_ID = 0;
    static final long CREATION_ID = 1;

    private static final Task ALARM = new Task(Task.Sort.ALARM, 0, 0, 0, 0, "", "", null, null, 0);
    private static final Commit.Reads IS_OPEN = Commit.Reads.of(new Books(List.of()).get(Books.CLOSED));

    /** One commit of an inbox is at the store at a time. More would delay the owner's calls, which queue there. */
    private final OwnerLanes<Task, Boolean> lanes = new OwnerLanes<>(ListEntry.APPENDED_MAX, this::store);
    private final ServiceParts parts;

    Inboxes(final ServiceParts parts)
    {
        this.parts = parts;
    }

    /** Returns the change that has the inbox visited at a time. */
    static Change alarm(final long dueMs)
    {
        return ALARM.put(dueMs, DueNames.ALARM);
    }

    /** Passes a send to its receiver, or back to its sender if the receiver is deleted. */
    CompletableFuture<?> send(final long sender, final Task send)
    {
        return add(Books.ownerOf(send.account()), send.as(Task.Sort.RUN, send.id(), sender))
            .thenCompose((isTaken) -> isTaken ? Futures.DONE : giveBack(sender, send.account(), send));
    }

    /**
     * Keeps a send, a credit or a gift at its sender until an operator decides. It is not applied by itself, since
     * only the studio knows if a record is an item or an attack.
     */
    CompletableFuture<Void> giveBack(final long sender, final long receiver, final Task work)
    {
        // The owner of a purchase has no methods, and a deleted account needs no hook.
        final boolean hasCalls = Owners.isAccount(sender) || Owners.isShared(sender) || sender == Books.CLUSTER;
        return !hasCalls ? Futures.DONE :
            add(sender, work.as(Task.Sort.RETURNED, -work.id(), receiver)).thenApply((ignored) -> null);
    }

    /** Stores a task once, and starts it. The result is false if the owner is deleted, or about to be erased. */
    CompletableFuture<Boolean> add(final long owner, final Task task)
    {
        return lanes.add(owner, task);
    }

    /** Returns the receipt by which an owner takes the task with an id once. */
    static Commit.Receipt receiptOf(final long id)
    {
        return Request.receiptOf(Request.KEYS, id, new byte[0]);
    }

    /** Several tasks also conflict if one is a repeat. Then the first is stored alone. */
    private CompletableFuture<List<Boolean>> store(final long owner, final List<Task> tasks)
    {
        final Commit all = Commit.ofAll(
            tasks.size() == 1 && tasks.getFirst().id() == DELETION_ID ? Commit.Reads.NONE : IS_OPEN, tasks.stream()
            .map((it) -> Commit.of(owner, it.put(StoreLimits.INBOX, parts.nowMs(), it.key()), alarm(0))
            .with(receiptOf(it.id()))).toList());
        return parts.store.commit(all).thenCompose((outcome) ->
        {
            if (outcome.code() == RefusalCode.OWNER_DELETED || outcome.code() == RefusalCode.VERSION_CONFLICT)
            {
                return tasks.size() > 1 ? store(owner, tasks.subList(0, 1)) : Futures.of(List.of(false));
            }
            Futures.require(outcome.code());
            if (outcome.earlier() == null)
            {
                parts.due.visit(owner);
            }
            return Futures.of(Collections.nCopies(tasks.size(), true));
        });
    }
}
