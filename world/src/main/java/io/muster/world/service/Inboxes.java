package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.DueNames;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Stores the sends and hooks that an owner receives. They have a collection of their own, which no call reads, so a
 * call costs the same however many of them wait. The search for due work finds an inbox by one document, its alarm.
 */
final class Inboxes
{
    /** The ids of the hooks that an account has once. The first is also the id of that hook's receipt. */
    static final long DELETION_ID = 0;
    static final long CREATION_ID = 1;

    /** Additions to one inbox that are at the store at once. More would delay the owner's calls, which queue there. */
    private static final int ADDITIONS_MAX = 8;
    private static final Task ALARM = new Task(Task.Sort.ALARM, 0, 0, 0, 0, "", "", null, null, 0);
    private static final Commit.Reads IS_OPEN =
        new Commit.Reads(List.of(new Books(List.of()).get(Books.CLOSED)), Set.of(), Map.of(), false);

    private final Map<List<Long>, CompletableFuture<Boolean>> lastTurns = new ConcurrentHashMap<>();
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
     * Keeps a send or a credit at its sender until an operator decides. It is not applied by itself, since only the
     * studio knows if a record is an item or an attack.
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
        final List<Long> line = List.of(owner, (long)Math.floorMod(task.id(), ADDITIONS_MAX));
        final CompletableFuture<Boolean> turn = new CompletableFuture<>();
        // The result is chained to the earlier one directly, so that a long line which fails needs no deep stack.
        final CompletableFuture<Boolean> result = lastTurns.compute(line, (same, last) ->
            (last == null ? turn : turn.thenCompose((ignored) -> last)).thenCompose((ignored) -> store(owner, task)));
        turn.complete(true);
        return result.whenComplete((ignored, error) -> lastTurns.remove(line, result));
    }

    private CompletableFuture<Boolean> store(final long owner, final Task task)
    {
        final List<Change> changes = List.of(task.put(StoreLimits.INBOX, parts.nowMs(), task.key()), alarm(0));
        return parts.store.commit(new Commit(owner, 0, task.id() == DELETION_ID ? Commit.Reads.NONE : IS_OPEN, changes,
            Request.receiptOf(Request.KEYS, task.id(), new byte[0]), false, false)).thenApply((outcome) ->
            {
                if (outcome.code() == RefusalCode.OWNER_DELETED || outcome.code() == RefusalCode.VERSION_CONFLICT)
                {
                    return false;
                }
                Futures.require(outcome.code());
                if (outcome.earlier() == null)
                {
                    parts.due.visit(owner);
                }
                return true;
            });
    }
}
