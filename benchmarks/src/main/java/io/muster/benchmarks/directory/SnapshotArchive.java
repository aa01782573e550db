package io.muster.benchmarks.directory;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.checksum.Checksum;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.muster.master.recording.RecordedMessageReader;
import io.muster.master.recording.RecordingLayout;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** A media driver and an archive with the settings of a replica, for snapshots of the measured directories. */
final class SnapshotArchive implements AutoCloseable
{
    private static final String CHANNEL = "aeron:ipc?alias=snapshot|term-length=4m|mtu=65504";
    private static final String CONTROL = "aeron:ipc?term-length=64k";
    private static final int STREAM_ID = 106;
    private static final int AERON_BYTES = 100;

    private final Path dir;
    private final String aeronDir = CommonContext.generateRandomDirName();
    private final Checksum checksum = Checksums.crc32c();
    private final MediaDriver driver;
    private final Archive server;
    private final AeronArchive client;

    /** @param dir receives the recordings. */
    SnapshotArchive(final Path dir)
    {
        this.dir = dir;
        driver = MediaDriver.launch(new MediaDriver.Context()
            .aeronDirectoryName(aeronDir)
            .threadingMode(ThreadingMode.SHARED)
            .timerIntervalNs(TimeUnit.MILLISECONDS.toNanos(20))
            .dirDeleteOnShutdown(true));
        server = Archive.launch(new Archive.Context()
            .aeronDirectoryName(aeronDir)
            .archiveDir(dir.toFile())
            .controlChannel("aeron:udp?endpoint=127.0.0.1:0")
            .localControlChannel(CONTROL)
            .recordingEventsEnabled(false)
            .replicationChannel("aeron:udp?endpoint=127.0.0.1:0")
            .threadingMode(ArchiveThreadingMode.SHARED)
            .fileSyncLevel(1)
            .catalogFileSyncLevel(1)
            .recordChecksum(checksum));
        client = connect();
    }

    /** Returns a new client, for any thread. */
    AeronArchive connect()
    {
        return AeronArchive.connect(clientContext()
            .aeron(Aeron.connect(new Aeron.Context().aeronDirectoryName(aeronDir)))
            .ownsAeronClient(true));
    }

    private static AeronArchive.Context clientContext()
    {
        return new AeronArchive.Context()
            .controlRequestChannel(CONTROL)
            .controlResponseChannel(CONTROL)
            .controlRequestStreamId(AeronArchive.Configuration.localControlStreamId());
    }

    /**
     * Begins a recording as Aeron Cluster does for a snapshot: with a new session at the archive, and a message of its
     * own.
     *
     * @param begin receives the publication and the driver's counters, and begins the service's part.
     * @return the recording's id.
     */
    long begin(final BiConsumer<ExclusivePublication, CountersReader> begin)
    {
        final Aeron aeron = client.context().aeron();
        try (AeronArchive archive = AeronArchive.connect(clientContext().aeron(aeron).ownsAeronClient(false));
            ExclusivePublication publication = aeron.addExclusivePublication(CHANNEL, STREAM_ID))
        {
            archive.startRecording(
                CHANNEL + "|session-id=" + publication.sessionId(), STREAM_ID, SourceLocation.LOCAL, true);
            final CountersReader counters = aeron.countersReader();
            int counterId = CountersReader.NULL_COUNTER_ID;
            while (counterId == CountersReader.NULL_COUNTER_ID)
            {
                Thread.yield();
                counterId = RecordingPos.findCounterIdBySession(counters, publication.sessionId(), Aeron.NULL_VALUE);
            }
            while (publication.offer(new UnsafeBuffer(new byte[AERON_BYTES])) < 0)
            {
                Thread.yield();
            }
            begin.accept(publication, counters);
            while (counters.getCounterValue(counterId) < publication.position())
            {
                Thread.yield();
            }
            return RecordingPos.getRecordingId(counters, counterId);
        }
    }

    /** Returns the length of a complete recording in bytes. */
    long bytes(final long recordingId)
    {
        return RecordingLayout.of(client, recordingId).stopPosition();
    }

    /** Reads the service's part of a recording. */
    void read(final long recordingId, final RecordedMessageReader.Listener listener)
    {
        final RecordingLayout recording = RecordingLayout.of(client, recordingId);
        final RecordedMessageReader messages = new RecordedMessageReader(dir.toFile(), checksum);
        messages.begin(recording, recording.startPosition());
        messages.next();
        while (messages.next())
        {
            listener.onMessage(messages.buffer(), messages.offset(), messages.length());
        }
    }

    /** Deletes a recording. */
    void purge(final long recordingId)
    {
        client.purgeRecording(recordingId);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(client, server, driver);
    }
}
