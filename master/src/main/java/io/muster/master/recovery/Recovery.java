package io.muster.master.recovery;

import io.aeron.Aeron;
import io.aeron.archive.checksum.Checksum;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.RecordingDescriptorConsumer;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.RecordingLog.RecoveryPlan;
import io.aeron.cluster.RecordingLog.Snapshot;
import io.muster.master.engine.Engine;
import io.muster.master.engine.snapshot.SnapshotException;
import io.muster.master.recording.AeronSnapshotVerifier;
import io.muster.master.recording.CorruptionException;
import io.muster.master.recording.EngineSnapshotLoader;
import io.muster.master.recording.RecordingLayout;
import io.muster.master.recording.RecordedMessageReader;
import io.muster.master.recording.ValidSnapshots;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.File;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Restores the engine from the newest valid snapshot. A corrupt one is marked invalid in Aeron's recording log, the
 * consensus module's part together with the service's, so that Aeron starts from the same position as the engine.
 */
public final class Recovery
{
    private static final int SERVICES = 1;
    /** Entries of Aeron's recording log are aligned to this. */
    private static final int RECORD_BYTES = 64;
    /** These marks are rare and must survive a power failure, like votes. */
    private static final int SYNC_LEVEL = 1;

    private final File clusterDir;
    private final File archiveDir;
    private final Supplier<Engine> newEngine;
    private final Consumer<String> warnings;
    private final RecordedMessageReader messages;
    private final RecordingLogRepair recordingLogRepair;

    /**
     * @param checksum  with which the archive records; null: none.
     * @param newEngine creates an empty engine.
     * @param warnings  receives an error code and a sentence for each rejected snapshot or repaired file.
     */
    public Recovery(
        final File clusterDir,
        final File archiveDir,
        final Checksum checksum,
        final Supplier<Engine> newEngine,
        final Consumer<String> warnings)
    {
        this.clusterDir = clusterDir;
        this.archiveDir = archiveDir;
        this.newEngine = newEngine;
        this.warnings = warnings;
        messages = new RecordedMessageReader(archiveDir, checksum);
        recordingLogRepair = new RecordingLogRepair(clusterDir, new LogVerifier(archiveDir, checksum), warnings);
    }

    /**
     * Restores the engine. Nothing else may use the cluster's directory during the call.
     *
     * @param trustedPosition position after which snapshots are rejected as corrupt.
     * @throws CodedException SNAPSHOT_TOO_NEW if a later build wrote the newest snapshot, or SNAPSHOT_INCOMPATIBLE if
     *                        it was written without checksums: it stays valid; STATE_LOST if neither a snapshot nor
     *                        the whole log is left; FILES_CORRUPT if the log since the snapshot is corrupt.
     */
    public RestoredState restore(final AeronArchive archive, final long trustedPosition)
    {
        final File file = new File(clusterDir, RecordingLog.RECORDING_LOG_FILE_NAME);
        if (!file.exists())
        {
            return new RestoredState(newEngine.get(), 0);
        }
        refuseTruncated(file);
        try (RecordingLog log = new RecordingLog(clusterDir, false))
        {
            refuseUnknownLog(archive, log);
            while (true)
            {
                final RecoveryPlan plan = log.createRecoveryPlan(archive, SERVICES, Aeron.NULL_VALUE);
                refuseGap(archive, plan);
                try
                {
                    refuseInvalidated(plan.snapshots(), trustedPosition);
                    return checked(restore(archive, plan.snapshots()), archive, log, plan.snapshots());
                }
                catch (final SnapshotException.LaterVersion later)
                {
                    throw refusal(ErrorCode.SNAPSHOT_TOO_NEW, plan.snapshots(), later,
                        "start the build that wrote it, or a later one");
                }
                catch (final SnapshotException.Incomplete interrupted)
                {
                    // The replica stopped while it wrote this snapshot, which is no error.
                    invalidateLatest(log);
                }
                catch (final CorruptionException | SnapshotException corruption)
                {
                    invalidateLatest(log);
                    warnings.accept(ErrorCode.SNAPSHOT_CORRUPT.code() + " " + sentence(plan.snapshots(), corruption) +
                        "; it is marked invalid, and an older snapshot or the whole log is used instead");
                }
            }
        }
    }

    private static void invalidateLatest(final RecordingLog log)
    {
        log.invalidateLatestSnapshot();
        log.force(SYNC_LEVEL);
    }

    /** Returns the end position of the log on this disk, or {@link Long#MAX_VALUE} if the archive does not have it. */
    public static long logEnd(final File clusterDir, final AeronArchive archive)
    {
        final long[] end = new long[]{ Long.MAX_VALUE };
        final long recordingId = ValidSnapshots.of(clusterDir).logRecordingId();
        if (recordingId != Aeron.NULL_VALUE)
        {
            archive.listRecording(
                recordingId, RecordingLayout.listener((recording) -> end[0] = recording.stopPosition()));
        }
        return end[0] < 0 ? Long.MAX_VALUE : end[0];
    }

    private RestoredState checked(
        final RestoredState restored, final AeronArchive archive, final RecordingLog log,
            final List<Snapshot> snapshots)
    {
        try
        {
            final long listedId = log.findLastTermRecordingId();
            final RecordingLayout last = listedId == Aeron.NULL_VALUE ? RecordingLayout.lastLog(archiveDir) : null;
            if (listedId != Aeron.NULL_VALUE || last != null)
            {
                recordingLogRepair.repair(
                    log,
                    RecordingLayout.of(archive, last == null ? listedId : last.recordingId()),
                    snapshots.isEmpty() ? null : snapshots.get(0));
            }
            return restored;
        }
        catch (final CorruptionException corruption)
        {
            throw new CodedException(
                ErrorCode.FILES_CORRUPT, "the log cannot be continued: " + corruption.getMessage(), corruption);
        }
    }

    /** An entry that Aeron appended after a partial one could not be read again. */
    private static void refuseTruncated(final File file)
    {
        if (file.length() % RECORD_BYTES != 0)
        {
            throw new CodedException(
                ErrorCode.FILES_CORRUPT, file + " is truncated in the middle of an entry, at " + file.length());
        }
    }

    /** Refuses a cluster directory whose log is in another archive. */
    private void refuseUnknownLog(final AeronArchive archive, final RecordingLog log)
    {
        final long recordingId = log.findLastTermRecordingId();
        final RecordingDescriptorConsumer ignored = RecordingLayout.listener((recording) -> {});
        if (recordingId != Aeron.NULL_VALUE && archive.listRecording(recordingId, ignored) == 0)
        {
            throw stateLost("the archive does not have the log of " + clusterDir + ", recording " + recordingId);
        }
    }

    private static void refuseInvalidated(final List<Snapshot> snapshots, final long trustedPosition)
    {
        if (!snapshots.isEmpty() && snapshots.get(0).logPosition() > trustedPosition)
        {
            throw new CorruptionException("two other replicas have contradicted this one since; its results are known" +
                " to be correct only up to position " + trustedPosition);
        }
    }

    /** Refuses a log that begins after the restored position, because the entries in between are lost. */
    private void refuseGap(final AeronArchive archive, final RecoveryPlan plan)
    {
        final long position = plan.snapshots().isEmpty() ? 0 : plan.snapshots().get(0).logPosition();
        if (plan.log() != null && RecordingLayout.of(archive, plan.log().recordingId()).startPosition() > position)
        {
            throw stateLost("no snapshot in " + clusterDir + " reaches the beginning of the log");
        }
    }

    /** The remedy mentions the leader because a replica without a log may vote for one that lacks committed entries. */
    private static CodedException stateLost(final String what)
    {
        return new CodedException(ErrorCode.STATE_LOST, what + "; stop another follower, copy its directories archive" +
            " and cluster over those of this replica, and start both; or empty this replica's directories, if the" +
            " logs of the others go back to position 0; the leader must keep running until this replica has caught up");
    }

    private RestoredState restore(final AeronArchive archive, final List<Snapshot> snapshots)
    {
        final Engine engine = newEngine.get();
        if (snapshots.isEmpty())
        {
            return new RestoredState(engine, 0);
        }
        if (snapshots.size() != 1 + SERVICES)
        {
            throw new CorruptionException("the recording log has " + snapshots.size() + " parts of it instead of two");
        }

        final Snapshot moduleSnapshot = snapshots.get(0);
        final AeronSnapshotVerifier module = new AeronSnapshotVerifier(moduleSnapshot,
            ConsensusModule.Configuration.SNAPSHOT_TYPE_ID);
        messages.read(RecordingLayout.of(archive, moduleSnapshot.recordingId()), module);
        module.finish();

        final EngineSnapshotLoader service = new EngineSnapshotLoader(snapshots.get(1), engine);
        messages.read(RecordingLayout.of(archive, snapshots.get(1).recordingId()), service);
        service.finish();
        return new RestoredState(engine, moduleSnapshot.logPosition());
    }

    private static CodedException refusal(
        final ErrorCode error, final List<Snapshot> snapshots, final Exception reason, final String remedy)
    {
        return new CodedException(error, sentence(snapshots, reason) + "; it stays valid; " + remedy, reason);
    }

    private static String sentence(final List<Snapshot> snapshots, final Exception reason)
    {
        return "the snapshot at position " + snapshots.get(0).logPosition() + " (recordings " +
            snapshots.stream().map(Snapshot::recordingId).toList() + ") cannot be restored: " + reason.getMessage();
    }
}
