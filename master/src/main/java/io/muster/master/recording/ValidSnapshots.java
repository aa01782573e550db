package io.muster.master.recording;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.RecordingLog.Entry;
import io.aeron.cluster.RecordingLog.Snapshot;

import java.io.File;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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
            return of(log.entries(), log.findLastTermRecordingId());
        }
    }

    /** Pairs the entries of a recording log, in one pass. The service's part is listed before the module's. */
    public static ValidSnapshots of(final Iterable<Entry> entries, final long logRecordingId)
    {
        final Map<Long, Snapshot> services = new HashMap<>();
        final List<SnapshotPair> snapshots = new ArrayList<>();
        for (final Entry entry : entries)
        {
            if (isSnapshotOf(SERVICE_ID, entry))
            {
                services.putIfAbsent(entry.logPosition, snapshot(entry));
            }
            else if (isSnapshotOf(MODULE_ID, entry) && services.containsKey(entry.logPosition))
            {
                snapshots.add(new SnapshotPair(snapshot(entry), services.get(entry.logPosition)));
            }
        }
        snapshots.sort(Comparator.comparingLong(SnapshotPair::position).reversed());
        return new ValidSnapshots(logRecordingId, snapshots);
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
