package io.muster.failover.monitoring;

import com.fasterxml.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The board, the alert rules and their page, as operators get them. */
public final class MonitoringFiles
{
    static final Path ROOT = Path.of(System.getProperty("muster.root", "..")).toAbsolutePath();
    static final Path DIR = ROOT.resolve("deploy/monitoring");
    static final Path PAGE = ROOT.resolve("docs/operating/monitoring.md");
    private static final Path METRICS = ROOT.resolve("docs/reference/metrics.md");

    private static final Pattern SELECTOR =
        Pattern.compile("\\b(?:muster|aeron|jvm|process)_[a-z0-9_]*[a-z]\\b(\\{[^}]*=[^}]*})?");

    private MonitoringFiles()
    {
    }

    /** Returns the queries of the board, with values for its variables. */
    static List<String> boardQueries() throws IOException
    {
        return new ObjectMapper().readTree(DIR.resolve("grafana-board.json").toFile()).findValuesAsText("expr").stream()
            .map((query) -> query.replace("$cluster", "local").replace("$__rate_interval", "1m")
                .replaceAll("\\$(kind|node)", ".+")).toList();
    }

    static String rules() throws IOException
    {
        return Files.readString(DIR.resolve("alerts.yml"));
    }

    /** Returns the metrics in all files, with their conditions on labels: those of backups, or those of nodes. */
    public static List<String> selectors(final boolean ofBackups) throws IOException
    {
        final String pages = Files.readString(PAGE) + Files.readString(METRICS);
        return SELECTOR.matcher(boardQueries() + rules() + pages).results().map(MatchResult::group)
            .filter((selector) -> selector.startsWith("muster_backup_") == ofBackups).distinct().toList();
    }
}
