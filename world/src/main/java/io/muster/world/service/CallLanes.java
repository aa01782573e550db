package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.Owners;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Runs the calls of one owner in their order, and those of different owners side by side. Thread-safe. */
final class CallLanes
{
    /** Calls of all owners, of an account and of a shared owner. A further call gets RATE_LIMITED, and is repeated. */
    private static final int CALLS_MAX = 4_096;
    private static final int LANE_CALLS_MAX = 16;
    private static final int SHARED_LANE_CALLS_MAX = 1_024;

    private final Map<Long, Deque<Waiting>> lanes = new HashMap<>();
    private final ServiceParts parts;

    private int calls;

    private record Waiting(Request request, CompletableFuture<Reply> reply)
    {
    }

    CallLanes(final ServiceParts parts)
    {
        this.parts = parts;
    }

    /** The future never fails. A repeat of a call that still waits shares its reply. */
    CompletableFuture<Reply> submit(final Request request)
    {
        final Waiting added = new Waiting(request, new CompletableFuture<>());
        final boolean isFirst;
        synchronized (this)
        {
            final Deque<Waiting> lane = request.isCheck() ? new ArrayDeque<>() :
                lanes.getOrDefault(request.owner(), new ArrayDeque<>(2));
            final Waiting same = lane.stream().filter((it) -> it.request.equals(request)).findFirst().orElse(null);
            if (same != null || calls == CALLS_MAX ||
                lane.size() == (Owners.isShared(request.owner()) ? SHARED_LANE_CALLS_MAX : LANE_CALLS_MAX))
            {
                return same != null ? same.reply : Futures.of(Reply.of(RefusalCode.RATE_LIMITED));
            }
            calls++;
            lane.add(added);
            isFirst = lane.size() == 1;
            if (!request.isCheck())
            {
                lanes.put(request.owner(), lane);
            }
        }
        if (isFirst)
        {
            start(added);
        }
        return added.reply;
    }

    private void start(final Waiting call)
    {
        final List<Waiting> first = call.request.question() == null ? List.of(call) : questionsOf(call.request.owner());
        final CompletableFuture<List<Reply>> ended = first.size() == 1 ?
            new Execution(parts, call.request).start().thenApply(List::of) :
            new QuestionBatch(parts, first.stream().map(Waiting::request).toList()).start();
        ended.thenAccept((replies) ->
        {
            final Waiting next = advance(call.request, replies.size());
            IntStream.range(0, replies.size()).forEach((i) -> first.get(i).reply.complete(replies.get(i)));
            if (next != null)
            {
                start(next);
            }
        });
    }

    /** Returns the questions at the head of a lane. */
    private synchronized List<Waiting> questionsOf(final long owner)
    {
        return lanes.get(owner).stream().takeWhile((it) -> it.request.question() != null)
            .limit(QuestionBatch.QUESTIONS_MAX).toList();
    }

    /** A check changes nothing, so it has no place in the order. */
    private synchronized Waiting advance(final Request ended, final int count)
    {
        calls -= count;
        if (ended.isCheck())
        {
            return null;
        }
        final Deque<Waiting> lane = lanes.get(ended.owner());
        IntStream.range(0, count).forEach((i) -> lane.remove());
        if (lane.isEmpty())
        {
            lanes.remove(ended.owner());
        }
        return lane.peek();
    }
}
