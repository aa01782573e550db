package io.muster.game.dispatch;

import io.muster.game.worker.WorkerChannel;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.List;
import java.util.stream.Stream;

/**
 * All workers of this node, from the game agent's point of view, and the worker of each instance. A new instance is
 * assigned by a hash of its id, which spreads instances evenly. If that worker is held up, the next one is used.
 */
public final class WorkerPool
{
    private final WorkerHandle[] workers;
    private final Long2ObjectHashMap<WorkerHandle> byInstance = new Long2ObjectHashMap<>();

    public WorkerPool(final List<WorkerChannel> channels)
    {
        workers = new WorkerHandle[channels.size()];
        for (int i = 0; i < workers.length; i++)
        {
            workers[i] = new WorkerHandle(i, channels.get(i));
        }
    }

    public int count()
    {
        return workers.length;
    }

    public WorkerHandle at(final int index)
    {
        return workers[index];
    }

    /** Returns the number of instances of all workers. */
    public int instances()
    {
        return byInstance.size();
    }

    /** Returns the worker of an instance. For an unknown instance it is the worker that may have run it. */
    public WorkerHandle workerOf(final long instanceId)
    {
        final WorkerHandle worker = byInstance.get(instanceId);
        return worker == null ? workers[indexOf(instanceId)] : worker;
    }

    /** Assigns a worker to a new instance. An instance that already has a worker keeps it. */
    public WorkerHandle assign(final long instanceId)
    {
        WorkerHandle worker = byInstance.get(instanceId);
        if (worker == null)
        {
            final int index = indexOf(instanceId);
            worker = workers[index];
            for (int i = 1; i < workers.length; i++)
            {
                final WorkerHandle next = workers[(index + i) % workers.length];
                worker = next.delay() < worker.delay() ? next : worker;
            }
            worker.add(instanceId);
            byInstance.put(instanceId, worker);
        }
        return worker;
    }

    /** Records that a worker has removed an instance. */
    public void unassign(final WorkerHandle worker, final long instanceId)
    {
        worker.remove(instanceId);
        if (byInstance.get(instanceId) == worker)
        {
            byInstance.remove(instanceId);
        }
    }

    /** Starts a new incarnation of a worker, without instances. */
    public void restart(final WorkerHandle worker)
    {
        worker.forEachInstance(byInstance::remove);
        worker.restart();
    }

    /** True if no worker has many queued events. A stuck worker does not count, since it must not delay the others. */
    public boolean hasRoom()
    {
        for (final WorkerHandle worker : workers)
        {
            if (!worker.hasRoom() && !worker.isStuck)
            {
                return false;
            }
        }
        return true;
    }

    /** True if events are queued for a worker that is not stuck. */
    public boolean hasWaiting()
    {
        return Stream.of(workers).anyMatch((worker) -> worker.hasWaiting() && !worker.isStuck);
    }

    /** Sends queued events. Returns their number. */
    public int sendWaiting()
    {
        int sent = 0;
        for (final WorkerHandle worker : workers)
        {
            sent += worker.sendWaiting();
        }
        return sent;
    }

    private int indexOf(final long instanceId)
    {
        return (int)((instanceId * 0x9E3779B97F4A7C15L >>> 33) % workers.length);
    }
}
