package io.muster.replay.backup;

import io.muster.node.error.CodedException;
import io.muster.node.metrics.MetricsText;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * The state of the newest backup in a directory, as metrics.
 * <p>
 * An alert compares series, and a missing series matches nothing. So all series exist even without a usable backup.
 * Their values are 0 then, which is the time of a very old backup.
 */
public final class BackupMetrics
{
    private static final String PREFIX = "muster_backup_";
    private static final double MS_PER_S = 1_000;

    private int count;
    private BackupManifest newest;
    private CodedException problem;

    private BackupMetrics()
    {
    }

    /** Reads all files of the newest backup, and compares them with their hashes. The directory may be missing. */
    public static BackupMetrics read(final Path dir)
    {
        final BackupMetrics metrics = new BackupMetrics();
        try
        {
            final BackupFolder folder = new BackupFolder(dir);
            metrics.count = folder.backups().size();
            metrics.newest = requireIntact(folder.newest());
        }
        catch (final CodedException ex)
        {
            metrics.problem = ex;
        }
        return metrics;
    }

    private static BackupManifest requireIntact(final Path backup)
    {
        final BackupDamage damage = BackupDamage.find(backup);
        if (damage != null)
        {
            throw damage.exception(backup);
        }
        return BackupManifest.read(backup);
    }

    /** Returns the reason why the newest backup is not usable, or empty. */
    public Optional<CodedException> problem()
    {
        return Optional.ofNullable(problem);
    }

    /** Adds all series. */
    public void writeTo(final MetricsText text)
    {
        final boolean isIntact = newest != null;
        text.metric(PREFIX + "directories", "backups in the directory, intact or not").add(count);
        text.metric(PREFIX + "intact", "1 if the newest backup matches its hashes; 0 if it is damaged or missing")
            .add(isIntact ? 1 : 0);
        text.metric(PREFIX + "position_bytes", "log position up to which the newest backup reaches")
            .add(isIntact ? newest.toPosition() : 0);
        text.metric(PREFIX + "size_bytes", "size of the newest backup").add(isIntact ? newest.bytes() : 0);
        text.metric(PREFIX + "last_success_timestamp_seconds", "end of the log in the newest backup")
            .add(isIntact ? secondsOf(newest.toTime()) : 0);
        text.metric(PREFIX + "verified_timestamp_seconds",
            "time of the log up to which its replay had the masters' state")
            .add(isIntact ? secondsOf(newest.digestTime()) : 0);
    }

    private static double secondsOf(final String time)
    {
        return Instant.parse(time).toEpochMilli() / MS_PER_S;
    }
}
