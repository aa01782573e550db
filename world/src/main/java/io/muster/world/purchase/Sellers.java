package io.muster.world.purchase;

import org.agrona.concurrent.EpochClock;

import java.io.IOException;
import java.util.EnumMap;
import java.util.HashSet;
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
    /** A verification that has waited so long for a thread fails, since a player waits too. */
    private static final long WAIT_MS_MAX = 5_000;
    /** So many different receipts in a row that a store does not know hint at a wrong name of the app. */
    private static final int UNKNOWN_MAX = 3;

    private final Map<StoreName, Seller> sellers;
    private final Set<String> away = ConcurrentHashMap.newKeySet();
    private final Map<StoreName, Set<String>> unknown = new EnumMap<>(StoreName.class);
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

    /**
     * Verifies the receipt of a player. The future fails with an {@link InvalidReceipt}, with a {@link PendingPayment},
     * or with another exception if the store is away.
     */
    public CompletableFuture<Sale> verify(final StoreName store, final String proof)
    {
        final long askedMs = clock.time();
        return run(store, "store", "purchases", (seller) ->
        {
            if (clock.time() - askedMs > WAIT_MS_MAX)
            {
                throw new IOException("too many requests wait");
            }
            return seller.verify(proof);
        }).whenComplete((sale, error) -> count(store, proof, error));
    }

    private synchronized void count(final StoreName store, final String proof, final Throwable errorOrNull)
    {
        final Set<String> proofs = unknown.computeIfAbsent(store, (same) -> new HashSet<>());
        if (errorOrNull == null)
        {
            proofs.clear();
        }
        else if (errorOrNull.getCause() instanceof InvalidReceipt it && it.finding == InvalidReceipt.Finding.UNKNOWN &&
            proofs.size() < UNKNOWN_MAX && proofs.add(proof) && proofs.size() == UNKNOWN_MAX)
        {
            warnings.accept("the store " + store + " knows none of the last " + UNKNOWN_MAX + " receipts; unless " +
                "they are forged, check the " + (store == StoreName.APPLE ? "bundleId" : "packageName") +
                " in services.secretsFile");
        }
    }

    /** Does work for which no player waits, on threads that delay no player. */
    public <T> CompletableFuture<T> ask(final StoreName store, final SellerWork<T> work)
    {
        return run(store, "store-work", "acknowledgements and refunds", work);
    }

    private <T> CompletableFuture<T> run(
        final StoreName store, final String pool, final String subject, final SellerWork<T> work)
    {
        final String name = pool + "-" + store.name().toLowerCase(Locale.ROOT);
        return CompletableFuture.completedFuture(store).thenApplyAsync((it) ->
        {
            try
            {
                if (!sellers.containsKey(store))
                {
                    throw new IOException("services.secretsFile lacks the store");
                }
                final T result = work.doAt(sellers.get(store));
                if (away.remove(name))
                {
                    warnings.accept("the store " + store + " replies again");
                }
                return result;
            }
            catch (final IOException ex)
            {
                if (away.add(name))
                {
                    warnings.accept(subject + " wait for the store " + store + ": " + ex.getMessage());
                }
                throw new CompletionException(ex);
            }
        }, threads.apply(name));
    }
}
