package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.Trigger;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Passes a record to all accounts, a batch at a time. The task keeps its place, and an account takes the task's id
 * once, so any node may repeat a batch. A record that cannot be applied now waits in the inbox of its account.
 */
record Visits(ServiceParts parts)
{
    private static final int BATCH_ACCOUNTS = 256;
    /** Accounts whose methods run at the same time. */
    private static final int GROUP_ACCOUNTS = 32;
    /** A method that fails for so many accounts in a row stops the visit, or each account would become failed work. */
    private static final int FAILURES_MAX = 8;

    /** Players count as present for so long after their last call or write. */
    private static final long PLAYED_MS = 60_000;

    /** The text of the task. @param after the last account that was visited. */
    record Reach(long visited, long after, String value)
    {
        Reach behind(final List<Long> ids)
        {
            return new Reach(visited + ids.size(), ids.get(ids.size() - 1), value);
        }
    }

    /** Visits one batch. While anybody plays, a pause of the same length follows, which belongs to the players. */
    CompletableFuture<Reply> step(final long owner, final StoredTask work)
    {
        final Task task = work.task();
        final Reach progress = Task.read(task.text(), Reach.class);
        final Task send = new Task(Task.Sort.RUN, task.id(), task.callId(), task.timeMs(), 0, task.name(),
            progress.value, null, null, 0);
        final long beganMs = parts.nowMs();
        return Futures.orAway(parts.agent.adopt(parts.others.profiles().idsAfter(progress.after, BATCH_ACCOUNTS)))
            .thenCompose((ids) -> ids.isEmpty() ? parts.commit(owner, Books.delete(work.document()))
            .thenApply((ignored) -> Reply.OVER) : untilRefused(ids, GROUP_ACCOUNTS, (it) -> visit(it, send))
            .thenCompose((reply) ->
            reply.code() != RefusalCode.NONE ? Futures.of(reply) :
            proceed(owner, work, progress.behind(ids),
            parts.nowMs() - parts.playedMs < PLAYED_MS ? Math.max(0, parts.nowMs() - beganMs) : 0)));
    }

    private CompletableFuture<Reply> proceed(
        final long owner, final StoredTask work, final Reach next, final long pauseMs)
    {
        return parts.commit(owner, Books.delete(work.document()),
            work.put(work.task().renewed(Task.textOf(next)), parts.nowMs() + pauseMs)).thenApply((ignored) ->
            {
                parts.agent.pause(pauseMs + 1).thenRun(() -> parts.due.visit(owner));
                return Reply.OVER;
            });
    }

    /** Takes a step for each group of some items, until one has a refusal. */
    private static <T> CompletableFuture<Reply> untilRefused(
        final List<T> items, final int size, final Function<List<T>, CompletableFuture<Reply>> step)
    {
        return step.apply(items.subList(0, Math.min(size, items.size()))).thenCompose((reply) ->
            reply.code() != RefusalCode.NONE || items.size() <= size ? Futures.of(reply) :
            untilRefused(items.subList(size, items.size()), size, step));
    }

    private CompletableFuture<Reply> visit(final List<Long> ids, final Task send)
    {
        final List<Request> requests = ids.stream().map((id) -> new Request(id, Trigger.TIMER, send.called(),
            send.text(), Request.KEYS, send.id(), null, parts.keys.of(id, send.id()), false, null)).toList();
        return Futures.map(requests, (it) -> parts.calls.submit(it).thenApply((reply) -> Map.entry(it, reply)))
            .thenCompose((calls) -> untilRefused(calls, FAILURES_MAX, (some) -> Futures.map(some, (it) ->
            it.getValue().mayPass() ? leave(it.getKey(), send) : Futures.of(Reply.OVER)).thenApply((replies) ->
            replies.stream().filter((it) -> it.isFault() || it.isAway()).count() == FAILURES_MAX ?
            replies.getFirst() : Reply.OVER)));
    }

    /** Leaves the record in an inbox, with the key of its call. @return the cause for which it waits, or NONE. */
    private CompletableFuture<Reply> leave(final Request call, final Task send)
    {
        final long accountId = call.owner();
        return parts.inboxes.add(accountId, send.keyed(call.key()))
            .thenCompose((ignored) -> parts.due.visit(accountId))
            .thenCompose((ignored) -> Books.readWithInbox(parts.store, accountId))
            .thenApply((books) -> books.work().stream().map(StoredTask::task)
            .filter((it) -> it.id() == send.id() && it.failure() != null).map(Task::failure).findFirst()
            .map((it) -> new Reply(it.code(), it.detail(), it.callId())).orElse(Reply.OVER));
    }
}
