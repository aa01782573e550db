package io.muster.server;

import io.muster.node.alert.AlertKind;
import io.muster.node.alert.NodeAlerts;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.Settings;
import io.muster.replay.backup.BackupKeys;
import io.muster.replay.backup.S3Location;

import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The forms of a server's backups: plain or compressed, and with or without a copy in a bucket. */
final class BackupForm
{
    private static final String URL = "server.s3.url";
    private static final String ENDPOINT = "server.s3.endpoint";
    private static final String REGION = "server.s3.region";
    private static final String RECIPIENT = "server.s3.recipient";
    private static final String CREDENTIALS = "server.s3.credentials";

    private final boolean isCompressed;
    private final S3Location bucket;
    private final String recipient;
    private final NodeAlerts alerts;
    private final BooleanSupplier usesDatabaseServer;

    BackupForm(final Settings settings, final NodeAlerts alerts, final BooleanSupplier usesDatabaseServer)
    {
        this.usesDatabaseServer = usesDatabaseServer;
        this.alerts = alerts;
        isCompressed = settings.flag("server.compressBackups", true, "store new backups compressed");
        final String url =
            settings.text(URL, "", "s3://BUCKET/PREFIX that receives a copy of each backup; empty: none");
        final String endpoint = settings.text(ENDPOINT, "", "URL of the store with that bucket; empty: Amazon's");
        final String region = settings.text(REGION, "", "region of that bucket; empty: AWS_REGION, or us-east-1");
        final String credentials = settings.file(CREDENTIALS, S3Location.ENVIRONMENT,
            "file with the keys for that bucket, or environment, profile, web_identity, container or instance");
        recipient = settings.text(RECIPIENT, "", "public key of age, for which the copies are encrypted");
        settings.warnOfUnused(URL, !url.isEmpty(), ENDPOINT, REGION, CREDENTIALS, RECIPIENT);
        try
        {
            // The other values are checked also without a URL, since the server would print a misplaced secret.
            final S3Location location = S3Location.of(url.isEmpty() ? "s3://none" : url, endpoint, region, credentials);
            bucket = url.isEmpty() ? null : location;
            BackupKeys.check(recipient);
        }
        catch (final IllegalArgumentException ex)
        {
            throw ErrorCode.SETTING_MALFORMED.exception("server.s3: " + ex.getMessage());
        }
        alerts.set(AlertKind.UPLOAD_PLAIN,
            bucket != null && recipient.isEmpty() ? "Whoever reads " + bucket.url() + " has all accounts." : null);
        // Whether a database server has a backup is not known: dumps and snapshots of disks leave no trace in it.
        alerts.watchFact("database", () ->
            usesDatabaseServer.getAsBoolean() ? "in no backup of this server, so it needs one of its own" : null);
        alerts.fact("upload", bucket == null ? null : "none to " + bucket.url() + " since the start");
    }

    /** Returns the words after {@code muster backup} that make a backup. */
    List<String> run(final Path data, final Path dir)
    {
        return Stream.of("run", "--data", data.toString(), "--to", dir.toString(), isCompressed ? "--compress" : "",
            usesDatabaseServer.getAsBoolean() ? "--without-store" : "").filter((it) -> !it.isEmpty()).toList();
    }

    /** True if the backups have a copy in a bucket. */
    boolean isUploaded()
    {
        return bucket != null;
    }

    /** Returns the words after {@code muster backup} that upload a backup and prune the bucket. They have no secret. */
    List<String> upload(final Path backup, final int keep)
    {
        return List.of("upload", backup.toString(), "--to=" + bucket.url(), "--keep=" + keep,
            "--s3-endpoint", bucket.endpoint(), "--s3-region", bucket.region(),
            "--s3-credentials=" + bucket.credentials(), "--s3-recipient", recipient);
    }

    /** Reports the result of an upload. @param problem null if the bucket has the backup. */
    void onUpload(final Path backup, final String problem)
    {
        alerts.set(AlertKind.UPLOAD_FAILED, problem);
        if (problem == null)
        {
            alerts.fact("upload", bucket.url() + backup.getFileName());
        }
    }
}
