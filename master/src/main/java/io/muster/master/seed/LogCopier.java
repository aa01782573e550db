package io.muster.master.seed;

import io.aeron.cluster.ClusterBackup;
import io.aeron.cluster.ClusterBackupEventsListener;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.ClusterMarkFile;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.IoUtil;

import java.io.File;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongPredicate;

/**
 * A copy of another replica's newest snapshot and its log since, made by Aeron's ClusterBackup. The backup's thread
 * writes the fields, and the startup thread reads them.
 */
public final class LogCopier implements ClusterBackupEventsListener
{
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(5);
    /** Time without progress after which the copy has failed. */
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private final File archiveDir;
    private volatile long logPosition = -1;
    private volatile Exception failure;

    /** @param archiveDir of the archive that receives the copy. */
    public LogCopier(final File archiveDir)
    {
        this.archiveDir = archiveDir;
    }

    /**
     * Copies until a condition holds.
     *
     * @param isComplete receives the position up to which the log was copied; -1 while the snapshot is copied.
     * @throws CodedException COPY_STALLED if there is no progress for too long.
     */
    public void run(final ClusterBackup.Context context, final LongPredicate isComplete)
    {
        final File mark = new File(context.clusterDir(), ClusterMarkFile.FILENAME);
        try (ClusterBackup backup = ClusterBackup.launch(context.eventsListener(this)))
        {
            long lastBytes = -1;
            long lastChangeNs = System.nanoTime();
            while (!isComplete.test(logPosition))
            {
                LockSupport.parkNanos(POLL_NS);
                final long bytes = bytesCopied();
                if (bytes != lastBytes)
                {
                    lastBytes = bytes;
                    lastChangeNs = System.nanoTime();
                }
                else if (System.nanoTime() - lastChangeNs > TIMEOUT_NS)
                {
                    throw new CodedException(ErrorCode.COPY_STALLED, "nothing more of the log was copied for " +
                        TimeUnit.NANOSECONDS.toSeconds(TIMEOUT_NS) + " s, in " + backup.context().clusterDir() +
                        ", at position " + logPosition, failure);
                }
            }
        }
        // The consensus module would not accept the mark file of a backup as its own.
        IoUtil.deleteIfExists(mark);
    }

    private long bytesCopied()
    {
        long bytes = logPosition;
        final File[] files = archiveDir.listFiles();
        for (final File file : files == null ? new File[0] : files)
        {
            bytes += file.length();
        }
        return bytes;
    }

    @Override
    public void onBackupQuery()
    {
        // The status page has already shown that the replica responds.
    }

    @Override
    public void onPossibleFailure(final Exception ex)
    {
        // The backup retries by itself.
        failure = ex;
    }

    @Override
    public void onBackupResponse(
        final ClusterMember[] members, final ClusterMember source, final List<RecordingLog.Snapshot> snapshots)
    {
        // Progress is measured by the size of the files.
    }

    @Override
    public void onUpdatedRecordingLog(final RecordingLog log, final List<RecordingLog.Snapshot> snapshots)
    {
        // The snapshots are complete, and the log follows.
    }

    @Override
    public void onLiveLogProgress(final long recordingId, final long counterId, final long position)
    {
        logPosition = position;
    }
}
