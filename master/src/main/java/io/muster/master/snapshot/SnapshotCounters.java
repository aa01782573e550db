package io.muster.master.snapshot;

import io.muster.node.status.Counters;
import org.agrona.concurrent.status.AtomicCounter;

/** The counters of {@link BackgroundSnapshot}, updated by the service's thread. */
public final class SnapshotCounters
{
    /** Counts complete snapshots. */
    public final AtomicCounter completed;
    /** Is 1 from the beginning of a snapshot until it is complete. */
    public final AtomicCounter unfinished;
    final AtomicCounter tookMs;

    /** Adds the counters to the status page. */
    public SnapshotCounters(final Counters counters)
    {
        completed = counters.counter("snapshots_total", "complete snapshots of this replica");
        unfinished = counters.counter("snapshot_unfinished", "1 while this replica writes a snapshot");
        tookMs = counters.counter("snapshot_ms", "duration of the latest snapshot, in the background");
    }
}
