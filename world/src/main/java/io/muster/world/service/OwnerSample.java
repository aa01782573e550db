package io.muster.world.service;

import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.Store;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Some keys of shared owners, whose documents the check of a release reads. No table lists all shared owners. A key
 * goes into a slot by its hash. Half of the slots keep their first key, since old owners have the oldest documents.
 */
public final class OwnerSample
{
    private static final long OWNER = Owners.ofService("shared-sample");
    private static final int SLOTS = 256;

    private OwnerSample()
    {
    }

    /** Offers a new owner. Nothing relies on the outcome. */
    static void add(final Store store, final String key)
    {
        final int slot = Math.floorMod(TextHash.of(key), SLOTS);
        store.commit(Commit.of(OWNER, Change.put(StoreLimits.SERVICES, "s" + slot,
            slot % 2 == 0 ? StoreLimits.ABSENT : StoreLimits.ANY_VERSION, key.getBytes(UTF_8))));
    }

    /** The future fails if the store is away. */
    public static CompletableFuture<List<String>> keys(final Store store)
    {
        return Books.read(store, OWNER)
            .thenApply((books) -> books.documents().stream().map((it) -> new String(it.contents(), UTF_8)).toList());
    }
}
