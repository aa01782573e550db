package io.muster.console.load.page;

import io.muster.bots.load.LoadCount;
import io.muster.bots.load.ResponseKind;
import io.muster.console.load.run.LoadTimeline;
import io.muster.console.load.run.Measurements;
import io.muster.console.load.run.ServerMetric;
import io.muster.operations.local.ProcessKind;
import org.HdrHistogram.Histogram;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** The charts of a run: those of the players in one column, and those of the servers beside them. */
final class RunCharts
{
    /** The table of errors also has the rarer codes. */
    private static final int CODES_MAX = 5;
    private static final double MS_PER_PERCENT = 10;
    /** The classes c0 to c4 of report.css. */
    private static final int COLOURS = 6;

    private final TimeAxis axis;
    private final Measurements total;

    RunCharts(final TimeAxis axis, final Measurements total)
    {
        this.axis = axis;
        this.total = total;
    }

    String times()
    {
        return axis.steps.stream().map((step) -> TimeAxis.clock(step.offsetS())).collect(Collectors.joining("|"));
    }

    String positions()
    {
        return axis.steps.stream().map(axis::position).map(TimeAxis::percent).collect(Collectors.joining("|"));
    }

    List<TimeChart.DrawnChart> players()
    {
        final TimeChart errors = counts("Errors", "a second, the most frequent codes");
        codes(total).stream().limit(CODES_MAX).forEach((code) ->
            errors.line(code, (step) -> step.values().refusals().getOrDefault(code, 0L) / (double)step.seconds()));
        return Stream.of(
            responses(ResponseKind.INPUT, "until the output that acknowledges them"),
            responses(ResponseKind.REQUEST, "create, join, leave and logout, until the master's reply"),
            counts("Players", "").line("connected", rate(LoadCount.PLAYER_SECONDS))
                .line("seated", rate(LoadCount.SEAT_SECONDS)),
            counts("Joins", "a second").line("seats granted", rate(LoadCount.JOINS))
                .line("logins and resumes", rate(LoadCount.LOGINS)),
            counts("Packets", "a second").line("received", rate(LoadCount.PACKETS_RECEIVED))
                .line("sent", rate(LoadCount.PACKETS_SENT)),
            errors,
            responses(ResponseKind.QUERY, "until their result"),
            responses(ResponseKind.LOGIN, "and resumes, from the first attempt to connect"))
            .map((chart) -> chart.draw("None in this run.")).toList();
    }

    List<TimeChart.DrawnChart> servers()
    {
        final String otherwise = total.peaks().size() > 1 ? "No node reported this." :
            "No status page was read. With --nodes, add --hosts FILE.";
        final Stream<TimeChart> ofSoak = !total.peaks().containsKey(ServerMetric.THREADS) ? Stream.empty() : Stream.of(
            nodes(ServerMetric.DIRECT_BYTES, "Direct memory", "", ChartUnit.BYTES),
            nodes(ServerMetric.THREADS, "Threads", "", ChartUnit.COUNT),
            nodes(ServerMetric.OPEN_FILES, "Open files", "with sockets", ChartUnit.COUNT),
            nodes(ServerMetric.DISK_BYTES, "Disk", "without the store and its events", ChartUnit.BYTES));
        return Stream.concat(Stream.of(
            nodes(ServerMetric.PROCESSOR_MS, "Processor", "100% is one core", ChartUnit.PERCENT),
            nodes(ServerMetric.POSITION, "Log position", "applied, above the lowest of the run", ChartUnit.BYTES),
            nodes(ServerMetric.TICK_LATE_US, "Tick lateness", "p99 of the slowest worker", ChartUnit.MICROSECONDS),
            nodes(ServerMetric.COMMAND_QUEUE_BYTES, "Command queue", "not yet applied by the master", ChartUnit.BYTES),
            nodes(ServerMetric.PLAYER_QUEUE_BYTES, "Packet buffers", "for inputs and outputs", ChartUnit.BYTES),
            nodes(ServerMetric.GC_MS, "Garbage collection", "share of the time", ChartUnit.PERCENT),
            nodes(ServerMetric.HEAP_BYTES, "Heap", "used", ChartUnit.BYTES),
            nodes(ServerMetric.RESIDENT_BYTES, "Memory", "resident", ChartUnit.BYTES)), ofSoak)
            .map((chart) -> chart.draw(otherwise)).toList();
    }

    /** Returns the codes of all refusals, the most frequent first. */
    static List<String> codes(final Measurements total)
    {
        return total.refusals().keySet().stream()
            .sorted(Comparator.comparingLong((code) -> -total.refusals().get(code))).toList();
    }

    static String title(final ResponseKind kind)
    {
        return switch (kind)
        {
            case INPUT -> "Inputs";
            case REQUEST -> "Requests";
            case QUERY -> "Queries";
            case LOGIN -> "Logins";
        };
    }

    /** Returns NaN for an empty histogram, since no reply is not a fast reply. */
    static double percentile(final Histogram histogram, final double percent)
    {
        return histogram.getTotalCount() == 0 ? Double.NaN : histogram.getValueAtPercentile(percent);
    }

    private TimeChart responses(final ResponseKind kind, final String note)
    {
        final TimeChart chart = new TimeChart(axis, title(kind), note, ChartUnit.MICROSECONDS);
        DoubleStream.of(50, 99, 99.9, 100).forEach((percent) -> chart.line(
            percent == 100 ? "max" : "p" + ChartUnit.COUNT.text(percent),
            (step) -> percentile(step.values().histogramUs(kind), percent)));
        return chart;
    }

    private TimeChart counts(final String title, final String note)
    {
        return new TimeChart(axis, title, note, ChartUnit.COUNT);
    }

    private static ToDoubleFunction<LoadTimeline.TimelineStep> rate(final LoadCount count)
    {
        return (step) -> step.values().count(count) / (double)step.seconds();
    }

    /** Nodes of one kind have one colour, and differ in their dashes. */
    private TimeChart nodes(final ServerMetric metric, final String title, final String note, final ChartUnit unit)
    {
        final TimeChart chart = new TimeChart(axis, title, note, unit);
        final double base = metric != ServerMetric.POSITION ? 0 : axis.steps.stream()
            .flatMap((step) -> step.values().peaks().getOrDefault(metric, Map.of()).values().stream())
            .min(Double::compare).orElse(0.0);
        final double divisor = unit == ChartUnit.PERCENT ? MS_PER_PERCENT : 1;
        final int[] dashes = new int[COLOURS];
        total.peaks().getOrDefault(metric, Map.of()).keySet().stream()
            .sorted(Comparator.comparingInt(RunCharts::colour))
            .forEach((node) -> chart.line(node, colour(node), dashes[colour(node)]++,
                (step) -> (step.values().peak(metric, node) - base) / divisor));
        return chart;
    }

    private static int colour(final String node)
    {
        return ProcessKind.ofWord(node.split("-")[0]).map((kind) -> kind.ordinal() % COLOURS).orElse(COLOURS - 1);
    }
}
