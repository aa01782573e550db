package io.muster.master.snapshot;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.muster.master.engine.snapshot.SnapshotException;
import io.muster.master.engine.snapshot.SnapshotSink;
import io.muster.master.engine.snapshot.SnapshotWriter;
import io.muster.node.time.RunClock;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;
import org.agrona.concurrent.status.CountersReader;

import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Writes snapshots while commands continue. Each duty cycle writes a few records into a ring buffer, and a thread
 * copies them to the archive.
 * <p>
 * A command writes the records that it changes first, if the snapshot still lacks them. Most of the ring buffer is
 * reserved for that. If the disk is so slow that commands fill it, they wait for the disk.
 */
public final class BackgroundSnapshot implements AutoCloseable
{
    private static final int RING_BYTES = 8 << 20;
    /** Beyond this the duty cycles write nothing. The rest is for commands. */
    private static final int RING_BYTES_OF_CYCLES = 2 << 20;
    /** Bytes that one duty cycle writes, in less than a tenth of a millisecond. */
    private static final int STEP_BYTES = 64 * 1024;
    private static final long PARK_NS = TimeUnit.MICROSECONDS.toNanos(20);
    private static final long STOP_MS = 2_000;

    private final Supplier<AeronArchive> connect;
    private final Runnable otherWork;
    private final SnapshotCounters counters;
    private final OneToOneRingBuffer ring = new OneToOneRingBuffer(
        new UnsafeBuffer(ByteBuffer.allocateDirect(RING_BYTES + RingBufferDescriptor.TRAILER_LENGTH)));
    private SnapshotWriter writer;
    private SnapshotRecorder recorder;
    private Thread thread;
    private long beganNs;

    /**
     * @param connect   supplies a client of this replica's archive to the recorder's thread.
     * @param otherWork runs while a snapshot waits for the one before it.
     * @param counters  of the status page.
     */
    public BackgroundSnapshot(
        final Supplier<AeronArchive> connect, final Runnable otherWork, final SnapshotCounters counters)
    {
        this.connect = connect;
        this.otherWork = otherWork;
        this.counters = counters;
    }

    /** Creates the writer of a clustered service. */
    public static BackgroundSnapshot of(final Cluster cluster, final SnapshotCounters counters)
    {
        return new BackgroundSnapshot(
            () -> connectArchive(cluster.context()), cluster.idleStrategy()::idle, counters);
    }

    /** Returns a client with its own connection, because that of the service belongs to the service's thread. */
    private static AeronArchive connectArchive(final ClusteredServiceContainer.Context service)
    {
        final Aeron aeron = Aeron.connect(new Aeron.Context()
            .aeronDirectoryName(service.aeronDirectoryName())
            .epochClock(service.epochClock())
            .nanoClock(RunClock.INSTANCE)
            .errorHandler(service.errorHandler()));
        return AeronArchive.connect(service.archiveContext().clone()
            .aeron(aeron)
            .ownsAeronClient(true)
            .lock(new ReentrantLock()));
    }

    /**
     * Begins a snapshot of the present state. If this replica is still writing the one before, which happens
     * only if its disk is slower than the leader's, it completes that one first.
     *
     * @param state       creates the writer of the present state, such as {@code engine::beginSnapshot}.
     * @param publication to which Aeron has written its part.
     * @param positions   counters of the media driver.
     */
    public void begin(
        final Function<SnapshotSink, SnapshotWriter> state,
        final ExclusivePublication publication,
        final CountersReader positions)
    {
        while (isActive())
        {
            poll();
            otherWork.run();
        }
        counters.unfinished.setRelease(1);
        beganNs = RunClock.INSTANCE.nanoTime();
        recorder = new SnapshotRecorder(connect, SnapshotRecording.of(publication, positions), ring);
        writer = state.apply((buffer, offset, length) -> append(SnapshotRecorder.RECORD, buffer, offset, length));
        thread = new Thread(recorder, "snapshot");
        thread.setDaemon(true);
        thread.start();
    }

    /** True until the latest snapshot is complete. */
    public boolean isActive()
    {
        return recorder != null;
    }

    /**
     * Writes some records of the current snapshot, if there is one and the archive is not too slow.
     *
     * @return work done.
     * @throws SnapshotException if the archive has failed.
     */
    public int poll()
    {
        if (recorder == null)
        {
            return 0;
        }
        checkFailure();
        if (writer != null)
        {
            return write();
        }
        if (!recorder.isComplete())
        {
            return 0;
        }
        recorder = null;
        counters.onCompleted(RunClock.INSTANCE.nanoTime() - beganNs);
        return 1;
    }

    private int write()
    {
        final long start = ring.producerPosition();
        while (ring.producerPosition() - start < STEP_BYTES && ring.size() < RING_BYTES_OF_CYCLES)
        {
            if (!writer.writeNext())
            {
                writer = null;
                append(SnapshotRecorder.END, new UnsafeBuffer(0, 0), 0, 0);
                return 1;
            }
        }
        return ring.producerPosition() > start ? 1 : 0;
    }

    /** Waits without other work: a command may be half applied. */
    private void append(final int type, final DirectBuffer buffer, final int offset, final int length)
    {
        while (!ring.write(type, buffer, offset, length))
        {
            checkFailure();
            LockSupport.parkNanos(PARK_NS);
        }
    }

    private void checkFailure()
    {
        if (recorder.failure() != null)
        {
            throw new SnapshotException("the archive has not recorded the snapshot", recorder.failure());
        }
    }

    /** Abandons a snapshot that is not complete. The next start uses the one before it. */
    @Override
    public void close()
    {
        if (recorder != null)
        {
            recorder.stop();
            try
            {
                thread.join(STOP_MS);
            }
            catch (final InterruptedException ex)
            {
                Thread.currentThread().interrupt();
            }
        }
    }
}
