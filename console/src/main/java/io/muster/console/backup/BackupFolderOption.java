package io.muster.console.backup;

import io.muster.replay.backup.BackupFolder;
import picocli.CommandLine.Option;

import java.nio.file.Path;

/** The option {@code --to}, shared by all commands that use a directory of backups. */
public final class BackupFolderOption
{
    @Option(names = "--to", paramLabel = "DIRECTORY", defaultValue = "backups",
        description = "directory of the backups, on another disk than the masters (default: ./${DEFAULT-VALUE})")
    private Path dir;

    BackupFolder folder()
    {
        return new BackupFolder(dir);
    }
}
