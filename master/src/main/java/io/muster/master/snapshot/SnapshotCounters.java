package io.muster.master.snapshot;

import io.muster.node.metrics.DurationHistogram;
import io.muster.node.status.Counters;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The counters of {@link BackgroundSnapshot}, updated by the service's thread. */
public final class SnapshotCounters
{
    /** Counts complete snapshots. */
    public final AtomicCounter completed;
    /** Is 1 from the beginning of a snapshot until it is complete. */
    public final AtomicCounter unfinished;
    private final AtomicCounter tookMs;
    private final DurationHistogram durations;
    private final AtomicLong completedS;

    /** Adds the counters to the status page. */
    public SnapshotCounters(final Counters counters)
    {
        completed = counters.counter("snapshots_total", "complete snapshots of this replica");
        unfinished = counters.counter("snapshot_unfinished", "1 while this replica writes a snapshot");
        tookMs = counters.counter("snapshot_ms", "duration of the latest snapshot, in the background");
        durations = counters.histogram("muster_master_snapshot_seconds", "duration of snapshots, in the background");
        completedS = counters.sample("muster_master_snapshot_last_success_timestamp_seconds",
            "end of the latest snapshot of this process; 0 before the first");
    }

    void onCompleted(final long durationNs)
    {
        tookMs.setRelease(TimeUnit.NANOSECONDS.toMillis(durationNs));
        durations.record(durationNs, 1);
        completedS.set(TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis()));
        completed.increment();
        unfinished.setRelease(0);
    }
}
