package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.world.store.Commit;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Passes a record to all accounts, a batch at a time. The task keeps its place, and an inbox takes the task's id once,
 * so any node may repeat a batch.
 */
record Visits(ServiceParts parts)
{
    private static final int BATCH_ACCOUNTS = 256;
    /** Accounts whose methods run at the same time. */
    private static final int GROUP_ACCOUNTS = 8;

    /** The text of the task. @param after the last account that was visited. */
    record Reach(long visited, long after, String value)
    {
        Reach behind(final List<Long> ids)
        {
            return new Reach(visited + ids.size(), ids.get(ids.size() - 1), value);
        }
    }

    /** Visits one batch. The next batch follows after a pause of the same length, which belongs to the players. */
    CompletableFuture<Reply> step(final long owner, final StoredTask work)
    {
        final Task task = work.task();
        final Reach progress = Task.read(task.text(), Reach.class);
        final Task send = new Task(Task.Sort.RUN, task.id(), task.callId(), task.timeMs(), 0, task.name(),
            progress.value, null, null, 0);
        final long beganMs = parts.nowMs();
        return Futures.orAway(parts.people.profiles().idsAfter(progress.after, BATCH_ACCOUNTS)).thenCompose((ids) ->
            ids.isEmpty() ? parts.deliveries.commit(Commit.of(owner, Books.delete(work.document())))
            .thenApply((ignored) -> Reply.OVER) : visit(ids, 0, send).thenCompose((reply) ->
            reply.code() != RefusalCode.NONE ? Futures.of(reply) :
            proceed(owner, work, progress.behind(ids), Math.max(0, parts.nowMs() - beganMs))));
    }

    private CompletableFuture<Reply> proceed(
        final long owner, final StoredTask work, final Reach next, final long pauseMs)
    {
        return parts.deliveries.commit(Commit.of(owner, Books.delete(work.document()),
            work.put(work.task().renewed(Task.textOf(next)), parts.nowMs() + pauseMs))).thenApply((ignored) ->
            {
                parts.pauses.of(pauseMs + 1).thenRun(() -> parts.due.visit(owner));
                return Reply.OVER;
            });
    }

    /** A method that fails for a whole group stops the visit, or each account would become failed work. */
    private CompletableFuture<Reply> visit(final List<Long> ids, final int from, final Task send)
    {
        final List<Long> group = ids.subList(Math.min(from, ids.size()), Math.min(from + GROUP_ACCOUNTS, ids.size()));
        return group.isEmpty() ? Futures.of(Reply.OVER) : Futures.map(group, (id) -> visit(id, send))
            .thenCompose((replies) -> group.size() == GROUP_ACCOUNTS &&
            replies.stream().allMatch((it) -> it.isFault() || it.isAway()) ?
            Futures.of(replies.get(0)) : visit(ids, from + GROUP_ACCOUNTS, send));
    }

    /** Returns the cause for which the record waits at an account, or NONE. */
    private CompletableFuture<Reply> visit(final long accountId, final Task send)
    {
        return parts.inboxes.add(accountId, send).thenCompose((ignored) -> parts.due.visit(accountId))
            .thenCompose((ignored) -> Books.readWithInbox(parts.store, accountId))
            .thenApply((books) -> books.work().stream().map(StoredTask::task)
            .filter((it) -> it.id() == send.id() && it.failure() != null).map(Task::failure).findFirst()
            .map((it) -> new Reply(it.code(), it.detail(), it.callId(), false, false)).orElse(Reply.OVER));
    }
}
