package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.world.link.ReadRefusal;

import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;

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

    /** Returns the future of a step, which fails if the step throws. */
    static <T> CompletableFuture<T> attempt(final Supplier<CompletableFuture<T>> step)
    {
        try
        {
            return step.get();
        }
        catch (final RuntimeException ex)
        {
            return CompletableFuture.failedFuture(ex);
        }
    }

    /** Runs a step for each item, one after the other, until one fails. */
    static <T> CompletableFuture<Void> each(final Collection<T> items, final Function<T, CompletableFuture<?>> step)
    {
        return attempt(() -> rest(items.iterator(), step));
    }

    private static <T> CompletableFuture<Void> rest(
        final Iterator<T> items, final Function<T, CompletableFuture<?>> step)
    {
        while (items.hasNext())
        {
            final CompletableFuture<?> last = step.apply(items.next());
            if (last.state() != Future.State.SUCCESS)
            {
                return last.thenCompose((ignored) -> rest(items, step));
            }
        }
        return DONE;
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
