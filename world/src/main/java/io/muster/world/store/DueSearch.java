package io.muster.world.store;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Asks each shard for its owners with due work, on threads of its own. A slow shard holds up no other. */
final class DueSearch implements AutoCloseable
{
    private static final long WAIT_MS = 1_000;

    private final ExecutorService threads = Executors.newCachedThreadPool((task) -> Shard.daemon("store-due", task));

    /** The latest search of each shard. One that has outlasted its caller serves the next caller. */
    private final Map<Shard, CompletableFuture<List<Long>>> searches = new HashMap<>();

    synchronized CompletableFuture<List<Long>> find(final List<Shard> shards, final long beforeMs, final int ownersMax)
    {
        CompletableFuture<List<Long>> all = CompletableFuture.completedFuture(List.of());
        for (final Shard shard : shards)
        {
            if (shard.availability() == Shard.Availability.UP && !threads.isShutdown())
            {
                final CompletableFuture<List<Long>> search = searches.computeIfAbsent(shard, (same) -> CompletableFuture
                    .supplyAsync(() -> shard.backend.dueOwners(beforeMs, ownersMax), threads)
                    .exceptionally((away) -> List.of()));
                all = all.thenCombine(search.copy().completeOnTimeout(null, WAIT_MS, TimeUnit.MILLISECONDS),
                    (earlier, found) -> found == null ? earlier : take(shard, earlier, found));
            }
        }
        return all;
    }

    private synchronized List<Long> take(final Shard shard, final List<Long> earlier, final List<Long> found)
    {
        searches.remove(shard);
        return Stream.concat(earlier.stream(), found.stream()).distinct().toList();
    }

    @Override
    public synchronized void close()
    {
        threads.shutdownNow();
    }
}
