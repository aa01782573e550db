package io.muster.game.instance;

import io.muster.game.journal.Journal;
import io.muster.game.output.BufferBudget;
import io.muster.game.output.BufferPool;
import io.muster.game.store.StoreChannel;
import io.muster.game.store.StoreClient;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.ringbuffer.RingBuffer;

/**
 * The shared context of all instances of one worker: limits, buffers, connections and counters.
 *
 * @param failures receives each {@link GameFailure}. It must not throw.
 */
public record InstanceHost(
    InstanceLimits limits,
    BufferPool pool,
    MasterPublisher master,
    PlayPublisher players,
    Journal journal,
    StoreClient store,
    InstanceCounters counters,
    ErrorHandler failures)
{
    /**
     * @param commands  ring for commands to the master.
     * @param toPlayers ring for packets to players.
     */
    public InstanceHost(
        final InstanceLimits limits,
        final RingBuffer commands,
        final RingBuffer toPlayers,
        final Journal journal,
        final StoreClient store,
        final InstanceCounters counters,
        final ErrorHandler failures)
    {
        this(limits, new BufferPool(new BufferBudget(counters.bufferBytes, limits.outputs().nodeBytesMax())),
            new MasterPublisher(commands), new PlayPublisher(toPlayers, counters), journal, store, counters, failures);
    }

    /** Creates the context of a worker without a store. */
    public InstanceHost(
        final InstanceLimits limits,
        final RingBuffer commands,
        final RingBuffer toPlayers,
        final Journal journal,
        final InstanceCounters counters,
        final ErrorHandler failures)
    {
        this(limits, commands, toPlayers, journal, new StoreClient(new StoreChannel(), 0), counters, failures);
    }
}
