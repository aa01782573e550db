package io.muster.game.worker;

import io.muster.game.instance.MasterPublisher;
import io.muster.game.progress.WorkerProgress;
import io.muster.game.saved.SaveChannel;
import io.muster.game.saved.SaveClient;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;

import java.util.concurrent.atomic.AtomicLong;

import static org.agrona.concurrent.ringbuffer.RingBufferDescriptor.TRAILER_LENGTH;

/**
 * The objects that the game agent and one worker share: four bounded ring buffers, each with one thread at either end,
 * and the worker's progress.
 *
 * @param events      from the master to the worker. The type id of a message is {@link #EVENT},
 *                    {@link #NEW_INCARNATION} or {@link #NODE_GONE}.
 * @param fromPlayers packets to the worker. The type id is the session node's id plus 1, or 1 if it is unknown.
 * @param commands    from the worker to the master. The type id is the worker's incarnation, or {@link
 *                    MasterPublisher#INSTANCE_REMOVED}.
 * @param toPlayers   packets from the worker. The type id is the id of the destination session node.
 * @param urgentPosition the position in {@code fromPlayers} up to which the worker must not wait for a tick.
 * @param progress    of the worker.
 * @param saves       the worker's saved games.
 */
public record WorkerChannel(
    RingBuffer events,
    RingBuffer fromPlayers,
    RingBuffer commands,
    RingBuffer toPlayers,
    AtomicLong urgentPosition,
    WorkerProgress progress,
    SaveClient saves)
{
    /** An event of the master, with its message header. */
    public static final int EVENT = 1;

    /** The number of a new incarnation, an int. The worker stops all instances and starts without any. */
    public static final int NEW_INCARNATION = 2;

    /** The id of a lost session node, an int. */
    public static final int NODE_GONE = 3;

    /** Inputs that wait for a sleeping worker: a quarter of the smallest ring buffer. More inputs wake the worker. */
    private static final int WAITING_INPUT_BYTES_MAX = 16 * 1024;

    /** Creates a channel with ring buffers of the given sizes, which must be powers of two. */
    public static WorkerChannel ofBytes(final int controlBytes, final int packetBytes)
    {
        return ofBytes(controlBytes, packetBytes, new SaveChannel());
    }

    /** Creates such a channel for a worker that saves its games. */
    public static WorkerChannel ofBytes(final int controlBytes, final int packetBytes, final SaveChannel saves)
    {
        return new WorkerChannel(ring(controlBytes), ring(packetBytes), ring(controlBytes), ring(packetBytes),
            new AtomicLong(), new WorkerProgress(), new SaveClient(saves));
    }

    /** True if the worker has messages that must not wait for its next tick. Any thread may call it. */
    boolean hasUrgent()
    {
        return !saves.isStopped && (events.size() > 0 || urgentPosition.get() > fromPlayers.consumerPosition() ||
            fromPlayers.size() > WAITING_INPUT_BYTES_MAX || saves.hasUrgent());
    }

    private static RingBuffer ring(final int bytes)
    {
        return new OneToOneRingBuffer(
            new UnsafeBuffer(BufferUtil.allocateDirectAligned(bytes + TRAILER_LENGTH, Long.BYTES)));
    }
}
