package io.muster.operations.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.OperationKind;
import io.muster.codecs.RefusalCode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.ProcessVersions.ProcessVersion;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationClient;
import io.muster.operations.operate.OperationRequest;
import io.muster.operations.operate.OperationTarget;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import static io.muster.node.text.PlainJson.JSON;

/** Raises the feature level of a cluster to that of a version, after it has checked that all processes run it. */
final class UpgradeFinalizer
{
    private static final long BACKUP_AGE_MS_MAX = TimeUnit.DAYS.toMillis(1);

    private final LocalCluster cluster;
    private final String version;
    private final ProcessVersions versions;

    /**
     * Reads the versions of all processes.
     *
     * @param version that all processes run; {@code 0.6} stands for {@code 0.6.0}.
     */
    UpgradeFinalizer(final LocalCluster cluster, final String version)
    {
        this.cluster = cluster;
        this.version = version;
        versions = ProcessVersions.read(cluster);
    }

    /** Returns the reply of {@link ClusterCall#CHECK_UPGRADE}. @throws CodedException why the level cannot rise. */
    ObjectNode check(final boolean isWithoutBackup)
    {
        final boolean isNeeded = isNeeded();
        if (isNeeded && !isWithoutBackup)
        {
            requireBackup();
        }
        return versions.json().put("isNeeded", isNeeded);
    }

    /**
     * True if the cluster has a lower feature level than the version.
     *
     * @throws CodedException MASTER_DOWN, BUILDS_DIFFER, NOT_UPGRADED or LEVEL_NEEDS_MEMORY with the names of the
     *                        processes.
     */
    private boolean isNeeded()
    {
        for (final ProcessVersion master : versions.masters())
        {
            if (master.isUnknown())
            {
                throw new CodedException(ErrorCode.MASTER_DOWN,
                    master.name() + " does not reply, so its version is not known");
            }
            if (!isOfVersion(master))
            {
                throw new CodedException(ErrorCode.BUILDS_DIFFER, master.name() + " runs " + master.version() +
                    ", not " + version);
            }
        }
        final List<ProcessVersion> old = versions.below(versions.levelMax());
        if (!old.isEmpty())
        {
            throw notUpgraded(old.stream().map((it) -> it.name() + " runs " + it.version())
                .collect(Collectors.joining(", ")));
        }
        final boolean isNeeded = versions.levelMax() > versions.levelInForce();
        if (isNeeded)
        {
            cluster.nodes(ProcessKind.MASTER).forEach(this::requireMemory);
        }
        return isNeeded;
    }

    /** A master that lacks the memory for the tables of the new level would stop when the level is raised. */
    private void requireMemory(final LocalNode master)
    {
        final String reply = cluster.command(master, "/settings/memory?level=" + versions.levelMax())
            .orElseThrow(() -> new CodedException(ErrorCode.MASTER_DOWN,
                master.name() + " does not reply, so its memory is not known"));
        if (!reply.equals(RefusalCode.NONE.name()))
        {
            throw new CodedException(ErrorCode.LEVEL_NEEDS_MEMORY, master.name() + ": " + reply);
        }
    }

    /** Checks that there is a way back. @throws CodedException BACKUP_NEEDED. */
    private void requireBackup()
    {
        // The log of a cluster does not follow a step of the wall clock, so only its own time gives an age.
        final long nowMs = cluster.nodes(ProcessKind.MASTER).stream().map(cluster::status).flatMap(Optional::stream)
            .mapToLong((status) -> status.number("log_time_ms")).filter((timeMs) -> timeMs > 0).max()
            .orElseGet(System::currentTimeMillis);
        if (!isRecent(last("kind=backup state=done"), last("kind=roll"), nowMs))
        {
            throw new CodedException(
                ErrorCode.BACKUP_NEEDED, "the newest backup must be from the last 24 hours, and after the last roll");
        }
    }

    /** A later operation has an earlier time if the clock was set back between the two. */
    static boolean isRecent(final Operation backup, final Operation roll, final long nowMs)
    {
        final long beganMs = backup.number("beganMs");
        return beganMs >= nowMs - BACKUP_AGE_MS_MAX && backup.id() > roll.id() &&
            (beganMs >= roll.number("endedMs") || beganMs < roll.number("beganMs"));
    }

    /** Returns an operation whose numbers are 0 if there is none. */
    private Operation last(final String where)
    {
        return new OperationClient(cluster).find(where, 1).stream().findFirst()
            .orElse(new Operation(JSON.createObjectNode()));
    }

    private boolean isOfVersion(final ProcessVersion master)
    {
        return master.version().equals(version) || master.version().startsWith(version + ".") ||
            master.version().startsWith(version + "-");
    }

    private CodedException notUpgraded(final String processes)
    {
        return new CodedException(ErrorCode.NOT_UPGRADED, processes + "; upgrade to " + version + " first");
    }

    /** Returns the operation that raises the feature level, which cannot be undone. */
    OperationPlan plan(final boolean isWithoutBackup, final String reason)
    {
        check(isWithoutBackup);
        return new OperationPlan(
            OperationRequest.of(OperationKind.FINALIZE, OperationTarget.CLUSTER, reason).withParameters(version),
            (operation, progress) -> raise(), false);
    }

    private String raise()
    {
        final String code = cluster.nodes(ProcessKind.MASTER).stream()
            .flatMap((master) ->
                cluster.command(master, "/settings/feature-level?level=" + versions.levelMax()).stream())
            .findFirst().orElseThrow(() -> new CodedException(ErrorCode.RESULT_UNKNOWN,
                "no master has confirmed the change; repeat it, which is harmless"));
        if (!code.equals(RefusalCode.NONE.name()))
        {
            throw notUpgraded("a node of an earlier version has just registered");
        }
        return "feature level " + versions.levelMax();
    }
}
