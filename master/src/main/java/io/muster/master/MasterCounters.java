package io.muster.master;

import io.muster.codecs.RefusalCode;
import io.muster.master.MasterProbes.ProbeCounters;
import io.muster.master.engine.Engine;
import io.muster.master.metrics.TableUse;
import io.muster.master.outbound.OutboundCounters;
import io.muster.master.settings.SettingsInForce;
import io.muster.master.snapshot.SnapshotCounters;
import io.muster.node.metrics.RareRefusals;
import io.muster.node.status.Counters;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;

/** The counters of one replica. The service's thread updates them, and the status page reads them. */
final class MasterCounters
{
    /** The counters that other replicas and backups read. */
    static final List<String> FOR_PEERS = List.of(
        "is_leader", "leadership_term", "commit_position", "log_start_position", "has_log", "recorded_position",
        "snapshot_unfinished", "snapshot_position", "snapshot_bytes", "snapshot_ms", "applied_position", "digest",
        "digest_position", "history_id");

    final Counters all;
    final AtomicCounter errors;
    final AtomicCounter isLeader;
    final AtomicCounter leaderId;
    final AtomicCounter term;
    final AtomicCounter termMs;
    final AtomicCounter logTimeMs;
    final AtomicCounter commitPosition;
    final AtomicCounter hasLog;
    final AtomicCounter recorded;
    final AtomicCounter historyId;
    final AtomicCounter storeId;
    final AtomicCounter applied;
    final AtomicCounter witnessed;
    final ProbeCounters probes;
    final AtomicCounter digest;
    final AtomicCounter digestPosition;
    final AtomicCounter disagreements;
    final AtomicCounter featureLevel;
    final AtomicCounter featureLevelSupported;
    final AtomicCounter nodes;
    final AtomicCounter users;
    final AtomicCounter usersDetached;
    final AtomicCounter mailboxRecords;
    final AtomicCounter instances;
    final AtomicCounter commandsApplied;
    final AtomicCounter batchesApplied;
    final AtomicCounter batchesDuplicate;
    final AtomicCounter batchesOutOfOrder;
    final AtomicCounter batchesRefused;
    final AtomicCounter claimsMalformed;
    final SnapshotCounters snapshots;
    final AtomicCounter snapshotsRefused;
    final AtomicCounter serviceBytesAllocated;
    final AtomicCounter serviceProcessorNs;
    final OutboundCounters outbound;
    /** The limits and timeouts that the log has; null before it has any. */
    final AtomicReference<SettingsInForce> settings = new AtomicReference<>();
    /** The names of the versions of the games. */
    volatile long[] versions = {};
    final TableUse tables = new TableUse();
    private final RefusalCode[] codes = RefusalCode.values();
    private final AtomicCounter[] refusals = new AtomicCounter[codes.length];

    MasterCounters(final Counters counters)
    {
        all = counters;
        errors = counters.counter("errors_total", "errors reported by Aeron's agents");
        isLeader = counters.counter("is_leader", "1 while this replica is the leader");
        leaderId = counters.counter("leader_id", "member id of the leader; -1 before the first election");
        term = counters.counter("leadership_term", "number of the current leadership term");
        termMs = counters.counter("leadership_term_ms", "time since this replica entered the current term");
        logTimeMs = counters.counter("log_time_ms", "timestamp of the latest tick that this replica has applied");
        commitPosition = counters.counter("commit_position", "log position that a quorum has synced, in bytes");
        hasLog = counters.counter("has_log", "1 if this replica's disk had a log at startup");
        recorded = counters.counter("recorded_position", "log position that this replica has recorded");
        historyId = counters.counter("history_id", "id of the log's history; a restored cluster has a new one");
        storeId = counters.counter("store_id", "id of the cluster's store; 0 if it has none");
        applied = counters.counter("applied_position", "log position that this replica has applied");
        witnessed = counters.counter(
            "witnessed_position", "log position that another replica has applied with the same result");
        probes = new ProbeCounters(counters);
        digest = counters.counter("digest", "digest of the state at digest_position");
        digestPosition = counters.counter("digest_position",
            "log position of digest, once a second; replicas have equal digests at equal positions");
        disagreements = counters.counter("disagreements_total", "different digests received from other replicas");
        featureLevel = counters.counter("feature_level", "feature level of the cluster, which an upgrade raises");
        featureLevelSupported = counters.counter("feature_level_supported", "highest feature level of this build");
        nodes = counters.counter("nodes", "session nodes and game nodes that are up");
        users = counters.counter("users", "users, attached or detached");
        usersDetached = counters.counter("users_detached", "disconnected users within their grace time");
        mailboxRecords = counters.counter("mailbox_records", "records of 64 bytes in the mailboxes of users");
        instances = counters.counter("instances", "instances, starting or running");
        commandsApplied = counters.counter("commands_applied_total", "commands applied by this replica");
        batchesApplied = counters.counter("batches_applied_total", "command batches applied, heartbeats included");
        batchesDuplicate = counters.counter("batches_duplicate_total", "command batches that were applied before");
        batchesOutOfOrder = counters.counter("batches_gap_total", "command batches that arrived before earlier ones");
        batchesRefused = counters.counter("batches_refused_total", "command batches refused with a code");
        claimsMalformed = counters.counter("claims_malformed_total", "malformed frames from other replicas, dropped");
        snapshots = new SnapshotCounters(counters);
        snapshotsRefused = counters.counter("snapshots_refused_total", "corrupt snapshots skipped at startup");
        serviceBytesAllocated = counters.counter("service_bytes_allocated_total", "bytes allocated by the service");
        serviceProcessorNs = counters.counter("service_processor_ns_total", "processor time of the service's thread");
        outbound = new OutboundCounters(counters);
        addRefusals();
    }

    private void addRefusals()
    {
        for (int i = 0; i < codes.length; i++)
        {
            refusals[i] = isRefusal(codes[i]) && !RareRefusals.has(codes[i]) ? counterOf(codes[i]) : null;
        }
    }

    private AtomicCounter counterOf(final RefusalCode code)
    {
        return all.counter("refused_" + code.name().toLowerCase(Locale.ROOT) + "_total", "refused with " + code);
    }

    /** Copies the engine's count of refusals for each code. */
    void updateRefusals(final Engine engine)
    {
        for (int i = 0; i < codes.length; i++)
        {
            if (refusals[i] == null && isRefusal(codes[i]) && engine.refusals(codes[i]) > 0)
            {
                refusals[i] = counterOf(codes[i]);
            }
            if (refusals[i] != null)
            {
                refusals[i].setRelease(engine.refusals(codes[i]));
            }
        }
    }

    private static boolean isRefusal(final RefusalCode code)
    {
        return code != RefusalCode.NONE && code != RefusalCode.SBE_UNKNOWN && code != RefusalCode.NULL_VAL;
    }
}
