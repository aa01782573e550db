package io.muster.node.alert;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The alerts of {@code status}, the web console and the notifications. Each has a rule for Prometheus and a runbook
 * with the same name. A node reports the kinds that have a summary; the others follow from the nodes' counters.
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
    UPLOAD_FAILED("MusterUploadFailed", false, "A backup was not uploaded",
        "Check the address, the credentials and the space of the remote store."),
    CERTIFICATE("MusterCertificate", false, "A certificate is near its end or not valid",
        "Renew it; the process needs no restart."),
    RENEWAL_FAILED("MusterRenewalFailed", false, "The server could not obtain a certificate",
        "The server retries. Check that the domain names this machine, and that its ports are open."),
    PROXY_UNLISTED("MusterProxyUnlisted", false, "Players behind a proxy count as one address",
        "They share the limits of one address, so logins are refused early."),
    HOSTS_FILE("MusterHostsFile", false, "admin.hostsFile cannot be read", ""),

    NO_LEADER("MusterNoLeader"),
    NO_NODE("MusterNoNode"),
    UP("MusterUp"),
    REPLICAS_DISAGREE("MusterReplicasDisagree"),
    REPLICA_BEHIND("MusterReplicaBehind"),
    FULL("MusterFull"),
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

    /** The name of the rule and of the runbook. */
    public final String rule;
    public final boolean isCritical;
    public final String summary;
    public final String advice;

    AlertKind(final String rule)
    {
        this(rule, false, "", "");
    }

    AlertKind(final String rule, final boolean isCritical, final String summary, final String advice)
    {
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

    /** True if a node reports this kind through {@link NodeAlerts}. */
    public boolean isReported()
    {
        return !summary.isEmpty();
    }
}
