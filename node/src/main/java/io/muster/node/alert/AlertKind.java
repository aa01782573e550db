package io.muster.node.alert;

import io.muster.node.BuildVersion;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The alerts of {@code status}, the web console and the notifications. Each has a rule for Prometheus and a runbook
 * with the same name. A node reports the kinds of the first group. A server derives the second group from its metrics,
 * as the rules do. The others follow from the nodes' counters.
 */
public enum AlertKind
{
    DISK_LOW("MusterDiskLow", true, "The disk is almost full",
        "Free space, or enlarge the disk: a master stops at master.diskLow."),
    DISK_RUNS_OUT("MusterDiskRunsOut", false, "The disk runs out", "Enlarge the disk, or keep less on it."),
    BACKUP_OLD("MusterBackupOld", true, "There is no recent backup", "The server's log has the output of each backup."),
    BACKUP_FAILED("MusterBackupFailed", false, "A backup has failed", "The server retries, and its log has details."),
    BACKUPS_DROPPED("MusterBackupsDropped", false, "Older backups were deleted for lack of space",
        "Enlarge the disk, move admin.backupDir, or lower server.backupsKept."),
    BACKUPS_LOCAL("MusterBackupsLocal", false, "The backups would be lost with the data",
        "Set admin.backupDir to another disk, or set server.s3.url."),
    UPLOAD_FAILED("MusterUploadFailed", false, "A backup was not uploaded",
        "Check the address, the credentials and the space of the remote store."),
    UPLOAD_PLAIN("MusterUploadPlain", false, "Backups are uploaded without encryption",
        "Make a key with age-keygen, keep it elsewhere, and set server.s3.recipient."),
    CERTIFICATE("MusterCertificate", false, "A certificate is near its end or not valid",
        "Renew it; the process needs no restart."),
    RENEWAL_FAILED("MusterRenewalFailed", false, "The server could not obtain a certificate",
        "The server retries. Check that the domain names this machine, and that its ports are open."),
    PROXY_UNLISTED("MusterProxyUnlisted", false, "Players behind a proxy count as one address",
        "They share the limits of one address, so logins are refused early."),
    HOSTS_FILE("MusterHostsFile", false, "admin.hostsFile cannot be read", ""),
    /** A server reports this kind. For separate nodes it follows from the counters of the masters. */
    UPGRADE_UNFINISHED("MusterUpgradeUnfinished", false, "The upgrade is not finalized",
        "Once you need no way back, make a backup and run ./muster upgrade finalize " + BuildVersion.RELEASE + "."),

    DISK_SLOW("MusterDiskSlow", false, "The disk is slow", "Find what else uses the disk, or replace it.", false),
    SHM_FILLS("MusterShmFills", true, "The buffers have little space left", "Free or enlarge /dev/shm.", false),
    SNAPSHOT_OLD("MusterSnapshotOld", false, "The master has missed three snapshots",
        "Run ./muster snapshot; its message names the reason.", false),
    CONTROL_SLOW("MusterControlSlow", false, "Logins and joins are slow",
        "Check the load of the machine and its disk.", false),
    TICKS_LATE("MusterTicksLate", false, "Games run late",
        "Give the server more processor time, or make its slowest game cheaper.", false),
    SINK_BEHIND("MusterSinkBehind", false, "A sink of events is behind", "./muster events names the reason.", false),
    SCORES_REFUSED("MusterScoresRefused", false, "The master refuses scores or leaderboards",
        "Define the leaderboard, correct the game, or raise the limit.", false),
    DRAIN_STUCK("MusterDrainStuck", false, "A drain has ended, and its node is not empty",
        "Cancel the drain, or end its instances.", false),
    LOGINS("MusterLogins", false, "The admin API refuses many tokens",
        "The audit lines of the log have the addresses.", false),
    /** The limits of nodes and tables follow from counters, and have texts of their own. */
    FULL("MusterFull", false, "More than 85 % of a limit is in use", "", false),

    NO_LEADER("MusterNoLeader"),
    NO_NODE("MusterNoNode"),
    REGION_CUT("MusterRegionCut"),
    UP("MusterUp"),
    REPLICAS_DISAGREE("MusterReplicasDisagree"),
    REPLICA_BEHIND("MusterReplicaBehind"),
    GAME_CRASHED("MusterGameCrashed"),
    CAPTURE_LOST("MusterCaptureLost"),
    RESULTS_MISSED("MusterResultsMissed"),
    NO_WORLD_NODE("MusterNoWorldNode"),
    STORE_AWAY("MusterStoreAway"),
    ACCOUNTS_AWAY("MusterAccountsAway"),
    GRANTS_OWED("MusterGrantsOwed"),
    WORK_FAILED("MusterWorkFailed"),
    SPOOL_BEHIND("MusterSpoolBehind"),
    SPOOL_FULL("MusterSpoolFull"),
    OWNERS_PARKED("MusterOwnersParked"),
    GAMES_UNSAVED("MusterGamesUnsaved"),
    STANDBYS_MISSING("MusterStandbysMissing"),
    STANDBY_DIVERGED("MusterStandbyDiverged");

    /** The topic of the fact about an upgrade. A server that has this fact judges the alert by itself. */
    public static final String UPGRADE_FACT = "upgrade";

    /** The name of the rule and of the runbook. */
    public final String rule;
    public final boolean isCritical;
    public final String summary;
    public final String advice;

    private final boolean isReported;

    AlertKind(final String rule)
    {
        this(rule, false, "", "", false);
    }

    AlertKind(final String rule, final boolean isCritical, final String summary, final String advice)
    {
        this(rule, isCritical, summary, advice, true);
    }

    AlertKind(
        final String rule,
        final boolean isCritical,
        final String summary,
        final String advice,
        final boolean isReported)
    {
        this.isReported = isReported;
        this.rule = rule;
        this.isCritical = isCritical;
        this.summary = summary;
        this.advice = advice;
    }

    /** Returns empty for an alert of a later build. */
    public static Optional<AlertKind> ofRule(final String rule)
    {
        return Stream.of(values()).filter((kind) -> kind.rule.equals(rule)).findFirst();
    }

    /** True if only a node can judge this kind, so that its rule reads the report of {@link NodeAlerts}. */
    public boolean isReported()
    {
        return isReported;
    }
}
