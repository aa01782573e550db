package io.muster.world.service;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * A queue for each owner. The items of one owner are served in their order, and those of different owners side by side.
 * Items that have queued up meanwhile are served together, so a busy owner needs fewer commits.
 */
final class OwnerLanes<T, R>
{
    private final Map<Long, Deque<Waiting<T, R>>> lanes = new HashMap<>();
    private final int groupMax;
    private final Server<T, R> server;
    private int size;

    /** The work of a lane. */
    interface Server<T, R>
    {
        /**
         * Returns the results of the first items, at least one. If the future fails, all items of the lane fail, so
         * that none overtakes another.
         */
        CompletableFuture<List<R>> serve(long owner, List<T> head);
    }

    private record Waiting<T, R>(T item, CompletableFuture<R> result)
    {
    }

    OwnerLanes(final int groupMax, final Server<T, R> server)
    {
        this.groupMax = groupMax;
        this.server = server;
    }

    CompletableFuture<R> add(final long owner, final T item)
    {
        final Deque<Waiting<T, R>> lane = lanes.computeIfAbsent(owner, (same) -> new ArrayDeque<>(2));
        final Waiting<T, R> added = new Waiting<>(item, new CompletableFuture<>());
        lane.add(added);
        size++;
        if (lane.size() == 1)
        {
            serve(owner, lane);
        }
        return added.result;
    }

    private void serve(final long owner, final Deque<Waiting<T, R>> lane)
    {
        final List<T> head = lane.size() == 1 ?
            List.of(lane.peek().item) : lane.stream().limit(groupMax).map(Waiting::item).toList();
        Futures.attempt(() -> server.serve(owner, head)).whenComplete((results, error) ->
        {
            final List<Waiting<T, R>> ended = new ArrayList<>();
            for (int left = error == null ? results.size() : lane.size(); left > 0; left--, size--)
            {
                ended.add(lane.remove());
            }
            // A callback may add an item, which then begins a new lane, or queues behind those that are left.
            final boolean hasMore = !lane.isEmpty();
            lanes.compute(owner, (same, it) -> hasMore ? it : null);
            for (int i = 0; i < ended.size(); i++)
            {
                if (error == null)
                {
                    ended.get(i).result.complete(results.get(i));
                }
                else
                {
                    ended.get(i).result.completeExceptionally(error);
                }
            }
            if (hasMore)
            {
                serve(owner, lane);
            }
        });
    }

    /** Returns the result of the first item of a lane that passes a test, or null. */
    CompletableFuture<R> resultOf(final long owner, final Predicate<T> test)
    {
        return size(owner) == 0 ? null : lanes.get(owner).stream().filter((it) -> test.test(it.item))
            .map(Waiting::result).findFirst().orElse(null);
    }

    /** Returns the number of items in all lanes, with those that are being served. */
    int size()
    {
        return size;
    }

    int size(final long owner)
    {
        return lanes.containsKey(owner) ? lanes.get(owner).size() : 0;
    }

    int owners()
    {
        return lanes.size();
    }
}
