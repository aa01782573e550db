package io.muster.console.backup;

import io.muster.console.command.OptionRange;
import io.muster.node.disk.DurableFiles;
import io.muster.replay.backup.BackupDamage;
import io.muster.replay.backup.BackupFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/** The command {@code backup prune}. */
@Command(
    name = "prune",
    header = "Delete old backups.",
    description = "Refuses if the newest backup is damaged, because an older one may be needed. In a bucket, it" +
        " retains that number of backups for each cluster, and a restored cluster counts as another one.",
    footer = {
        "  ./muster backup prune --keep 7",
        "  ./muster backup prune --keep 7 --to s3://my-bucket/play"
    })
final class BackupPruneCommand implements Callable<Integer>
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private BackupFolderOption backups;

    @Mixin
    private S3Options s3;

    @Option(names = "--keep", required = true, paramLabel = "N", description = "number of backups to retain")
    @OptionRange(min = 1, max = 100_000)
    private int keep;

    @Override
    public Integer call()
    {
        if (s3.isBucket(backups.place()))
        {
            return s3.withBackups(backups.place(), (remote) ->
            {
                remote.prune(keep);
                return 0;
            });
        }
        final BackupFolder folder = backups.folder();
        final Path newest = folder.newest();
        return folder.locked(() ->
        {
            folder.deletePartials();
            final BackupDamage damage = BackupDamage.find(newest);
            if (damage != null)
            {
                throw damage.exception(newest);
            }
            // The newest backup may be a copy from elsewhere, which has not reached the disk yet.
            DurableFiles.sync(newest);
            final List<Path> all = folder.backups();
            for (final Path backup : all.subList(0, Math.max(0, all.size() - keep)))
            {
                folder.delete(backup);
                spec.commandLine().getOut().println("Deleted " + backup);
            }
            return 0;
        });
    }
}
