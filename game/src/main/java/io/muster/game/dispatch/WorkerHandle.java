package io.muster.game.dispatch;

import io.muster.game.worker.WorkerChannel;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableRingBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.function.LongConsumer;

/**
 * The game agent's end of the channel to one worker. Events that do not fit into the ring buffer are queued here.
 * <p>
 * A worker has its own incarnations. Each starts without instances, and commands of an earlier one are dropped. So the
 * game agent can abandon a worker that is blocked in a game. When that game returns, the worker stops its instances,
 * and their commands never reach the master.
 */
public final class WorkerHandle
{
    /** Maximum size of the queued events. Only a stuck worker can reach it, and is abandoned then. */
    static final int WAITING_BYTES_MAX = 16 * 1024 * 1024;

    /** Size of the queued events from which the node accepts no more events of the master. */
    static final int WAITING_BYTES_HIGH = 1024 * 1024;

    private static final int EVENTS_MAX = 256;

    public final int index;
    public final WorkerChannel channel;
    /** True while the worker is blocked in a game. */
    public boolean isStuck;
    /** True while a step has lasted from one check of the watchdog to the next. */
    public boolean isInLongStep;

    private final ExpandableRingBuffer waiting = new ExpandableRingBuffer(0, WAITING_BYTES_MAX, false);
    private final ExpandableRingBuffer.MessageConsumer toRing = this::sendWaiting;
    private final LongHashSet instances = new LongHashSet();
    private final UnsafeBuffer number = new UnsafeBuffer(new byte[Integer.BYTES]);
    private int incarnation = 1;
    private boolean isIncarnationSent = true;

    WorkerHandle(final int index, final WorkerChannel channel)
    {
        this.index = index;
        this.channel = channel;
    }

    /** Returns the current incarnation. Commands of earlier ones are not sent. */
    public int incarnation()
    {
        return incarnation;
    }

    /** True if more events can be queued. */
    boolean hasRoom()
    {
        return waiting.size() < WAITING_BYTES_HIGH;
    }

    /** Returns a rank that rises with the time for which a new instance would wait. */
    int delay()
    {
        return isStuck ? 2 : isInLongStep ? 1 : 0;
    }

    boolean hasWaiting()
    {
        return !waiting.isEmpty();
    }

    /** Sends an event, or queues it. Returns false when the queue is full: then the event is lost. */
    public boolean send(final DirectBuffer buffer, final int offset, final int length)
    {
        final boolean isSent = isIncarnationSent && waiting.isEmpty() &&
            channel.events().write(WorkerChannel.EVENT, buffer, offset, length);
        return isSent || waiting.append(buffer, offset, length);
    }

    /**
     * Notifies the worker of a lost session node. The notification is optional: it is dropped when there is no room.
     */
    public void sendNodeGone(final int nodeId)
    {
        number.putInt(0, nodeId);
        channel.events().write(WorkerChannel.NODE_GONE, number, 0, Integer.BYTES);
    }

    /** Sends queued events while there is room. Returns their number. */
    public int sendWaiting()
    {
        if (!isIncarnationSent)
        {
            number.putInt(0, incarnation);
            isIncarnationSent = channel.events().write(WorkerChannel.NEW_INCARNATION, number, 0, Integer.BYTES);
        }
        return isIncarnationSent && !waiting.isEmpty() ? waiting.consume(toRing, EVENTS_MAX) : 0;
    }

    /** Starts a new incarnation, without instances. The worker follows as soon as it can. */
    public void restart()
    {
        instances.clear();
        waiting.reset(0);
        incarnation++;
        isIncarnationSent = false;
        sendWaiting();
    }

    /** Records that the worker runs an instance. */
    public void add(final long instanceId)
    {
        instances.add(instanceId);
    }

    /** Records that the worker has removed an instance. */
    public void remove(final long instanceId)
    {
        instances.remove(instanceId);
    }

    public int instanceCount()
    {
        return instances.size();
    }

    public void forEachInstance(final LongConsumer visitor)
    {
        final LongHashSet.LongIterator ids = instances.iterator();
        while (ids.hasNext())
        {
            visitor.accept(ids.nextValue());
        }
    }

    private boolean sendWaiting(
        final MutableDirectBuffer buffer, final int offset, final int length, final int headOffset)
    {
        return channel.events().write(WorkerChannel.EVENT, buffer, offset, length);
    }
}
