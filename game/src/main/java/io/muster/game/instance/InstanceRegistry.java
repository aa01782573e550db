package io.muster.game.instance;

import io.muster.codecs.RefusalCode;
import io.muster.game.progress.WorkerProgress;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.List;

/**
 * All instances of one worker by id, with the wheels that schedule their ticks. It remembers the last ids that have
 * ended, so that late packets of players are rejected with the right code.
 */
public final class InstanceRegistry
{
    /** Number of ended ids that are remembered. Packets for older ones are rejected with INSTANCE_UNKNOWN. */
    static final int ENDED_MAX = 4096;

    /** The sockets of the players of these instances. */
    public final BorrowedSockets sockets = new BorrowedSockets(this);

    private final TickWheels wheels;
    private final InstanceHost host;
    private final int instancesMax;
    private final boolean hasStandbys;
    private final InstanceCounters counters;
    private final WorkerProgress progress;
    private final MasterPublisher master;
    private final Long2ObjectHashMap<Instance> byId;
    private final Long2ObjectHashMap<RefusalCode> ended = new Long2ObjectHashMap<>(ENDED_MAX * 2, 0.55f);
    private final long[] endedInOrder = new long[ENDED_MAX];
    private int endedNext;

    /** @param progress records which instance is being called. */
    public InstanceRegistry(final TickWheels wheels, final InstanceHost host, final WorkerProgress progress)
    {
        this.wheels = wheels;
        this.host = host;
        instancesMax = host.limits().instancesMax();
        hasStandbys = host.limits().hasStandbys();
        counters = host.counters();
        master = host.master();
        this.progress = progress;
        byId = new Long2ObjectHashMap<>(instancesMax * 2, 0.55f);
    }

    public TickWheels wheels()
    {
        return wheels;
    }

    /** Returns a copy of the list of instances. */
    public List<Instance> all()
    {
        return List.copyOf(byId.values());
    }

    /** True if the game of an instance asks for a standby, and this node allows it. */
    public boolean wantsStandby(final Instance instance)
    {
        return hasStandbys && instance.runner.setup().type().wantsStandby();
    }

    public boolean isEmpty()
    {
        return byId.isEmpty();
    }

    /** @param loading number of instances that are loading and will be added. */
    public boolean isFull(final int loading)
    {
        return byId.size() + loading >= instancesMax;
    }

    /** Records that the game of an instance, which is not added yet, is about to be called. */
    public void startCall(final long instanceId)
    {
        progress.startCall(instanceId);
    }

    /** Returns an instance or null. The caller is about to call its game. */
    public Instance byId(final long instanceId)
    {
        progress.startCall(instanceId);
        return byId.get(instanceId);
    }

    /** Returns the code that refuses a packet for an instance that does not exist here; NONE if it has moved. */
    public RefusalCode refusalFor(final long instanceId)
    {
        final RefusalCode code = ended.get(instanceId);
        return code == null ? RefusalCode.INSTANCE_UNKNOWN : code;
    }

    /** Adds a started instance, also to the wheel of its game type. */
    public void add(final Instance instance, final TickWheel wheel)
    {
        byId.put(instance.id(), instance);
        wheel.add(instance, sockets.mayBorrow());
        counters.instances.increment();
        counters.countSnapshot(instance, 1);
        counters.instancesAlone.getAndAdd(wantsStandby(instance) ? 1 : 0);
        if (host.restoreChecks() != null && instance.hasSnapshot)
        {
            host.restoreChecks().add(instance.runner);
        }
    }

    /** Removes an instance that has ended. */
    public void remove(final Instance instance)
    {
        remove(instance, instance.endCode());
    }

    /** @param code refuses later packets; NONE for an instance that continues on another node. */
    public void remove(final Instance instance, final RefusalCode code)
    {
        counters.instancesAlone.getAndAdd(wantsStandby(instance) ? -1 : 0);
        byId.remove(instance.id());
        instance.seats.giveSocketsBack();
        instance.wheel.remove(instance);
        counters.instances.getAndAdd(-1);
        counters.countSnapshot(instance, -1);
        rememberEnded(instance.id(), code);
        master.instanceRemoved(instance.id());
    }

    /** Marks the players of a lost session node as disconnected, until their next packet arrives. */
    public void onNodeGone(final int nodeId, final long nowNs)
    {
        for (final Instance instance : all())
        {
            progress.startCall(instance.id());
            instance.onNodeGone(nodeId, nowNs);
            if (instance.isClosed())
            {
                remove(instance);
            }
        }
    }

    /** Notifies all games that this node shall stop. Their actions take effect at the next tick. */
    public void nodeStopping(final long nowNs)
    {
        byId.forEachLong((id, instance) -> nodeStopping(id, nowNs));
    }

    /** Notifies the game of one instance that this node shall stop. */
    public void nodeStopping(final long instanceId, final long nowNs)
    {
        final Instance instance = byId(instanceId);
        if (instance != null)
        {
            instance.nodeStopping(nowNs);
        }
    }

    /** Stops and removes all instances. */
    public void stopAll(final long nowNs)
    {
        for (final Instance instance : all())
        {
            progress.startCall(instance.id());
            instance.abandon(nowNs);
            remove(instance);
        }
    }

    private void rememberEnded(final long instanceId, final RefusalCode code)
    {
        if (ended.size() == ENDED_MAX)
        {
            ended.remove(endedInOrder[endedNext]);
        }
        if (ended.put(instanceId, code) == null)
        {
            endedInOrder[endedNext] = instanceId;
            endedNext = (endedNext + 1) % ENDED_MAX;
        }
    }
}
