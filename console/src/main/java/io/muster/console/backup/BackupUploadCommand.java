package io.muster.console.backup;

import io.muster.console.command.OptionRange;
import io.muster.replay.backup.BackupFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/** The command {@code backup upload}. */
@Command(
    name = "upload",
    header = "Copy a backup to a store with the S3 protocol.",
    description = "Checks the backup, and sends the files that the bucket lacks. An upload that was cut never counts" +
        " as a backup; the next upload continues it, or deletes what it has left.",
    exitCodeList = {
        "0:the bucket has the whole backup",
        "3:the store cannot be reached, or refuses",
        "4:refused: the backup is damaged, or another backup or upload is running"
    },
    footer = {
        "  ./muster backup upload /mnt/backups --to s3://my-bucket/play --keep 30 \\",
        "      --s3-endpoint https://s3.example.com --s3-credentials s3.keys --s3-recipient PUBLIC_KEY"
    })
final class BackupUploadCommand implements Callable<Integer>
{
    @Parameters(arity = "0..1", paramLabel = "BACKUP", defaultValue = "backups",
        description = "one backup, or a directory of backups for its newest (default: ./${DEFAULT-VALUE})")
    private Path dir;

    @Option(names = "--to", required = true, paramLabel = "URL", description = "s3://BUCKET/PREFIX")
    private Path url;

    @Option(names = "--keep", paramLabel = "N",
        description = "backups of this cluster to retain in the bucket (default: all)")
    @OptionRange(min = 1, max = 100_000)
    private Integer keep;

    @Mixin
    private S3Options s3;

    @Override
    public Integer call()
    {
        final Path named = dir.toAbsolutePath().normalize();
        final Path backup = Files.exists(named.resolve("backup.json")) ? named : new BackupFolder(named).newest();
        s3.warnOfPlainUpload();
        return s3.withBackups(url, (backups) -> new BackupFolder(backup.getParent()).locked(() ->
        {
            backups.upload(backup, keep == null ? Integer.MAX_VALUE : keep);
            return 0;
        }));
    }
}
