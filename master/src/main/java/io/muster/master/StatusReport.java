package io.muster.master;

import com.sun.management.ThreadMXBean;
import io.aeron.Aeron;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusterCounters;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.muster.master.engine.Engine;
import io.muster.master.engine.NodeView;
import io.muster.master.engine.directory.VersionDirectory;
import io.muster.master.engine.settings.ClusterSettings;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.metrics.EngineMetrics;
import io.muster.master.settings.SettingsInForce;
import io.muster.master.witness.Witness;
import io.muster.node.time.RunClock;
import org.agrona.concurrent.status.CountersReader;

import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;

/** Updates the counters of the status page from the service's thread, ten times a second. */
final class StatusReport
{
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
    private final Cluster cluster;
    private final Engine engine;
    private final Witness witness;
    private final MasterCounters counters;
    private final EngineMetrics metrics;
    private int commitCounterId = Aeron.NULL_VALUE;
    private long shownSecond;
    private long nextVersion = 1;
    private long reportedNs;
    private long termNs;
    /** The first position that no other replica had confirmed, and when it was applied. */
    private long awaitedPosition;
    private long awaitedNs;

    StatusReport(final Cluster cluster, final Engine engine, final Witness witness, final MasterCounters counters)
    {
        this.cluster = cluster;
        this.engine = engine;
        this.witness = witness;
        this.counters = counters;
        metrics = new EngineMetrics(engine, counters.all, counters.tables);
    }

    void onTerm(final long leadershipTermId, final int leaderMemberId)
    {
        metrics.onTerm();
        termNs = RunClock.INSTANCE.nanoTime();
        counters.termMs.setRelease(0);
        counters.term.setRelease(leadershipTermId);
        counters.leaderId.setRelease(leaderMemberId);
    }

    void onRole(final Cluster.Role role)
    {
        counters.isLeader.setRelease(role == Cluster.Role.LEADER ? 1 : 0);
    }

    /**
     * Handles a tick of the log. The first tick in each second of log time updates the digest. An operator can thus
     * read the pages of three replicas one after the other and still compare the same position.
     */
    void onTick(final long timestampMs, final long position)
    {
        counters.logTimeMs.setRelease(timestampMs);
        final long second = TimeUnit.MILLISECONDS.toSeconds(timestampMs);
        if (second != shownSecond)
        {
            shownSecond = second;
            counters.digestPosition.setRelease(0);
            counters.digest.setRelease(engine.digest());
            counters.digestPosition.setRelease(position);
        }
    }

    void poll(final long appliedPosition, final long nowNs)
    {
        reportSettings(engine.settings()); // An operator may read or change them right after a change.
        if (nowNs - reportedNs < INTERVAL_NS)
        {
            return;
        }
        reportedNs = nowNs;

        counters.termMs.setRelease(TimeUnit.NANOSECONDS.toMillis(nowNs - termNs));
        counters.commitPosition.setRelease(commitPosition());
        counters.applied.setRelease(appliedPosition);
        counters.historyId.setRelease(engine.settings().clusterId());
        counters.storeId.setRelease(engine.store().storeId());
        counters.witnessed.setRelease(witness.witnessed());
        counters.probes.witnessDelayMs.setRelease(witnessDelayMs(appliedPosition, nowNs));
        counters.probes.clusterLock.setRelease(engine.leaderChange().lockHolder());
        counters.disagreements.setRelease(witness.disagreements());
        reportVersions(engine.versions());
        counters.nodes.setRelease(nodesUp());
        counters.users.setRelease(engine.users());
        counters.usersDetached.setRelease(engine.usersDetached());
        counters.mailboxRecords.setRelease(engine.mailboxRecords());
        counters.instances.setRelease(engine.instances());
        counters.commandsApplied.setRelease(engine.commandsApplied());
        counters.updateRefusals(engine);
        metrics.update();
        counters.serviceBytesAllocated.setRelease(threads.getCurrentThreadAllocatedBytes());
        counters.serviceProcessorNs.setRelease(threads.getCurrentThreadCpuTime());
    }

    /** Allocates only when a version has come or gone. */
    private void reportVersions(final VersionDirectory versions)
    {
        if (versions.table.nextId() != nextVersion || versions.table.slab().count() != counters.versions.length)
        {
            nextVersion = versions.table.nextId();
            counters.versions = versions.names();
        }
    }

    private void reportSettings(final ClusterSettings settings)
    {
        counters.featureLevel.setRelease(settings.level().inForce());
        counters.featureLevelSupported.setRelease(settings.level().supported());
        final SettingsInForce reported = counters.settings.get();
        if (settings.level().inForce() >= FeatureLevel.FLOOR &&
            (reported == null || settings.changes() != reported.changes()))
        {
            counters.settings.set(
                new SettingsInForce(settings.inForce(), settings.changes(), settings.level().inForce()));
        }
    }

    private long witnessDelayMs(final long appliedPosition, final long nowNs)
    {
        if (witness.witnessed() >= awaitedPosition)
        {
            awaitedPosition = appliedPosition;
            awaitedNs = nowNs;
        }
        return TimeUnit.NANOSECONDS.toMillis(nowNs - awaitedNs);
    }

    private long commitPosition()
    {
        final CountersReader reader = cluster.aeron().countersReader();
        if (commitCounterId == Aeron.NULL_VALUE)
        {
            commitCounterId = ClusterCounters.find(
                reader,
                ClusteredServiceContainer.Configuration.COMMIT_POSITION_TYPE_ID,
                cluster.context().clusterId());
        }
        return commitCounterId == Aeron.NULL_VALUE ? 0 : reader.getCounterValue(commitCounterId);
    }

    private int nodesUp()
    {
        final NodeView nodes = engine.nodes();
        int up = 0;
        for (int slot = 0; slot < nodes.slotsUsed(); slot++)
        {
            up += nodes.isTaken(slot) && nodes.isUp(slot) ? 1 : 0;
        }
        return up;
    }
}
