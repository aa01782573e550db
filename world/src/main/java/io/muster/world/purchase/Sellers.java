package io.muster.world.purchase;

import org.agrona.concurrent.EpochClock;

import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/** Passes work to the stores that the operator has listed. Thread-safe. */
public final class Sellers
{
    /** Work that has waited so long for a thread fails, since a player waits too. */
    private static final long WAIT_MS_MAX = 5_000;

    private final Map<StoreName, Seller> sellers;
    private final Set<StoreName> away = ConcurrentHashMap.newKeySet();
    private final Function<String, Executor> threads;
    private final EpochClock clock;
    private final Consumer<String> warnings;

    /** A request to a store. */
    public interface SellerWork<T>
    {
        T doAt(Seller seller) throws IOException;
    }

    /** @param threads returns the threads with a name. */
    public Sellers(
        final Map<StoreName, Seller> sellers, final Function<String, Executor> threads, final EpochClock clock,
        final Consumer<String> warnings)
    {
        this.sellers = new TreeMap<>(sellers);
        this.threads = threads;
        this.clock = clock;
        this.warnings = warnings;
    }

    public Set<StoreName> stores()
    {
        return sellers.keySet();
    }

    /** The future fails with an {@link InvalidReceipt}, or with another exception if the work may succeed later. */
    public <T> CompletableFuture<T> ask(final StoreName store, final SellerWork<T> work)
    {
        final long askedMs = clock.time();
        return CompletableFuture.completedFuture(store).thenApplyAsync((it) ->
        {
            try
            {
                if (!sellers.containsKey(store) || clock.time() - askedMs > WAIT_MS_MAX)
                {
                    throw new IOException(
                        sellers.containsKey(store) ? "too many requests wait" : "services.secretsFile lacks the store");
                }
                final T result = work.doAt(sellers.get(store));
                if (away.remove(store))
                {
                    warnings.accept("the store " + store + " replies again");
                }
                return result;
            }
            catch (final IOException ex)
            {
                if (!(ex instanceof GoogleStore.PendingPayment) && away.add(store))
                {
                    warnings.accept("purchases wait for the store " + store + ": " + ex.getMessage());
                }
                throw new CompletionException(ex);
            }
        }, threads.apply("store-" + store.name().toLowerCase(Locale.ROOT)));
    }
}
