package io.muster.master.recovery;

import io.aeron.Aeron;
import io.aeron.archive.checksum.Checksum;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.RecordingLog;
import io.muster.master.recording.CorruptionException;
import io.muster.master.recording.RecordingLayout;
import io.muster.master.recording.ValidSnapshots;
import io.muster.master.recording.ValidSnapshots.SnapshotPair;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.Agent;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Deletes files that recovery can no longer need. It reads each new snapshot back and retains the newest valid ones,
 * with the log since the oldest of them. Corrupt snapshots do not count, so they never cause a valid one to be deleted.
 * The agent has its own thread. It only reads the recording log, and the archive does the deleting.
 */
public final class PurgeAgent implements Agent
{
    private final File clusterDir;
    private final int retainedMax;
    private final Supplier<AeronArchive> connect;
    private final BooleanSupplier isSnapshotUnfinished;
    private final PurgeCounters counters;
    private final SnapshotVerifier check;
    private final LongHashSet valid = new LongHashSet();
    private final LongHashSet corrupt = new LongHashSet();
    private final LongHashSet purged = new LongHashSet();
    private long lastModifiedMs;

    /**
     * @param retainedMax snapshots to retain; 0: all, and the whole log.
     * @param checksum    with which the archive records; null: none.
     * @param connect     supplies a client of this replica's archive.
     * @param isSnapshotUnfinished is true while this replica writes a snapshot, which is then in the recording log.
     */
    public PurgeAgent(
        final File clusterDir,
        final File archiveDir,
        final int retainedMax,
        final Checksum checksum,
        final Supplier<AeronArchive> connect,
        final BooleanSupplier isSnapshotUnfinished,
        final PurgeCounters counters)
    {
        this.clusterDir = clusterDir;
        this.retainedMax = retainedMax;
        this.connect = connect;
        this.isSnapshotUnfinished = isSnapshotUnfinished;
        this.counters = counters;
        check = new SnapshotVerifier(archiveDir, checksum);
    }

    /** Purges if a snapshot or a term was added since the last call, and all snapshots are complete. */
    @Override
    public int doWork()
    {
        final long changedMs = new File(clusterDir, RecordingLog.RECORDING_LOG_FILE_NAME).lastModified();
        if (changedMs == lastModifiedMs)
        {
            return 0;
        }
        final ValidSnapshots snapshots = ValidSnapshots.of(clusterDir);
        if (isSnapshotUnfinished.getAsBoolean())
        {
            return 0;
        }
        if (snapshots.logRecordingId() != Aeron.NULL_VALUE)
        {
            try (AeronArchive archive = connect.get())
            {
                purge(archive, snapshots);
            }
        }
        lastModifiedMs = changedMs;
        return 1;
    }

    private void purge(final AeronArchive archive, final ValidSnapshots snapshots)
    {
        final List<SnapshotPair> retained = new ArrayList<>();
        for (final SnapshotPair snapshot : snapshots.snapshots())
        {
            if (retained.size() < Math.max(1, retainedMax) && isValid(archive, snapshot))
            {
                retained.add(snapshot);
            }
        }
        if (!retained.isEmpty())
        {
            report(archive, retained.get(0));
        }
        if (retainedMax > 0 && retained.size() == retainedMax)
        {
            final long position = retained.get(retainedMax - 1).position();
            purgeLog(archive, snapshots.logRecordingId(), position);
            snapshots.snapshots().stream()
                .filter((it) -> it.position() < position)
                .forEach((it) -> purgeSnapshot(archive, it));
        }
        counters.logStart.setRelease(RecordingLayout.of(archive, snapshots.logRecordingId()).startPosition());
    }

    private void report(final AeronArchive archive, final SnapshotPair newest)
    {
        counters.snapshotBytes.setRelease(bytesOf(archive, newest.consensusModule().recordingId()) +
            bytesOf(archive, newest.service().recordingId()));
        counters.snapshotPosition.setRelease(newest.position());
    }

    private static long bytesOf(final AeronArchive archive, final long recordingId)
    {
        final RecordingLayout recording = RecordingLayout.of(archive, recordingId);
        return recording.stopPosition() - recording.startPosition();
    }

    private boolean isValid(final AeronArchive archive, final SnapshotPair snapshot)
    {
        if (valid.contains(snapshot.position()) || corrupt.contains(snapshot.position()))
        {
            return valid.contains(snapshot.position());
        }
        try
        {
            check.check(archive, snapshot.consensusModule(), snapshot.service());
            return valid.add(snapshot.position());
        }
        catch (final CorruptionException corruption)
        {
            counters.corrupt.increment();
            corrupt.add(snapshot.position());
            return false;
        }
    }

    private void purgeLog(final AeronArchive archive, final long recordingId, final long position)
    {
        final RecordingLayout log = RecordingLayout.of(archive, recordingId);
        final long start = AeronArchive.segmentFileBasePosition(
            log.startPosition(), position, log.termBytes(), log.segmentBytes());
        if (start <= log.startPosition())
        {
            return;
        }
        try
        {
            counters.segments.getAndAddRelease(archive.purgeSegments(recordingId, start));
        }
        catch (final ArchiveException isRead)
        {
            // Another replica is catching up from these files. The next snapshot triggers another attempt.
            counters.postponed.increment();
        }
    }

    private void purgeSnapshot(final AeronArchive archive, final SnapshotPair snapshot)
    {
        if (purged.add(snapshot.position()))
        {
            // The service's part first: the consensus module's part alone does not count as a snapshot.
            purge(archive, snapshot.service().recordingId());
            purge(archive, snapshot.consensusModule().recordingId());
            counters.snapshots.increment();
        }
    }

    private static void purge(final AeronArchive archive, final long recordingId)
    {
        if (archive.listRecording(recordingId, RecordingLayout.listener((recording) -> {})) > 0)
        {
            archive.purgeRecording(recordingId);
        }
    }

    @Override
    public String roleName()
    {
        return "purge";
    }
}
