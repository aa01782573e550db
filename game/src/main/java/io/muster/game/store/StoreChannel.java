package io.muster.game.store;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * The queues and volatile fields that the workers, the game agent and the spool's thread share. No method blocks.
 * <p>
 * The queue of tasks has no limit of its own, because a write must not be dropped. Instead, instances pause while
 * {@link #UNSYNCED_BYTES_MAX} are in memory, as when the disk hangs.
 */
public final class StoreChannel
{
    /** Bytes of writes that are not synced yet, from which instances pause. */
    static final long UNSYNCED_BYTES_MAX = 16 << 20;

    private static final int PACKETS_MAX = 256;

    final Queue<Consumer<StoreAgent>> tasks = new ConcurrentLinkedQueue<>();
    final AtomicLong unsyncedBytes = new AtomicLong();
    private final Queue<WorldPacket> packets = new ConcurrentLinkedQueue<>();
    private final Runnable wake;

    /** False on a node that has neither a game that uses the store nor a spool, and so no {@link StoreAgent}. */
    public volatile boolean isServed;
    volatile boolean hasSpool;
    /** True while saved games may still continue the seats of an earlier process. No write is sent meanwhile. */
    volatile boolean isResuming;
    volatile boolean hasWorldNodes;
    volatile SpoolLevel level = SpoolLevel.NORMAL;
    /** True while the spool has writes of owners that are not parked. */
    volatile boolean hasWaitingWrites;

    private record WorldPacket(int nodeId, UnsafeBuffer message)
    {
    }

    /** @param wake ends the sleep of the spool's thread. */
    public StoreChannel(final Runnable wake)
    {
        this.wake = wake;
    }

    /** Creates a channel that nobody serves: accounts cannot join games that use the store. */
    public StoreChannel()
    {
        this(() -> {});
    }

    /** Passes on SlotsChanged, BalancesReported or the reply of a world node, which must be well-formed. */
    public void receive(final DirectBuffer buffer, final int offset, final int length)
    {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
        copy.putBytes(0, buffer, offset, length);
        submit((agent) -> agent.onMessage(copy));
    }

    /** Hands the packets for world nodes to a handler, with the id of the node as their type. @return their number. */
    public int sendPackets(final MessageHandler handler)
    {
        int sent = 0;
        for (; sent < PACKETS_MAX && !packets.isEmpty(); sent++)
        {
            final WorldPacket packet = packets.remove();
            handler.onMessage(packet.nodeId, packet.message, 0, packet.message.capacity());
        }
        return sent;
    }

    /** Holds the spool back until {@link #endResume}. To be called before the spool opens. */
    public void beginResume()
    {
        isResuming = true;
    }

    /** Releases the documents of all seats of the earlier process that no saved game has continued. */
    public void endResume()
    {
        submit(StoreAgent::endResume);
    }

    /** Releases the documents that the seats of an abandoned worker hold, so that its players can play elsewhere. */
    public void releaseAll(final int worker)
    {
        submit((agent) -> agent.releaseAll(worker));
    }

    /** True if the store has confirmed all writes, but those of parked owners. */
    public boolean isSettled()
    {
        // The spool's thread changes the two in the other order, so a write is always in one of them.
        return unsyncedBytes.get() == 0 && !hasWaitingWrites;
    }

    /** True if the last slot table had a world node. */
    public boolean hasWorldNodes()
    {
        return hasWorldNodes;
    }

    boolean hasReached(final SpoolLevel step)
    {
        return level.compareTo(step) >= 0 || unsyncedBytes.get() >= UNSYNCED_BYTES_MAX;
    }

    void submit(final Consumer<StoreAgent> task)
    {
        if (isServed)
        {
            tasks.add(task);
            wake.run();
        }
    }

    /** Submits a task that appends about so many bytes to the spool. */
    void submitWrite(final int bytes, final Consumer<StoreAgent> task)
    {
        unsyncedBytes.addAndGet(bytes);
        submit((agent) ->
        {
            task.accept(agent);
            agent.onAppended(bytes);
        });
    }

    void send(final int nodeId, final byte[] message)
    {
        packets.add(new WorldPacket(nodeId, new UnsafeBuffer(message)));
    }
}
