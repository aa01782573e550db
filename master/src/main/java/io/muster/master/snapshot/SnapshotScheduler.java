package io.muster.master.snapshot;

import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.service.Cluster;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * Requests snapshots at a fixed interval. The leader puts the request into the log, so all replicas take the snapshot
 * at the same position. A request during another snapshot is ignored.
 */
public final class SnapshotScheduler
{
    private final Cluster cluster;
    private final long intervalNs;
    private boolean isRunning;
    private long startedNs;

    /** @param intervalNs 0: never. */
    public SnapshotScheduler(final Cluster cluster, final long intervalNs)
    {
        this.cluster = cluster;
        this.intervalNs = intervalNs;
    }

    /** Requests a snapshot if it is due. @return work done. */
    public int poll(final boolean isLeader, final long nowNs)
    {
        if (!isLeader || !isRunning)
        {
            isRunning = isLeader;
            startedNs = nowNs;
        }
        if (intervalNs == 0 || nowNs - startedNs < intervalNs)
        {
            return 0;
        }

        startedNs = nowNs;
        final AtomicCounter toggle = ClusterControl.findControlToggle(
            cluster.aeron().countersReader(), cluster.context().clusterId());
        if (toggle != null)
        {
            ClusterControl.ToggleState.SNAPSHOT.toggle(toggle);
        }
        return 1;
    }
}
