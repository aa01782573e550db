package io.muster.console.backup;

import io.muster.console.command.MusterCommand;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.recording.ReplicaFiles;
import io.muster.node.disk.DurableFiles;
import io.muster.node.disk.ErasureFiles;
import io.muster.node.error.ErrorCode;
import io.muster.node.platform.FileModes;
import io.muster.node.settings.MasterMembers;
import io.muster.operations.progress.ProgressLine;
import io.muster.replay.backup.BackupDamage;
import io.muster.replay.backup.BackupManifest;
import io.muster.replay.backup.RatingFiles;
import io.muster.replay.backup.S3Location;
import io.muster.replay.backup.VersionCopies;
import io.muster.replay.log.LogDirectory;
import io.muster.replay.restore.AsideDirectories;
import io.muster.replay.restore.LaterAudit;
import io.muster.replay.restore.LaterMutes;
import io.muster.replay.restore.NewHistory;
import io.muster.replay.restore.ReplicaWriter;
import io.muster.replay.restore.RestorePoint;
import io.muster.replay.restore.StoreTarget;
import io.muster.replay.restore.TargetDirectories;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Restores a backup into the directories of a new cluster. */
@Command(
    name = "restore",
    header = "Start a new cluster from a backup.",
    description = {
        "Replays the backup first, and writes nothing if it is damaged. What it sets aside is kept " +
            AsideDirectories.KEPT_DAYS + " days.",
        "",
        "The new cluster has a history of its own: players sign in again, games that were running are over, and" +
            " masters with data of the earlier cluster cannot join it. Settings, operations and the numbering of" +
            " users and instances continue.",
        "",
        "The SQLite databases of the backup become the directory store. A store that exists there is newer, and" +
            " stays. The same holds for the files in the directory ratings."
    },
    exitCodeList = {
        "0:the directories are ready, or the backup can be restored (--dry-run)",
        "4:refused, nothing was changed"
    },
    footer = {
        "  ./muster restore backups/2026-12-24T120000Z --into data \\",
        "      --members \"0=10.0.0.1:20000,1=10.0.0.2:20000,2=10.0.0.3:20000\"",
        "  ./muster restore ... --to-time 2026-12-24T11:58:00Z --dry-run",
        "  ./muster restore s3://my-bucket/play --into data --members 0=127.0.0.1:20000 \\",
        "      --s3-endpoint https://s3.example.com --s3-credentials s3.keys --s3-identity backup.key"
    })
public final class RestoreCommand implements MusterCommand
{
    /** The end of the restored part. */
    static final class End
    {
        @Option(names = "--to-position", paramLabel = "POSITION", description = "last log position to restore")
        private Long position;

        @Option(names = "--to-time", paramLabel = "TIME",
            description = "last time to restore, such as 2026-12-24T11:58:00Z")
        private String time;
    }

    /** The treatment of the backup's databases. */
    static final class StoreChoice
    {
        @Option(names = "--replace-store",
            description = "go back to the databases of the backup; the existing store and spools are renamed")
        private boolean isReplaced;

        @Option(names = "--without-store", description = "restore only the masters")
        private boolean isLeftOut;
    }

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "BACKUP", description =
        "directory or s3:// URL of a backup; the newest for s3://BUCKET/PREFIX")
    private Path source;

    @Mixin
    private S3Options s3;

    @Option(names = "--into", required = true, paramLabel = "DIRECTORY",
        description = "receives master-0, master-1 and so on, each a master.dir")
    private Path into;

    @Option(names = "--members", required = true, paramLabel = "LIST",
        description = "id=host:port of all masters, as in master.members")
    private String memberList;

    @ArgGroup
    private End end;

    @ArgGroup
    private StoreChoice storeChoice = new StoreChoice();

    @Option(names = "--set-aside", description = "rename existing directories of masters instead of refusing them")
    private boolean isSetAside;

    @Option(names = "--undo-erasures", description = "also undo the bans, mutes and deletions since the backup")
    private boolean isUndoing;

    @Option(names = "--dry-run", description = "check and replay everything, and write nothing")
    private boolean isDryRun;

    @Override
    public Optional<List<String>> ownJvm()
    {
        return Optional.of(List.of());
    }

    @Override
    public Integer call()
    {
        final PrintWriter out = spec.commandLine().getOut();
        final long positionMax = end == null || end.position == null ? Long.MAX_VALUE : end.position;
        final long timeMaxMs = end == null || end.time == null ? Long.MAX_VALUE : timeMs(end.time);
        final TargetDirectories targets = new TargetDirectories(into, MasterMembers.parse(memberList));
        targets.check(isSetAside);
        final boolean isNew = !Files.exists(into);
        try
        {
            DurableFiles.createDirectories(into, FileModes.attributes(into, FileModes.PRIVATE_FOLDER));
            return !s3.isBucket(source) ? restore(source, targets, positionMax, timeMaxMs) :
                s3.withCopy(source, into.resolve("download.partial"), out,
                    (copy) -> restore(copy, targets, positionMax, timeMaxMs));
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot create " + into + ": " + ex, ex);
        }
        finally
        {
            if (isNew)
            {
                // This deletes only an empty directory, as after a dry run or a refusal.
                into.toFile().delete();
            }
        }
    }

    private int restore(
        final Path backup, final TargetDirectories targets, final long positionMax, final long timeMaxMs)
    {
        final PrintWriter out = spec.commandLine().getOut();
        final ProgressLine progress = new ProgressLine(spec.commandLine().getErr());
        final BackupDamage damage = BackupDamage.find(backup, !storeChoice.isLeftOut, progress);
        if (damage != null && !damage.isAfter(positionMax, timeMaxMs))
        {
            throw damage.exception(backup);
        }
        final Optional<StoreTarget> store = storeChoice.isLeftOut ? Optional.empty() :
            Optional.of(new StoreTarget(backup, into, storeChoice.isReplaced));
        final ReplicaFiles files = LogDirectory.open(backup);
        try (RestorePoint point = RestorePoint.of(files, positionMax, timeMaxMs))
        {
            print(out, point);
            VersionCopies.missing(backup, point.engine().versions().names()).forEach((version) ->
                out.println("Lacks     the version " + version + "; if it is current, deploy again after the start"));
            store.ifPresent((target) -> target.describe(out));
            final ErasureFiles erasures = ErasureFiles.in(into);
            final ErasureFiles copied = ErasureFiles.in(backup.toAbsolutePath().normalize().getParent());
            if (!isUndoing && !Files.exists(erasures.dir()) && !Files.exists(copied.dir()))
            {
                out.println("Lacks     a record of erasures; deletions and bans since the backup need its files in " +
                    erasures.dir());
            }
            if (isDryRun)
            {
                out.println("Nothing was written.");
                return 0;
            }
            if (copied.copyTo(erasures))
            {
                out.println("Restored  " + erasures.dir());
            }
            if (!isUndoing)
            {
                LaterMutes.apply(erasures, point, out);
            }
            LaterAudit.apply(point, backup, targets.directories(), "to=" + Instant.ofEpochMilli(point.timeMs()) +
                (storeChoice.isReplaced ? " replace-store" : "") + (isUndoing ? " undo-erasures" : ""), out);
            final NewHistory history = NewHistory.begin(point, files.log());
            final List<Path> renamed = targets.write((dir) -> write(dir, point, history, files, progress));
            renamed.forEach((dir) -> out.println("Renamed   " + dir));
            targets.directories().forEach((dir) -> out.println("Restored  " + dir));
            if (isUndoing)
            {
                out.println("Wrote     " +
                    erasures.undo(Instant.parse(BackupManifest.read(backup).toTime()), Instant.now()));
            }
            store.ifPresent((target) -> target.write(out));
            if (!storeChoice.isLeftOut)
            {
                RatingFiles.ofBackup(backup).restoreInto(into, out);
            }
            if (S3Location.isNamedBy(source) && !Files.exists(into.resolve("conf")))
            {
                out.println("Lacks     the settings and the secrets; a server makes new secrets unless you bring its " +
                    "directory conf. See docs/operating/backup.md#on-a-new-machine");
            }
            out.println("The new cluster has the history " + Long.toHexString(history.id()) + ".");
            if (point.engine().settings().level().inForce() < FeatureLevel.NEWEST && !isUndoing)
            {
                out.println("Start this release once before an earlier one, which repeats no deletions and bans.");
            }
            out.println("Next: make each directory master.dir of its master, and start all masters. " +
                "In the directory of a server, start muster serve.");
        }
        return 0;
    }

    private static long timeMs(final String text)
    {
        try
        {
            return Instant.parse(text).toEpochMilli();
        }
        catch (final DateTimeException ex)
        {
            throw ErrorCode.OPTION_INVALID.exception(
                "--to-time: '" + text + "' is no time in UTC such as 2026-12-24T11:58:00Z");
        }
    }

    private static void print(final PrintWriter out, final RestorePoint point)
    {
        out.printf(Locale.ROOT, "Restores  everything until %s, position %,d%n",
            Instant.ofEpochMilli(point.timeMs()), point.position());
        if (point.entriesLost() > 0)
        {
            out.printf(Locale.ROOT, "Drops     %,d entries of the log after that, until %s%n",
                point.entriesLost(), Instant.ofEpochMilli(point.lastTimeMs()));
        }
        out.printf(Locale.ROOT, "          %,d users were signed in, and %,d instances ran%n",
            point.engine().users(), point.engine().instances());
    }

    private static void write(
        final Path dir,
        final RestorePoint point,
        final NewHistory history,
        final ReplicaFiles files,
        final ProgressLine progress)
    {
        try (ReplicaWriter writer = new ReplicaWriter(dir, files.log().segmentBytes()))
        {
            writer.write(point.engine(), history, files.log(), ReplicaWriter.mtuOf(files));
        }
        VersionCopies.restore(files.dir(), point.engine().versions().names(), dir, progress);
    }
}
