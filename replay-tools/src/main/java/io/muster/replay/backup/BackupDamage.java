package io.muster.replay.backup;

import io.muster.master.recording.CorruptionException;
import io.muster.master.recording.RecordingLayout;
import io.muster.master.recording.ReplicaFiles;
import io.muster.node.disk.BlockGzip;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.progress.ProgressLine;
import io.muster.operations.progress.ReadProgress;
import io.muster.replay.log.LogReader;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/**
 * The first damage of a backup.
 *
 * @param place         file and offset.
 * @param wholePosition last position that can still be restored; -1 if there is none.
 * @param wholeTimeMs   time of the log at that position.
 */
public record BackupDamage(String place, long wholePosition, long wholeTimeMs)
{
    private static final String SUFFIX = ".rec";

    /**
     * Compares all files of a backup with their hashes.
     *
     * @return the damage, or null.
     * @throws CodedException NO_BACKUP, or BACKUP_DAMAGED if the description is damaged.
     */
    public static BackupDamage find(final Path backup)
    {
        return find(backup, true, new ProgressLine(new PrintWriter(Writer.nullWriter())));
    }

    /** Does the same. @param withStore false to pass over the databases and the ratings. */
    public static BackupDamage find(final Path backup, final boolean withStore, final ProgressLine line)
    {
        final BackupManifest manifest = BackupManifest.read(backup);
        final List<BackupFile> files =
            manifest.files().stream().filter((file) -> withStore || !file.isDatabase() && !file.isRatings()).toList();
        BackupDamage first = null;
        try (ReadProgress progress =
            new ReadProgress(line, "checking the backup", files.stream().mapToLong(BackupFile::bytes).sum()))
        {
            for (final BackupFile file : files)
            {
                final long offset = differenceOf(backup, file, progress);
                if (offset >= 0)
                {
                    final BackupDamage damage = of(backup, manifest, file, offset);
                    first = first == null || damage.wholePosition < first.wholePosition ? damage : first;
                }
            }
        }
        return first;
    }

    private static long differenceOf(final Path backup, final BackupFile file, final ReadProgress progress)
    {
        try
        {
            return file.firstDifference(
                BackupFile.of(file.name(), progress.count(BlockGzip.open(backup.resolve(file.name())))));
        }
        catch (final IOException missingOrUnreadable)
        {
            return 0;
        }
    }

    private static BackupDamage of(
        final Path backup, final BackupManifest manifest, final BackupFile file, final long offset)
    {
        final String place = String.format(Locale.ROOT, "%s differs from its hash in the 64 KiB at %,d",
            file.name(), offset);
        try
        {
            final ReplicaFiles files = ReplicaFiles.open(backup);
            final String name = Path.of(file.name()).getFileName().toString();
            if (name.startsWith(files.log().recordingId() + "-") && name.endsWith(SUFFIX))
            {
                final long fileStart = Long.parseLong(name.substring(name.indexOf('-') + 1, name.indexOf(SUFFIX)));
                return lastWhole(files, manifest, place, fileStart + offset);
            }
        }
        catch (final CorruptionException | CodedException unreadable)
        {
            // Without the lists of recordings nothing can be restored.
        }
        return new BackupDamage(place, -1, -1);
    }

    /** Reads the log up to the first entry with a wrong CRC, or to the damaged block if no CRC covers the damage. */
    private static BackupDamage lastWhole(
        final ReplicaFiles files, final BackupManifest manifest, final String place, final long damaged)
    {
        final LogReader reader = new LogReader(files).salvage();
        final RecordingLayout log = files.log();
        long whole = log.startPosition();
        long wholeMs = Instant.parse(manifest.fromTime()).toEpochMilli();
        long beforeBlock = whole;
        long beforeBlockMs = wholeMs;
        while (reader.next())
        {
            whole = reader.entry().position();
            wholeMs = reader.entry().timestampMs();
            if (whole <= damaged)
            {
                beforeBlock = whole;
                beforeBlockMs = wholeMs;
            }
        }
        final boolean hasCrc = reader.corruption() != null && whole <= damaged + BackupFile.BLOCK_BYTES;
        return hasCrc ? new BackupDamage(place + ", in the entry after position " + whole, whole, wholeMs) :
            new BackupDamage(place, beforeBlock, beforeBlockMs);
    }

    /** True if the damage begins after the part that is to be restored. */
    public boolean isAfter(final long positionMax, final long timeMaxMs)
    {
        return positionMax <= wholePosition || timeMaxMs <= wholeTimeMs;
    }

    /** Returns an exception that names the place and the last position that can be restored. */
    public CodedException exception(final Path backup)
    {
        if (place.startsWith(StoreFiles.NAME + "/") || place.startsWith(RatingFiles.NAME + "/"))
        {
            return ErrorCode.BACKUP_DAMAGED.exception(
                backup + ": " + place + "; restore --without-store passes over the databases and the ratings");
        }
        return ErrorCode.BACKUP_DAMAGED.exception(backup + ": " + place + "; " + (wholePosition < 0 ?
            "nothing in it can be restored" :
            "whole until position " + wholePosition + " (" + Instant.ofEpochMilli(wholeTimeMs) + ")"));
    }
}
