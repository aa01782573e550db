package io.muster.console.backup;

import io.muster.node.error.ErrorCode;
import io.muster.operations.progress.ProgressLine;
import io.muster.replay.backup.BackupDamage;
import io.muster.replay.backup.BackupManifest;
import io.muster.replay.backup.BackupText;
import io.muster.replay.backup.VersionCopies;
import io.muster.replay.log.LogDirectory;
import io.muster.replay.state.ReplayedMaster;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.nio.file.Path;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;

/** The command {@code backup verify}. */
@Command(
    name = "verify",
    header = "Read a backup, replay it, and compare the result.",
    description = "Detects each changed bit. Names the damaged place, and the last position that can be restored.",
    exitCodeList = {
        "0:the backup is intact",
        "4:the backup is damaged"
    },
    footer = {
        "  ./muster backup verify                              the newest one in ./backups",
        "  ./muster backup verify /mnt/backups/2026-12-24T120000Z",
        "  ./muster backup verify s3://my-bucket/play          the newest there, through the temporary directory"
    })
final class BackupVerifyCommand implements Callable<Integer>
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private BackupFolderOption backups;

    @Mixin
    private S3Options s3;

    @Parameters(arity = "0..1", paramLabel = "BACKUP", description = "directory of one backup (default: the newest)")
    private Path dir;

    @Option(names = "--json", description = "print the description of the backup as JSON")
    private boolean isJson;

    @Override
    public Integer call()
    {
        final Path named = dir == null ? backups.place() : dir;
        if (s3.isBucket(named))
        {
            final Path scratch = Path.of(System.getProperty("java.io.tmpdir"), "muster-backup-" + UUID.randomUUID());
            return s3.withCopy(named, scratch, spec.commandLine().getErr(),
                (copy) -> verify(copy, s3.urlOf(named, copy)));
        }
        final Path backup = dir == null ? backups.folder().newest() : dir;
        return verify(backup, backup.toString());
    }

    private int verify(final Path backup, final String place)
    {
        final BackupDamage damage = BackupDamage.find(backup, true, new ProgressLine(spec.commandLine().getErr()));
        if (damage != null)
        {
            throw damage.exception(backup);
        }
        final BackupManifest manifest = BackupManifest.read(backup);
        try (ReplayedMaster replay = new ReplayedMaster(LogDirectory.open(backup), UnaryOperator.identity()))
        {
            replay.seek(manifest.digestPosition());
            if (!Long.toHexString(replay.engine().digest()).equals(manifest.digest()))
            {
                throw ErrorCode.BACKUP_DAMAGED.exception(place + " is intact, but its replay by this build has" +
                    " another state than the masters had; use the build that made it: " + manifest.build());
            }
            VersionCopies.missing(backup, replay.engine().versions().names()).forEach((version) ->
                spec.commandLine().getErr().println("warning: the backup lacks files of the version " + version));
        }
        spec.commandLine().getOut().println(isJson ? BackupText.json(place, manifest).toPrettyString() :
            String.format(Locale.ROOT, "%s is intact: %,d bytes, verified to %s (position %,d).",
                place, manifest.bytes(), manifest.digestTime(), manifest.digestPosition()));
        return 0;
    }
}
