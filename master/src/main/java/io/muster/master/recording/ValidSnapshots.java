package io.muster.master.recording;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.RecordingLog.Entry;
import io.aeron.cluster.RecordingLog.Snapshot;

import java.io.File;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The valid snapshots of a recording log, newest first, and the recording id of the log itself. */
public record ValidSnapshots(long logRecordingId, List<SnapshotPair> snapshots)
{
    private static final int MODULE_ID = ConsensusModule.Configuration.SERVICE_ID;
    private static final int SERVICE_ID = 0;

    /** A snapshot: the recordings of the consensus module and of the service. */
    public record SnapshotPair(Snapshot consensusModule, Snapshot service)
    {
        /** Returns the log position of the snapshot. */
        public long position()
        {
            return consensusModule.logPosition();
        }
    }

    /** Reads the recording log of a directory, which may be in use. */
    public static ValidSnapshots of(final File clusterDir)
    {
        try (RecordingLog log = new RecordingLog(clusterDir, false))
        {
            final List<SnapshotPair> snapshots = new ArrayList<>();
            for (final Entry entry : log.entries())
            {
                if (isSnapshotOf(MODULE_ID, entry))
                {
                    log.entries().stream()
                        .filter((it) -> isSnapshotOf(SERVICE_ID, it) && it.logPosition == entry.logPosition)
                        .findFirst()
                        .ifPresent((it) -> snapshots.add(new SnapshotPair(snapshot(entry), snapshot(it))));
                }
            }
            snapshots.sort(Comparator.comparingLong(SnapshotPair::position).reversed());
            return new ValidSnapshots(log.findLastTermRecordingId(), snapshots);
        }
    }

    private static boolean isSnapshotOf(final int serviceId, final Entry entry)
    {
        return entry.isValid && entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT && entry.serviceId == serviceId;
    }

    private static Snapshot snapshot(final Entry entry)
    {
        return new Snapshot(
            entry.recordingId,
            entry.leadershipTermId,
            entry.termBaseLogPosition,
            entry.logPosition,
            entry.timestamp,
            entry.serviceId);
    }
}
