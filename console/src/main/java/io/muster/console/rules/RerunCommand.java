package io.muster.console.rules;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.JsonFileOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.report.LinePlot;
import io.muster.console.report.Templates;
import io.muster.match.offline.CapturedQueue;
import io.muster.match.offline.OfflineRun;
import io.muster.node.error.ErrorCode;
import io.muster.operations.find.TextTable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs captured tickets under their own rules and under others. */
@Command(
    name = "rerun",
    header = "Compare rules on captured tickets.",
    description = {
        "The tickets arrive and are cancelled at their captured times, in one pool."
    },
    footer = {
        "  ./muster match rerun data --queue connect-four --rules other.json --report rerun.html"
    })
public final class RerunCommand implements MusterCommand
{
    private static final List<String> FIGURES = List.of("matches", "playersMatched", "timedOut", "cancelled", "refused",
        "waitP50Ms", "waitP95Ms", "waitP99Ms", "quality");

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "CAPTURE", description = "the capture of a match node, or a directory with several")
    private Path capture;

    @Option(names = "--rules", paramLabel = "FILE", description = "the other rules")
    private Path rules;

    @Option(names = "--queue", paramLabel = "QUEUE", description = "the queue (default: the one with most tickets)")
    private String name;

    @Option(names = "--report", paramLabel = "FILE", description = "write a page with plots")
    private Path report;

    @Mixin
    private JsonFileOption json;

    @Override
    public Integer call()
    {
        JsonFileOption.requireWritable(report);
        final Map<String, CapturedQueue> queues = RuleFiles.readCaptures(capture, 0, spec).queues;
        final CapturedQueue queue = queues.values().stream().filter((it) -> name == null || it.name.equals(name))
            .max(Comparator.comparingInt((it) -> it.tickets().size())).orElseThrow(
                () -> ErrorCode.MATCH_TARGET_UNKNOWN.exception(
            "the capture has the queues " + queues.keySet() + ", not " + name));
        final Map<String, OfflineRun> runs = new LinkedHashMap<>();
        runs.put("captured rules", RuleFiles.run(queue.definition(), queue.tickets(), 0, spec));
        if (rules != null)
        {
            runs.put(rules.getFileName().toString(),
                RuleFiles.run(RuleFiles.read(rules, spec), queue.tickets(), 0, spec));
        }
        final String heading = queue.tickets().size() + " tickets of " + queue.name +
            ", without acceptance and backfill";
        final String table = table(runs);
        spec.commandLine().getOut().print(heading + System.lineSeparator() + table);
        spec.commandLine().getOut().flush();
        final ObjectNode summaries = JsonNodeFactory.instance.objectNode();
        runs.forEach((label, run) -> summaries.set(label, run.summary()));
        json.write(summaries);
        if (report != null)
        {
            Templates.write(report, page(heading, table, runs));
        }
        return 0;
    }

    private static String table(final Map<String, OfflineRun> runs)
    {
        final List<ObjectNode> rows = new ArrayList<>();
        runs.forEach((label, run) ->
        {
            final ObjectNode summary = run.summary();
            final ObjectNode row = summary.objectNode().put("rules", label);
            FIGURES.forEach((figure) -> row.set(figure, summary.get(figure)));
            rows.add(row);
        });
        final StringWriter text = new StringWriter();
        new TextTable(rows).print(new PrintWriter(text));
        return text.toString();
    }

    private static String page(final String heading, final String table, final Map<String, OfflineRun> runs)
    {
        final LinePlot waits = new LinePlot("Wait in seconds", "percentile of the tickets");
        final LinePlot qualities = new LinePlot("Quality", "percentile of the matches");
        final LinePlot sizes = new LinePlot("Players in a match", "percentile of the matches");
        runs.forEach((label, run) ->
        {
            final int[] players = run.matches.stream()
                .mapToInt((match) -> match.teams().values().stream().mapToInt(List::size).sum()).sorted().toArray();
            waits.add(label, 100, (percent) -> run.statistics.waitsMs.getValueAtPercentile(percent) / 1_000.0);
            qualities.add(label, 100,
                (percent) -> run.statistics.qualitiesPerMille.getValueAtPercentile(percent) / 1_000.0);
            sizes.add(label, 100, (percent) -> players.length == 0 ? 0 : players[(players.length - 1) * percent / 100]);
        });
        return Templates.fill(RerunCommand.class, "rerun.html",
            Map.of("heading", heading, "table", table, "plots", LinePlot.svg(waits, qualities, sizes)));
    }
}
