package io.muster.console.backup;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.metrics.MetricsText;
import io.muster.replay.backup.BackupFolder;
import io.muster.replay.backup.BackupManifest;
import io.muster.replay.backup.BackupMetrics;
import io.muster.replay.backup.BackupText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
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
        "  ./muster backup status --metrics-file /var/lib/node_exporter/muster_backup.prom"
    })
final class BackupStatusCommand implements Callable<Integer>
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private BackupFolderOption backups;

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
        final BackupFolder folder = backups.folder();
        if (isMetrics || metricsFile != null)
        {
            reportMetrics(BackupMetrics.read(folder.dir()));
            return 0;
        }
        if (isJson)
        {
            final ArrayNode all = JSON.createArrayNode().addAll(BackupText.list(folder.dir()));
            out.println(all.toPrettyString());
            return 0;
        }
        out.printf(Locale.ROOT, "%-20s %-25s %-25s %14s%n", "backup", "from", "to", "bytes");
        folder.backups().forEach((backup) -> out.println(line(backup)));
        return 0;
    }

    private static String line(final Path backup)
    {
        try
        {
            final BackupManifest manifest = BackupManifest.read(backup);
            return String.format(Locale.ROOT, "%-20s %-25s %-25s %,14d", backup.getFileName(), manifest.fromTime(),
                manifest.toTime(), manifest.bytes());
        }
        catch (final CodedException damaged)
        {
            return String.format(Locale.ROOT, "%-20s %s", backup.getFileName(), damaged.getMessage());
        }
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
