package io.muster.console.backup;

import io.muster.console.command.ArgumentChecks;
import io.muster.node.disk.FileTrees;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.platform.FileModes;
import io.muster.replay.backup.BackupKeys;
import io.muster.replay.backup.RemoteBackups;
import io.muster.replay.backup.S3Location;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;

/** The options of all commands that reach backups in a bucket. */
final class S3Options
{
    /** Work with the backups of a bucket. */
    interface BucketWork<T>
    {
        T run(RemoteBackups backups) throws IOException;
    }

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--s3-endpoint", paramLabel = "URL",
        description = "store other than Amazon's (default: the variable AWS_ENDPOINT_URL)")
    private String endpoint = "";

    @Option(names = "--s3-region", paramLabel = "REGION",
        description = "region of the bucket (default: the variable AWS_REGION, or us-east-1)")
    private String region = "";

    @Option(names = "--s3-credentials", paramLabel = "SOURCE",
        description = "a file with the keys, or environment (default), profile, web_identity, container or instance")
    private String credentials = S3Location.ENVIRONMENT;

    @Option(names = "--s3-recipient", paramLabel = "KEY",
        description = "public key of age, for which an upload is encrypted")
    private String recipient = "";

    @Option(names = "--s3-identity", paramLabel = "FILE", description = "private keys of age, for encrypted backups")
    private Path identityFile;

    /** Warns unless an upload is encrypted. */
    void warnOfPlainUpload()
    {
        if (recipient.isEmpty())
        {
            spec.commandLine().getErr().println("warning: the backup is not encrypted; add --s3-recipient");
        }
    }

    /** True if an argument is a URL of S3. Otherwise warns of these options. */
    boolean isBucket(final Path argument)
    {
        if (!S3Location.isNamedBy(argument))
        {
            ArgumentChecks.warnOfIgnored(spec.commandLine(), "without an s3:// URL",
                "--s3-endpoint", "--s3-region", "--s3-credentials", "--s3-recipient", "--s3-identity");
        }
        return S3Location.isNamedBy(argument);
    }

    /** Does some work with all backups below a URL. */
    <T> T withBackups(final Path url, final BucketWork<T> work)
    {
        final S3Location location = locationOf(url);
        if (!location.backup().isEmpty())
        {
            throw ErrorCode.OPTION_INVALID.exception("--to names one backup; all backups are in " + location.url());
        }
        return run(location, spec.commandLine().getOut(), work);
    }

    /**
     * Downloads the backup of a URL, or the newest one below the URL, for some work.
     *
     * @param scratch directory for the copy. It is deleted before and afterwards.
     * @param out     receives the name of the backup.
     */
    <T> T withCopy(final Path url, final Path scratch, final PrintWriter out, final Function<Path, T> work)
    {
        final S3Location location = locationOf(url);
        try
        {
            return work.apply(run(location, out, (backups) ->
            {
                FileTrees.delete(scratch);
                Files.createDirectories(scratch.toAbsolutePath().getParent());
                return backups.download(location.backup(), Files.createDirectory(
                    scratch, FileModes.attributes(scratch, FileModes.PRIVATE_FOLDER)));
            }));
        }
        finally
        {
            FileTrees.delete(scratch);
        }
    }

    /** Returns the URL of the backup from which {@link #withCopy} has made a copy. */
    String urlOf(final Path url, final Path copy)
    {
        return locationOf(url).url() + copy.getFileName();
    }

    private S3Location locationOf(final Path url)
    {
        try
        {
            BackupKeys.check(recipient);
            return S3Location.of(url.toString(), endpoint, region, credentials);
        }
        catch (final IllegalArgumentException ex)
        {
            throw ErrorCode.OPTION_INVALID.exception("S3: " + ex.getMessage());
        }
    }

    private <T> T run(final S3Location location, final PrintWriter out, final BucketWork<T> work)
    {
        try (RemoteBackups backups = RemoteBackups.at(
            location, new BackupKeys(recipient, identityFile), out::println, spec.commandLine().getErr()::println))
        {
            return work.run(backups);
        }
        catch (final IOException ex)
        {
            throw (CodedException.isDiskFull(ex) ? ErrorCode.DISK_FULL : ErrorCode.FILE_UNWRITABLE)
                .exception("cannot copy a backup: " + ex, ex);
        }
    }
}
