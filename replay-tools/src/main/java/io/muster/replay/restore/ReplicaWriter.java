package io.muster.replay.restore;

import io.aeron.Aeron;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.CatalogView;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.cluster.service.SnapshotTaker;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.muster.master.engine.Engine;
import io.muster.master.recording.RecordingLayout;
import io.muster.master.recording.ReplicaFiles;
import io.muster.node.peer.Publications;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.agrona.concurrent.status.CountersReader;

import java.io.File;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Writes the files of a replica that has a snapshot and an empty log. A real archive records them, so they have the
 * format that a replica expects.
 */
public final class ReplicaWriter implements AutoCloseable
{
    private static final String CONTROL_CHANNEL = "aeron:ipc?term-length=64k";
    private static final int SNAPSHOT_TERM_BYTES = 4 << 20;
    private static final int SNAPSHOT_MTU = 65_504;
    private static final int MODULE_STREAM = 107;
    private static final int SERVICE_STREAM = 106;
    private static final int SYNC_LEVEL = 2;

    private final IdleStrategy idle = YieldingIdleStrategy.INSTANCE;
    private final Path dir;
    private final MediaDriver driver;
    private final Archive archive;
    private final AeronArchive client;

    /**
     * Launches an archive.
     *
     * @param dir          becomes the directory of a replica.
     * @param segmentBytes size of the log's files.
     */
    public ReplicaWriter(final Path dir, final int segmentBytes)
    {
        this.dir = dir;
        final String aeronDir = CommonContext.generateRandomDirName();
        driver = MediaDriver.launch(new MediaDriver.Context()
            .aeronDirectoryName(aeronDir)
            .threadingMode(ThreadingMode.SHARED)
            .timerIntervalNs(TimeUnit.MILLISECONDS.toNanos(20))
            .dirDeleteOnShutdown(true));
        archive = Archive.launch(new Archive.Context()
            .aeronDirectoryName(aeronDir)
            .archiveDir(dir.resolve("archive").toFile())
            .controlChannelEnabled(false)
            .archiveClientContext(new AeronArchive.Context().controlResponseChannel(CONTROL_CHANNEL))
            .localControlChannel(CONTROL_CHANNEL)
            .replicationChannel("aeron:udp?endpoint=localhost:0")
            .recordingEventsEnabled(false)
            .threadingMode(ArchiveThreadingMode.SHARED)
            .fileSyncLevel(SYNC_LEVEL)
            .catalogFileSyncLevel(SYNC_LEVEL)
            .segmentFileLength(segmentBytes)
            .recordChecksum(Checksums.crc32c()));
        client = AeronArchive.connect(new AeronArchive.Context()
            .aeronDirectoryName(aeronDir)
            .controlRequestChannel(CONTROL_CHANNEL)
            .controlResponseChannel(CONTROL_CHANNEL)
            .controlRequestStreamId(archive.context().localControlStreamId()));
    }

    /**
     * Writes everything.
     *
     * @param log whose term length the new log has; it is fixed once there is a log.
     * @param mtu of that log.
     */
    public void write(final Engine engine, final NewHistory history, final RecordingLayout log, final int mtu)
    {
        final long logId = record(new ChannelUriStringBuilder().media("ipc").mtu(mtu)
            .initialPosition(history.position(), 0, log.termBytes()).build(),
            RecordingLayout.LOG_STREAM, (empty) -> {});
        final String channel = new ChannelUriStringBuilder().media("ipc").alias("snapshot")
            .termLength(SNAPSHOT_TERM_BYTES).mtu(SNAPSHOT_MTU).build();
        final long serviceId = record(channel, SERVICE_STREAM, (publication) ->
        {
            mark(publication, ClusteredServiceContainer.Configuration.SNAPSHOT_TYPE_ID, history);
            engine.writeSnapshot((buffer, offset, length) -> offer(publication, buffer, offset, length));
        });
        final long moduleId = record(channel, MODULE_STREAM, (publication) ->
            mark(publication, ConsensusModule.Configuration.SNAPSHOT_TYPE_ID, history));
        list(history, logId, moduleId, serviceId);
    }

    /** Writes Aeron's part of a snapshot, without any sessions. */
    private void mark(final ExclusivePublication publication, final long typeId, final NewHistory history)
    {
        final SnapshotTaker taker = new SnapshotTaker(publication, idle, null);
        taker.markBegin(typeId, history.position(), history.termId(), 0, TimeUnit.MILLISECONDS, 0);
        taker.markEnd(typeId, history.position(), history.termId(), 0, TimeUnit.MILLISECONDS, 0);
    }

    private void offer(
        final ExclusivePublication publication, final DirectBuffer buffer, final int offset, final int length)
    {
        long result = publication.offer(buffer, offset, length);
        while (result < 0)
        {
            if (!Publications.isRetryable(result))
            {
                throw new IllegalStateException("the archive has stopped: " + Publication.errorString(result));
            }
            client.checkForErrorResponse();
            idle.idle();
            result = publication.offer(buffer, offset, length);
        }
    }

    /** Records what a writer sends. @return the recording's id. */
    private long record(final String channel, final int streamId, final Consumer<ExclusivePublication> writer)
    {
        final Aeron aeron = client.context().aeron();
        final CountersReader counters = aeron.countersReader();
        final long recordingId;
        final long end;
        try (ExclusivePublication publication = aeron.addExclusivePublication(channel, streamId))
        {
            client.startRecording(
                channel + "|session-id=" + publication.sessionId(), streamId, SourceLocation.LOCAL, true);
            int counterId = CountersReader.NULL_COUNTER_ID;
            while (counterId == CountersReader.NULL_COUNTER_ID)
            {
                client.checkForErrorResponse();
                idle.idle();
                counterId = RecordingPos.findCounterIdBySession(counters, publication.sessionId(), client.archiveId());
            }
            recordingId = RecordingPos.getRecordingId(counters, counterId);
            writer.accept(publication);
            end = publication.position();
            while (counters.getCounterValue(counterId) < end)
            {
                client.checkForErrorResponse();
                idle.idle();
            }
        }
        while (client.getStopPosition(recordingId) != end)
        {
            idle.idle();
        }
        return recordingId;
    }

    private void list(final NewHistory history, final long logId, final long moduleId, final long serviceId)
    {
        final File clusterDir = dir.resolve("cluster").toFile();
        IoUtil.ensureDirectoryExists(clusterDir, "cluster");
        try (RecordingLog list = new RecordingLog(clusterDir, true))
        {
            list.appendTerm(logId, history.termId(), history.position(), history.timeMs());
            list.appendSnapshot(serviceId, history.termId(), history.position(), history.position(),
                history.timeMs(), 0);
            list.appendSnapshot(moduleId, history.termId(), history.position(), history.position(),
                history.timeMs(), ConsensusModule.Configuration.SERVICE_ID);
            list.force(SYNC_LEVEL);
        }
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(client, archive, driver);
    }

    /** Returns the MTU with which the log of a replica was recorded. */
    public static int mtuOf(final ReplicaFiles files)
    {
        final File archiveDir = files.dir().resolve("archive").toFile();
        final int[] mtu = new int[1];
        CatalogView.listRecording(archiveDir, files.log().recordingId(), (control, correlation, id, startedMs,
            stoppedMs, start, stop, initialTermId, segmentBytes, termBytes, mtuBytes, sessionId, streamId, stripped,
            channel, source) -> mtu[0] = mtuBytes);
        return mtu[0];
    }
}
