package io.muster.console.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;
import io.muster.node.metrics.MetricsText;
import io.muster.replay.backup.BackupMetrics;
import io.muster.replay.backup.BackupText;
import io.muster.replay.backup.RemoteBackups;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

import static io.muster.node.text.PlainJson.JSON;

/** The command {@code backup status}. */
@Command(
    name = "status",
    header = "List the backups, with the times that can be restored.",
    description = "The list does not read the data; see `muster backup verify`. The metrics read the newest backup." +
        " They are 0 if it is damaged or missing, and the command still succeeds.",
    footer = {
        "  ./muster backup status",
        "  ./muster backup status --to s3://my-bucket/play",
        "  ./muster backup status --metrics-file /var/lib/node_exporter/muster_backup.prom"
    })
final class BackupStatusCommand implements Callable<Integer>
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private BackupFolderOption backups;

    @Mixin
    private S3Options s3;

    @Option(names = "--json", description = "print JSON instead of a table")
    private boolean isJson;

    @Option(names = "--metrics", description = "print the newest backup as metrics in the text format of Prometheus")
    private boolean isMetrics;

    @Option(names = "--metrics-file", paramLabel = "FILE",
        description = "write these metrics to a file, which is replaced in one step")
    private Path metricsFile;

    @Override
    public Integer call()
    {
        final PrintWriter out = spec.commandLine().getOut();
        if (isMetrics || metricsFile != null)
        {
            reportMetrics(BackupMetrics.read(backups.folder().dir()));
            return 0;
        }
        final List<ObjectNode> all = s3.isBucket(backups.place()) ?
            s3.withBackups(backups.place(), RemoteBackups::list) : BackupText.list(backups.folder().dir());
        if (isJson)
        {
            out.println(JSON.createArrayNode().addAll(all).toPrettyString());
            return 0;
        }
        out.printf(Locale.ROOT, "%-20s %-25s %-25s %14s%n", "backup", "from", "to", "bytes");
        all.forEach((backup) -> out.println(line(backup)));
        return 0;
    }

    private static String line(final ObjectNode backup)
    {
        final Path name = Path.of(backup.get("directory").asText()).getFileName();
        return backup.has("problem") ? String.format(Locale.ROOT, "%-20s %s", name, backup.get("problem").asText()) :
            String.format(Locale.ROOT, "%-20s %-25s %-25s %,14d", name, backup.get("fromTime").asText(),
                backup.get("toTime").asText(), backup.get("bytes").asLong());
    }

    private void reportMetrics(final BackupMetrics metrics)
    {
        metrics.problem().ifPresent((problem) -> spec.commandLine().getErr().println(problem.report()));
        final MetricsText text = new MetricsText();
        metrics.writeTo(text);
        if (metricsFile == null)
        {
            spec.commandLine().getOut().print(text);
            spec.commandLine().getOut().flush();
            return;
        }
        try
        {
            DurableFiles.writePublic(metricsFile, text.toString());
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot write " + metricsFile + ": " + ex, ex);
        }
    }
}
