package io.muster.master.recovery;

import io.muster.node.status.Counters;
import org.agrona.concurrent.status.AtomicCounter;

/** The counters of {@link PurgeAgent}, updated by its thread. */
public final class PurgeCounters
{
    final AtomicCounter logStart;
    final AtomicCounter segments;
    final AtomicCounter snapshotPosition;
    final AtomicCounter snapshotBytes;
    final AtomicCounter snapshots;
    final AtomicCounter corrupt;
    final AtomicCounter postponed;

    public PurgeCounters(final Counters counters)
    {
        logStart = counters.counter(
            "log_start_position", "first position of the log on this disk; -1 before it is known");
        logStart.setRelease(-1);
        snapshotPosition = counters.counter(
            "snapshot_position", "log position of the newest snapshot that was read back and is intact");
        snapshotBytes = counters.counter("snapshot_bytes", "size of that snapshot");
        segments = counters.counter("log_segments_purged_total", "deleted files of the log");
        snapshots = counters.counter("snapshots_purged_total", "deleted snapshots");
        corrupt = counters.counter("snapshots_damaged_total", "snapshots that were corrupt when read back");
        postponed = counters.counter("purges_postponed_total", "purges postponed because the log was being read");
    }
}
