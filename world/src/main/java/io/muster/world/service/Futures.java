package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.world.link.ReadRefusal;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Short forms for the chains of this package. A future fails if its step must be repeated later. */
final class Futures
{
    static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    private Futures()
    {
    }

    static <T> CompletableFuture<T> of(final T value)
    {
        return CompletableFuture.completedFuture(value);
    }

    /** Runs a step for each item, one after the other, until one fails. */
    static <T> CompletableFuture<Void> each(final Collection<T> items, final Function<T, CompletableFuture<?>> step)
    {
        CompletableFuture<Void> all = DONE;
        for (final T item : items)
        {
            all = all.thenCompose((ignored) -> step.apply(item)).thenApply((ignored) -> null);
        }
        return all;
    }

    /** Runs a step for all items side by side. */
    static <T> CompletableFuture<Void> all(final Collection<T> items, final Function<T, CompletableFuture<?>> step)
    {
        return CompletableFuture.allOf(items.stream().map(step).toArray(CompletableFuture<?>[]::new));
    }

    /** @throws ReadRefusal unless the code is NONE. */
    static void require(final RefusalCode code)
    {
        if (code != RefusalCode.NONE)
        {
            throw new ReadRefusal(code);
        }
    }

    /** Like {@link #require}, for a step that a deleted owner does not need any more. */
    static void requireUnlessDeleted(final RefusalCode code)
    {
        require(code == RefusalCode.OWNER_DELETED ? RefusalCode.NONE : code);
    }

    /** Runs a step for all items side by side, and returns the results in the order of the items. */
    static <T, R> CompletableFuture<List<R>> map(final List<T> items, final Function<T, CompletableFuture<R>> step)
    {
        final List<CompletableFuture<R>> results = items.stream().map(step).toList();
        return all(results, (it) -> it).thenApply((ignored) -> results.stream().map(CompletableFuture::join).toList());
    }

    /** Turns each failure of a read into STORE_AWAY, after which a call is repeated. */
    static <T> CompletableFuture<T> orAway(final CompletableFuture<T> read)
    {
        return read.exceptionally((away) ->
        {
            throw new ReadRefusal(RefusalCode.STORE_AWAY);
        });
    }
}
