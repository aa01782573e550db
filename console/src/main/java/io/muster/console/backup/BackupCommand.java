package io.muster.console.backup;

import io.muster.console.command.MusterCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.util.List;
import java.util.Optional;

/** The command {@code backup}. */
@Command(
    name = "backup",
    header = "Back up the master's data, and check backups.",
    description = {
        "A backup contains the newest snapshot of a master and the log since. It is read from a follower, and" +
            " replayed before it counts. ./muster restore starts a new cluster from it."
    },
    subcommands = {BackupRunCommand.class, BackupStatusCommand.class, BackupVerifyCommand.class,
        BackupPruneCommand.class, BackupUploadCommand.class},
    footer = {
        "  ./muster backup run --to /mnt/backups",
        "  ./muster backup status --to /mnt/backups",
        "  ./muster backup verify --to /mnt/backups",
        "  ./muster backup prune --to /mnt/backups --keep 7",
        "  ./muster backup upload /mnt/backups --to s3://my-bucket/play"
    })
public final class BackupCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Override
    public Optional<List<String>> ownJvm()
    {
        return Optional.of(List.of());
    }

    @Override
    public Integer call()
    {
        throw new ParameterException(
            spec.commandLine(), "a subcommand is missing: run, status, verify, prune or upload; see --help");
    }
}
