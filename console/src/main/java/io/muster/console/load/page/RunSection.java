package io.muster.console.load.page;

import io.muster.bots.PlayerSimulationResult;
import io.muster.bots.load.LoadCount;
import io.muster.bots.load.ResponseKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.RefusalSentences;
import io.muster.console.load.run.LoadRun;
import io.muster.console.load.run.LoadSource;
import io.muster.console.load.run.Measurements;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The values of {@code run.html}: the verdict of one run, the figures that prove it, charts and tables. */
final class RunSection
{
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    record Figure(String name, String value, String detail)
    {
    }

    /** A row with a code begins with the code and its meaning. */
    record ReportRow(String code, String meaning, List<String> cells)
    {
    }

    record ReportTable(String title, List<String> columns, List<ReportRow> rows)
    {
    }

    private final LoadRun run;
    private final TimeAxis axis;
    private final Measurements total;

    RunSection(final LoadRun run)
    {
        this.run = run;
        axis = new TimeAxis(run);
        total = run.timeline().total();
    }

    /** Returns {@code ok}, {@code bad}, or {@code off} for a fault that the machine cannot inject. */
    String state()
    {
        return run.failures().isEmpty() ? "ok" : run.failures().startsWith("impossible") ? "off" : "bad";
    }

    boolean isFailed()
    {
        return state().equals("bad");
    }

    String title()
    {
        return run.title();
    }

    String sentence()
    {
        return switch (state())
        {
            case "ok" -> String.format(Locale.ROOT, "Passed: %,d players found nothing lost and nothing duplicated.",
                run.total(LoadSource::players));
            case "off" -> "Skipped as " + run.failures() + ".";
            default -> "Failed: " + run.failures() + ".";
        };
    }

    boolean isMeasured()
    {
        return run.timeline().seconds() > 0;
    }

    TimeAxis axis()
    {
        return axis;
    }

    RunCharts charts()
    {
        return new RunCharts(axis, total);
    }

    String lead()
    {
        final long skipped = total.count(LoadCount.ACTIONS_SKIPPED);
        return String.format(Locale.ROOT, "%s%s The run began at %s and took %,d s. A point of a chart covers %d s.",
            run.sources().size() == 1 ? run.sources().get(0).load() :
                run.sources().size() + " processes of players are added up.",
            skipped == 0 ? "" : String.format(Locale.ROOT, " %,d captured inputs and queries were skipped.", skipped),
            TIME.format(Instant.ofEpochSecond(run.timeline().fromS())), run.timeline().seconds(),
            run.timeline().stepS());
    }

    List<Figure> figures()
    {
        final long packets = total.count(LoadCount.PACKETS_SENT) + total.count(LoadCount.PACKETS_RECEIVED);
        return List.of(
            new Figure("Inputs, p99", time(ResponseKind.INPUT, 99), "median " + time(ResponseKind.INPUT, 50)),
            new Figure("Requests, p99", time(ResponseKind.REQUEST, 99), "longest " + time(ResponseKind.REQUEST, 100)),
            new Figure("Joins", number(total.count(LoadCount.JOINS)),
                number(total.count(LoadCount.LOGINS)) + " logins and resumes"),
            new Figure("Packets", ChartUnit.COUNT.text(packets / (double)run.timeline().seconds()) + "/s",
                number(packets) + " in all"),
            new Figure("Errors", number(total.refusals().values().stream().mapToLong(Long::longValue).sum()),
                RunCharts.codes(total).stream().findFirst().map((code) -> "most: " + code)
                    .orElse("nothing was refused")),
            new Figure("Lost", number(run.total(LoadSource::lost)),
                number(run.total(LoadSource::duplicated)) + " duplicated"));
    }

    ReportTable responses()
    {
        return new ReportTable("Response times", List.of("kind", "count", "p50", "p90", "p99", "p99.9", "max"),
            Stream.of(ResponseKind.values()).map((kind) -> row(
                RunCharts.title(kind), number(total.histogramUs(kind).getTotalCount()),
                time(kind, 50), time(kind, 90), time(kind, 99), time(kind, 99.9), time(kind, 100))).toList());
    }

    ReportTable errors()
    {
        return new ReportTable("Errors by code", List.of("code", "count"),
            total.refusals().isEmpty() ? List.of(row("none", "0")) : RunCharts.codes(total).stream()
                .map((code) -> new ReportRow(code, meaning(code), List.of(number(total.refusals().get(code)))))
                .toList());
    }

    /** A report of a later build may have codes that this one does not know. */
    private static String meaning(final String code)
    {
        return Stream.of(RefusalCode.values()).filter((known) -> known.name().equals(code)).findFirst()
            .map(RefusalSentences::of).orElse("");
    }

    ReportTable sources()
    {
        return new ReportTable("Processes of players",
            List.of("load", "players", "commands acknowledged", "inputs", "lost", "duplicated", "verdict"),
            run.sources().stream().map((source) -> row(
                source.load(), number(source.players()), number(source.acknowledged()),
                number(source.inputs()), number(source.lost()), number(source.duplicated()),
                PlayerSimulationResult.OK.equals(source.verdict()) ? "ok" : "failed")).toList());
    }

    private static ReportRow row(final String... cells)
    {
        return new ReportRow("", "", List.of(cells));
    }

    private String time(final ResponseKind kind, final double percent)
    {
        return ChartUnit.MICROSECONDS.text(RunCharts.percentile(total.histogramUs(kind), percent));
    }

    private static String number(final long value)
    {
        return String.format(Locale.ROOT, "%,d", value);
    }
}
