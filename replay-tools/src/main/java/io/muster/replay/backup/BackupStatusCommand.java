package io.muster.replay.backup;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.muster.console.command.JsonFileOption;
import io.muster.node.error.CodedException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;
import java.util.concurrent.Callable;

/** The command {@code backup status}. */
@Command(
    name = "status",
    header = "List the backups, with the times that can be restored.",
    description = "Does not read the data; see `muster backup verify`.",
    footer = {
        "  ./muster backup status",
        "  ./muster backup status --metrics > /var/lib/node_exporter/muster_backup.prom"
    })
final class BackupStatusCommand implements Callable<Integer>
{
    private static final double MS_PER_S = 1_000;

    @Spec
    private CommandSpec spec;

    @Mixin
    private BackupFolderOption backups;

    @Option(names = "--json", description = "print JSON instead of a table")
    private boolean isJson;

    @Option(names = "--metrics", description = "print the newest backup as metrics in the text format of Prometheus")
    private boolean isMetrics;

    @Override
    public Integer call()
    {
        final PrintWriter out = spec.commandLine().getOut();
        final BackupFolder folder = backups.folder();
        if (isMetrics)
        {
            printMetrics(out, BackupManifest.read(folder.newest()));
            return 0;
        }
        if (isJson)
        {
            final ArrayNode all = new ObjectMapper().createArrayNode().addAll(BackupText.list(folder.dir()));
            out.println(JsonFileOption.pretty(all));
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

    private static void printMetrics(final PrintWriter out, final BackupManifest newest)
    {
        metric(out, "position_bytes", "log position up to which the newest backup reaches", newest.toPosition());
        metric(out, "size_bytes", "size of the newest backup", newest.bytes());
        metric(out, "last_success_timestamp_seconds", "end of the log in the newest backup",
            Instant.parse(newest.toTime()).toEpochMilli() / MS_PER_S);
        metric(out, "verified_timestamp_seconds", "time of the log up to which its replay had the masters' state",
            Instant.parse(newest.digestTime()).toEpochMilli() / MS_PER_S);
    }

    private static void metric(final PrintWriter out, final String name, final String sentence, final double value)
    {
        out.printf(Locale.ROOT, "# HELP muster_backup_%s %s%n# TYPE muster_backup_%s gauge%nmuster_backup_%s %.3f%n",
            name, sentence, name, name, value);
    }
}
