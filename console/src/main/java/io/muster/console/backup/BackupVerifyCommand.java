package io.muster.console.backup;

import io.muster.node.error.ErrorCode;
import io.muster.replay.backup.BackupDamage;
import io.muster.replay.backup.BackupManifest;
import io.muster.replay.backup.BackupText;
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
        "  ./muster backup verify /mnt/backups/2026-12-24T120000Z"
    })
final class BackupVerifyCommand implements Callable<Integer>
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private BackupFolderOption backups;

    @Parameters(arity = "0..1", paramLabel = "BACKUP", description = "directory of one backup (default: the newest)")
    private Path dir;

    @Option(names = "--json", description = "print the description of the backup as JSON")
    private boolean isJson;

    @Override
    public Integer call()
    {
        final Path backup = dir == null ? backups.folder().newest() : dir;
        final BackupDamage damage = BackupDamage.find(backup);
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
                throw ErrorCode.BACKUP_DAMAGED.exception(backup + " is intact, but its replay by this build has" +
                    " another state than the masters had; use the build that made it: " + manifest.build());
            }
        }
        spec.commandLine().getOut().println(isJson ? BackupText.json(backup, manifest).toPrettyString() :
            String.format(Locale.ROOT, "%s is intact: %,d bytes, verified to %s (position %,d).",
                backup, manifest.bytes(), manifest.digestTime(), manifest.digestPosition()));
        return 0;
    }
}
