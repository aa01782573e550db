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
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;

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
    private long lastModifiedMs;
    private boolean hasFailed;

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

    /** Pauses after a failure. The runner of an agent does not, so a lasting failure would take a whole processor. */
    @Override
    public int doWork()
    {
        if (hasFailed)
        {
            hasFailed = false;
            return 0;
        }
        hasFailed = true;
        final int work = purgeIfChanged();
        hasFailed = false;
        return work;
    }

    /** Purges if a snapshot or a term was added since the last call, and all snapshots are complete. */
    private int purgeIfChanged()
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
        final Map<Long, RecordingLayout> recordings = RecordingLayout.all(archive);
        final List<SnapshotPair> stored = snapshots.snapshots().stream().filter((it) -> recordings.containsKey(
            it.service().recordingId()) || recordings.containsKey(it.consensusModule().recordingId())).toList();
        final List<SnapshotPair> retained = new ArrayList<>();
        for (final SnapshotPair snapshot : stored)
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
            stored.stream().filter((it) -> it.position() < position)
                .forEach((it) -> purgeSnapshot(archive, it, recordings));
            purgeUnlisted(archive, stored.stream().filter((it) -> it.position() >= position).toList(), recordings);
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

    /** @param recordings of the archive; the purged ones are removed. */
    private void purgeSnapshot(
        final AeronArchive archive, final SnapshotPair snapshot, final Map<Long, RecordingLayout> recordings)
    {
        // The service's part first: the consensus module's part alone does not count as a snapshot.
        LongStream.of(snapshot.service().recordingId(), snapshot.consensusModule().recordingId())
            .filter((id) -> recordings.remove(id) != null).forEach(archive::purgeRecording);
        valid.remove(snapshot.position());
        corrupt.remove(snapshot.position());
        counters.snapshots.increment();
    }

    /** Purges the parts of interrupted and invalidated snapshots that were recorded before all that are kept. */
    private static void purgeUnlisted(
        final AeronArchive archive, final List<SnapshotPair> kept, final Map<Long, RecordingLayout> recordings)
    {
        final long firstId = kept.stream()
            .mapToLong((it) -> Math.min(it.service().recordingId(), it.consensusModule().recordingId()))
            .min().orElseThrow();
        recordings.values().stream()
            .filter((it) -> it.recordingId() < firstId && it.streamId() != RecordingLayout.LOG_STREAM)
            .filter((it) -> it.stopPosition() != AeronArchive.NULL_POSITION)
            .forEach((it) -> archive.purgeRecording(it.recordingId()));
    }

    @Override
    public String roleName()
    {
        return "purge";
    }
}
