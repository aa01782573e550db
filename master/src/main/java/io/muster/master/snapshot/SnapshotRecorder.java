package io.muster.master.snapshot;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import io.aeron.exceptions.RegistrationException;
import io.muster.master.engine.snapshot.SnapshotException;
import io.muster.node.peer.Publications;
import io.muster.node.time.RunClock;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.status.CountersReader;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Extends the recording of one snapshot by the records in a ring buffer, up to the message {@link #END}. Runs once, on
 * its own thread, because requests to the archive block.
 */
final class SnapshotRecorder implements Runnable
{
    /** Type of a message that contains a record. */
    static final int RECORD = 1;
    /** Type of the last message, which is empty. */
    static final int END = 2;

    private static final long PARK_NS = TimeUnit.MICROSECONDS.toNanos(100);
    /** Between two requests to the archive, which would otherwise occupy a processor. */
    private static final long REQUEST_PARK_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final int BATCH = 16;

    private final Supplier<AeronArchive> connect;
    private final SnapshotRecording recording;
    private final OneToOneRingBuffer records;
    private AeronArchive archive;
    private ExclusivePublication publication;
    private boolean isLast;
    private volatile boolean isStopped;
    private volatile boolean isComplete;
    private volatile Throwable failure;

    SnapshotRecorder(
        final Supplier<AeronArchive> connect, final SnapshotRecording recording, final OneToOneRingBuffer records)
    {
        this.connect = connect;
        this.recording = recording;
        this.records = records;
    }

    @Override
    public void run()
    {
        try (AeronArchive client = connect.get())
        {
            archive = client;
            await("the archive to finish Aeron's part", this::isRecordingStopped);
            await("a publication", this::isPublicationAdded);
            archive.extendRecording(
                recording.recordingId(), recording.channel(), recording.streamId(), SourceLocation.LOCAL, true);
            await("the recording", () -> counterId() != CountersReader.NULL_COUNTER_ID);
            copy();
            final int counterId = counterId();
            final CountersReader counters = countersReader();
            await("the archive to record everything",
                () -> counters.getCounterValue(counterId) >= publication.position());
            publication.close();
            await("the end of the recording", this::isRecordingStopped);
            isComplete = true;
        }
        catch (final Throwable ex)
        {
            failure = ex;
        }
    }

    private boolean isRecordingStopped()
    {
        return archive.getStopPosition(recording.recordingId()) >= recording.position();
    }

    /** The driver releases the session id of Aeron's publication some time after it was closed. */
    private boolean isPublicationAdded()
    {
        try
        {
            publication = archive.context().aeron().addExclusivePublication(recording.channel(), recording.streamId());
            return true;
        }
        catch (final RegistrationException isInUse)
        {
            return false;
        }
    }

    private int counterId()
    {
        return RecordingPos.findCounterIdBySession(countersReader(), recording.sessionId(), Aeron.NULL_VALUE);
    }

    private CountersReader countersReader()
    {
        return archive.context().aeron().countersReader();
    }

    private void copy()
    {
        while (!isLast)
        {
            if (records.read(this::onMessage, BATCH) == 0)
            {
                pause(PARK_NS);
            }
        }
    }

    private void onMessage(final int type, final MutableDirectBuffer buffer, final int offset, final int length)
    {
        isLast = type == END;
        while (!isLast && !isOffered(buffer, offset, length))
        {
            pause(PARK_NS);
        }
    }

    private boolean isOffered(final MutableDirectBuffer buffer, final int offset, final int length)
    {
        final long result = publication.offer(buffer, offset, length);
        if (result < 0 && !Publications.isRetryable(result))
        {
            throw new SnapshotException(
                "the archive does not accept the snapshot: " + Publication.errorString(result));
        }
        return result > 0;
    }

    private void await(final String what, final BooleanSupplier isReached)
    {
        final long startNs = RunClock.INSTANCE.nanoTime();
        while (!isReached.getAsBoolean())
        {
            if (RunClock.INSTANCE.nanoTime() - startNs > TIMEOUT_NS)
            {
                throw new SnapshotException("no snapshot was written, after waiting a minute for " + what);
            }
            archive.checkForErrorResponse();
            pause(REQUEST_PARK_NS);
        }
    }

    private void pause(final long ns)
    {
        LockSupport.parkNanos(ns);
        if (isStopped)
        {
            throw new SnapshotException("the replica stops");
        }
    }

    /** Ends the recorder at its next pause, so that the snapshot stays incomplete. Any thread may call this. */
    void stop()
    {
        isStopped = true;
    }

    /** True after the whole snapshot was recorded. Any thread may call this. */
    boolean isComplete()
    {
        return isComplete;
    }

    /** Returns the exception that ended this recorder, or null. Any thread may call this. */
    Throwable failure()
    {
        return failure;
    }
}
