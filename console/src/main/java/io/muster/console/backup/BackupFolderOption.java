package io.muster.console.backup;

import io.muster.node.error.ErrorCode;
import io.muster.replay.backup.BackupFolder;
import io.muster.replay.backup.S3Location;
import picocli.CommandLine.Option;

import java.nio.file.Path;

/** The option {@code --to}, shared by all commands that use a directory of backups. */
public final class BackupFolderOption
{
    @Option(names = "--to", paramLabel = "DIRECTORY", defaultValue = "backups",
        description = "directory of the backups, on another disk than the masters (default: ./${DEFAULT-VALUE})")
    private Path dir;

    /** Returns the argument, which may be a URL of S3. */
    Path place()
    {
        return dir;
    }

    BackupFolder folder()
    {
        if (S3Location.isNamedBy(dir))
        {
            throw ErrorCode.OPTION_INVALID.exception(
                "--to must be a directory here; ./muster backup upload copies a backup from there to S3");
        }
        return new BackupFolder(dir);
    }
}
