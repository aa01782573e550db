package io.muster.game.store;

import io.muster.codecs.OwnerWrittenDecoder;
import io.muster.game.spool.Spool;
import io.muster.game.spool.SpoolEntry;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the store's replies for games that may resume from the disk. The store forgets an outcome with the seat's next
 * write, and the saved game may lack that outcome. So the reply stays in the spool until the game has saved it.
 */
final class KeptOutcomes
{
    /** Longer than a planned stop. A durable game saves an outcome at once. */
    private static final long KEEP_NS = TimeUnit.SECONDS.toNanos(30);

    private final Queue<KeptOutcome> kept = new ArrayDeque<>();
    private final Spool spool;
    private final StoreEnvironment environment;

    private record KeptOutcome(SpoolEntry entry, long sinceNs)
    {
    }

    KeptOutcomes(final Spool spool, final StoreEnvironment environment)
    {
        this.spool = spool;
        this.environment = environment;
    }

    /** @param reply fills its buffer, with its header. */
    void add(final OwnerWrittenDecoder reply, final long storeId)
    {
        final byte[] message = new byte[reply.buffer().capacity()];
        reply.buffer().getBytes(0, message);
        add(spool.append(reply.owner(), storeId, environment.epochClock().time(), true, message));
    }

    void add(final SpoolEntry entry)
    {
        kept.add(new KeptOutcome(entry, environment.clock().nanoTime()));
    }

    void expire(final long nowNs)
    {
        while (!kept.isEmpty() && nowNs - kept.element().sinceNs >= KEEP_NS)
        {
            spool.remove(kept.remove().entry);
        }
    }

    boolean isEmpty()
    {
        return kept.isEmpty();
    }
}
