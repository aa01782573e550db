package io.muster.client.store;

import io.muster.codecs.Keyword;
import io.muster.codecs.world.StoreLimits;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The store as a player sees it. Games declare the collections, and which of them are public or writable.
 * <p>
 * A future completes in {@code Client.poll}, so the polling thread must never wait for it. It fails with a {@link
 * CallRefusedException}. Writes are applied once and in order. A read sees each write whose future has completed.
 * <p>
 * The name of a collection or a queue is a {@link Keyword}, and that of a document has 1 to 48 bytes of UTF-8. Each
 * method throws {@link IllegalArgumentException} for another one.
 */
public interface PlayerStore
{
    /** The expected version of a write that applies to any version. */
    long ANY_VERSION = StoreLimits.ANY_VERSION;

    /** The expected version of a write that only creates a document. */
    long ABSENT = StoreLimits.ABSENT;

    /** Reads the player's currencies and items. Those with the amount 0 are left out. */
    CompletableFuture<Map<String, Long>> balances();

    /**
     * Passes all balances of the account to a listener: now, after each change, and after a reconnect. Quick changes
     * may share a call, and a call may repeat the balances.
     *
     * @param listener replaces the previous listener; null stops the watch. A visitor's listener is not called.
     */
    default void watchBalances(final Consumer<Map<String, Long>> listener)
    {
        throw new UnsupportedOperationException("this store does not implement watchBalances");
    }

    /** Reads a document of the player. The result is empty if there is none. */
    CompletableFuture<Optional<StoredDocument>> read(String collection, String name);

    /** Reads a document of any account in a public collection. A visitor may call this too. */
    CompletableFuture<Optional<StoredDocument>> read(long accountId, String collection, String name);

    /** Lists the player's documents of a collection, in the order of their names. */
    CompletableFuture<List<ListedDocument>> list(String collection);

    /** Reads the player's rating in a queue. The result is empty before its first rated game. */
    CompletableFuture<Optional<Rating>> rating(String queue);

    /** Reads the rating of any account in a queue. A visitor may call this too. */
    CompletableFuture<Optional<Rating>> rating(long accountId, String queue);

    /**
     * Stores a document of the player in a writable collection. While the store is away, the write is repeated until
     * the player is closed. The contents are copied.
     *
     * @param expectedVersion of the present document, or {@link #ABSENT}, or {@link #ANY_VERSION}.
     * @return the new version.
     */
    CompletableFuture<Long> write(String collection, String name, long expectedVersion, byte[] contents);

    /** Deletes a document of the player in a writable collection; see {@link #write}. */
    CompletableFuture<Void> delete(String collection, String name, long expectedVersion);
}
