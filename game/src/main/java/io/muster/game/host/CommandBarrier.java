package io.muster.game.host;

import io.muster.game.dispatch.WorkerPool;
import io.muster.game.engine.EngineLink;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Tells the engine servers when the master has applied their results, which passed the workers' ring buffers. */
final class CommandBarrier
{
    private static final long UNSENT = -1;

    private final List<CompletableFuture<Void>> waiting = new ArrayList<>();
    private final WorkerPool workers;
    private final EngineLink engines;
    /** The ends of the ring buffers when the wait began. */
    private final long[] positions;
    private long commandSeq;

    CommandBarrier(final WorkerPool workers, final EngineLink engines)
    {
        this.workers = workers;
        this.engines = engines;
        positions = new long[workers.count()];
    }

    /** Allocates nothing while no result waits. */
    void poll(final MasterPort master)
    {
        if (waiting.isEmpty() && !begin())
        {
            return;
        }
        if (commandSeq == UNSENT && areRingsPassed())
        {
            commandSeq = master.protocol().lastCommandSeq();
        }
        if (commandSeq != UNSENT && master.protocol().isApplied(commandSeq))
        {
            release();
        }
    }

    private boolean begin()
    {
        for (CompletableFuture<Void> next = engines.nextConfirmation(); next != null; next = engines.nextConfirmation())
        {
            waiting.add(next);
        }
        for (int i = 0; i < positions.length && !waiting.isEmpty(); i++)
        {
            positions[i] = workers.at(i).channel.commands().producerPosition();
        }
        commandSeq = UNSENT;
        return !waiting.isEmpty();
    }

    private boolean areRingsPassed()
    {
        boolean arePassed = true;
        for (int i = 0; i < positions.length; i++)
        {
            arePassed &= workers.at(i).channel.commands().consumerPosition() >= positions[i];
        }
        return arePassed;
    }

    /** Ends all waits. After the loss of the link they end with a refusal. */
    void release()
    {
        waiting.forEach((future) -> future.complete(null));
        waiting.clear();
    }
}
