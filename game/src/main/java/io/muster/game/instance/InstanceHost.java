package io.muster.game.instance;

import io.muster.game.journal.Journal;
import io.muster.game.output.BufferBudget;
import io.muster.game.output.BufferPool;
import io.muster.game.store.StoreChannel;
import io.muster.game.store.StoreClient;
import io.muster.game.stream.EventRecorder;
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
    EventRecorder events,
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
        final EventRecorder events,
        final InstanceCounters counters,
        final ErrorHandler failures)
    {
        this(limits, new BufferPool(new BufferBudget(counters.bufferBytes, limits.outputs().nodeBytesMax())),
            new MasterPublisher(commands), new PlayPublisher(toPlayers, counters), journal, store, events, counters,
            failures);
    }

    /** Creates the context of a worker without a store and without an event stream. */
    public InstanceHost(
        final InstanceLimits limits,
        final RingBuffer commands,
        final RingBuffer toPlayers,
        final Journal journal,
        final InstanceCounters counters,
        final ErrorHandler failures)
    {
        this(limits, commands, toPlayers, journal, new StoreClient(new StoreChannel(), 0), EventRecorder.OFF, counters,
            failures);
    }
}
