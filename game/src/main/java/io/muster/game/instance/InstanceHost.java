package io.muster.game.instance;

import io.muster.game.engine.EngineServers;
import io.muster.game.guard.StepLimits;
import io.muster.game.journal.Journal;
import io.muster.game.output.BufferBudget;
import io.muster.game.output.BufferPool;
import io.muster.game.store.StoreChannel;
import io.muster.game.store.StoreClient;
import io.muster.game.stream.EventRecorder;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.ringbuffer.RingBuffer;

/**
 * The context of the instances of one worker: limits, buffers, connections and counters. Each instance has its own
 * {@link #copy}, whose connections change when the instance gets a standby, or stops being one.
 */
public final class InstanceHost
{
    private final InstanceLimits limits;
    private final StepLimits stepLimits;
    private final BufferPool pool;
    private final StoreClient store;
    private Ports ports;
    private RestoreChecks restoreChecks;
    private EngineServers engines;
    private NodeCongestion congestion = NodeCongestion.NONE;

    /**
     * The receivers of all that an instance emits, except its writes.
     *
     * @param failures receives each {@link GameFailure}. It must not throw.
     */
    public record Ports(
        MasterPublisher master,
        PlayPublisher players,
        Journal journal,
        EventRecorder events,
        InstanceCounters counters,
        ErrorHandler failures)
    {
    }

    /**
     * @param commands  ring for commands to the master.
     * @param toPlayers ring for packets to players.
     */
    public InstanceHost(
        final InstanceLimits limits,
        final StepLimits stepLimits,
        final RingBuffer commands,
        final RingBuffer toPlayers,
        final Journal journal,
        final StoreClient store,
        final EventRecorder events,
        final InstanceCounters counters,
        final ErrorHandler failures)
    {
        this(limits, stepLimits,
            new BufferPool(new BufferBudget(counters.bufferBytes, limits.outputs().nodeBytesMax())), store,
            new Ports(new MasterPublisher(commands), new PlayPublisher(toPlayers, counters), journal, events, counters,
            failures));
    }

    /** Creates the context of a worker without a store, an event stream and limits of steps. */
    public InstanceHost(
        final InstanceLimits limits,
        final RingBuffer commands,
        final RingBuffer toPlayers,
        final Journal journal,
        final InstanceCounters counters,
        final ErrorHandler failures)
    {
        this(limits, new StepLimits(() -> 0, Long.MAX_VALUE, Long.MAX_VALUE), commands, toPlayers, journal,
            new StoreClient(new StoreChannel(), 0), EventRecorder.OFF, counters, failures);
    }

    private InstanceHost(
        final InstanceLimits limits,
        final StepLimits stepLimits,
        final BufferPool pool,
        final StoreClient store,
        final Ports ports)
    {
        this.limits = limits;
        this.stepLimits = stepLimits;
        this.pool = pool;
        this.store = store;
        this.ports = ports;
    }

    /** Returns a context for one instance. */
    public InstanceHost copy(final Ports newPorts)
    {
        final InstanceHost copy = new InstanceHost(limits, stepLimits, pool, store, newPorts);
        copy.congestion = congestion;
        copy.restoreChecks = restoreChecks;
        return copy;
    }

    /** Lets the instances wait for session nodes that are behind. To be called before the worker runs. */
    public void paceBy(final NodeCongestion newCongestion)
    {
        congestion = newCongestion;
    }

    NodeCongestion congestion()
    {
        return congestion;
    }

    /** Lets the instances that this worker starts try restores. To be called before the worker runs. */
    public void checkRestores(final RestoreChecks checks)
    {
        restoreChecks = checks;
    }

    /** Lets the instances that this worker starts have engine servers. To be called before the worker runs. */
    public void useEngines(final EngineServers newEngines)
    {
        engines = newEngines;
    }

    public EngineServers engines()
    {
        return engines;
    }

    /** Returns null except under {@code muster dev}. */
    RestoreChecks restoreChecks()
    {
        return restoreChecks;
    }

    void connect(final Ports newPorts)
    {
        ports = newPorts;
    }

    public Ports ports()
    {
        return ports;
    }

    public InstanceLimits limits()
    {
        return limits;
    }

    StepLimits stepLimits()
    {
        return stepLimits;
    }

    public BufferPool pool()
    {
        return pool;
    }

    public StoreClient store()
    {
        return store;
    }

    public MasterPublisher master()
    {
        return ports.master;
    }

    public PlayPublisher players()
    {
        return ports.players;
    }

    public Journal journal()
    {
        return ports.journal;
    }

    public EventRecorder events()
    {
        return ports.events;
    }

    public InstanceCounters counters()
    {
        return ports.counters;
    }

    public ErrorHandler failures()
    {
        return ports.failures;
    }
}
