package io.muster.console.load.page;

import io.muster.client.simulation.PlayerSimulationResult;
import io.muster.client.simulation.load.LoadCount;
import io.muster.client.simulation.load.ResponseKind;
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

/** The part of a report about one run: the verdict, the figures that prove it, charts and tables. */
final class RunSection
{
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final LoadRun run;
    private final Measurements total;

    RunSection(final LoadRun run)
    {
        this.run = run;
        total = run.timeline().total();
    }

    /** Returns {@code ok}, {@code bad}, or {@code off} for a fault that the machine cannot inject. */
    String state()
    {
        return run.failures().isEmpty() ? "ok" : run.failures().startsWith("impossible") ? "off" : "bad";
    }

    String title()
    {
        return Html.escape(run.title());
    }

    String sentence()
    {
        return switch (state())
        {
            case "ok" -> Html.of("Passed: %,d players found nothing lost and nothing duplicated.",
                run.total(LoadSource::players));
            case "off" -> "Skipped as " + Html.escape(run.failures()) + ".";
            default -> "Failed: " + Html.escape(run.failures()) + ".";
        };
    }

    /** Returns everything below the verdict. */
    String body()
    {
        if (run.timeline().seconds() == 0)
        {
            return "<p class='lead'>Nothing was measured.</p>";
        }
        final TimeAxis axis = new TimeAxis(run);
        return lead() + figures() + axis.events() + new RunCharts(axis, total).html() +
            "<div class='tables'>" + responses() + errors() + "</div>" + sources();
    }

    private String lead()
    {
        final long skipped = total.count(LoadCount.ACTIONS_SKIPPED);
        return Html.of("<p class='lead'>%s%s The run began at %s and took %,d s. A point of a chart covers %d s.</p>",
            run.sources().size() == 1 ? Html.escape(run.sources().get(0).load()) :
                run.sources().size() + " processes of players are added up.",
            skipped == 0 ? "" : Html.of(" %,d captured inputs and queries were skipped.", skipped),
            TIME.format(Instant.ofEpochSecond(run.timeline().fromS())), run.timeline().seconds(),
            run.timeline().stepS());
    }

    private String figures()
    {
        final long packets = total.count(LoadCount.PACKETS_SENT) + total.count(LoadCount.PACKETS_RECEIVED);
        return "<dl class='figures'>" +
            figure("Inputs, p99", time(ResponseKind.INPUT, 99), "median " + time(ResponseKind.INPUT, 50)) +
            figure("Requests, p99", time(ResponseKind.REQUEST, 99), "longest " + time(ResponseKind.REQUEST, 100)) +
            figure("Joins", number(total.count(LoadCount.JOINS)),
                number(total.count(LoadCount.LOGINS)) + " logins and resumes") +
            figure("Packets", ChartUnit.COUNT.text(packets / (double)run.timeline().seconds()) + "/s",
                number(packets) + " in all") +
            figure("Errors", number(total.refusals().values().stream().mapToLong(Long::longValue).sum()),
                RunCharts.codes(total).stream().findFirst().map((code) -> "most: " + Html.escape(code))
                    .orElse("nothing was refused")) +
            figure("Lost", number(run.total(LoadSource::lost)),
                number(run.total(LoadSource::duplicated)) + " duplicated") + "</dl>";
    }

    private static String figure(final String name, final String value, final String detail)
    {
        return Html.of("<div><dt>%s</dt><dd class='value'>%s</dd><dd>%s</dd></div>", name, value, detail);
    }

    private String responses()
    {
        return table("Response times", List.of("kind", "count", "p50", "p90", "p99", "p99.9", "max"),
            Html.each(List.of(ResponseKind.values()), (kind) -> row(
                RunCharts.title(kind), number(total.histogramUs(kind).getTotalCount()),
                time(kind, 50), time(kind, 90), time(kind, 99), time(kind, 99.9), time(kind, 100))));
    }

    private String errors()
    {
        return table("Errors by code", List.of("code", "count"), total.refusals().isEmpty() ? row("none", "0") :
            Html.each(RunCharts.codes(total), (code) -> row(
                Html.of("<code>%s</code> <span>%s</span>", Html.escape(code), Html.escape(meaning(code))),
                number(total.refusals().get(code)))));
    }

    /** A report of a later build may have codes that this one does not know. */
    private static String meaning(final String code)
    {
        return Stream.of(RefusalCode.values()).filter((known) -> known.name().equals(code)).findFirst()
            .map(RefusalSentences::of).orElse("");
    }

    private String sources()
    {
        return table("Processes of players",
            List.of("load", "players", "commands acknowledged", "inputs", "lost", "duplicated", "verdict"),
            Html.each(run.sources(), (source) -> row(
                Html.escape(source.load()), number(source.players()), number(source.acknowledged()),
                number(source.inputs()), number(source.lost()), number(source.duplicated()),
                PlayerSimulationResult.OK.equals(source.verdict()) ? "ok" : "failed")));
    }

    private static String table(final String title, final List<String> columns, final String rows)
    {
        return Html.of("<div class='panel scroll' tabindex='0'><table><caption>%s</caption><tr>%s</tr>%s</table></div>",
            title, Html.each(columns, (column) -> "<th>" + column + "</th>"), rows);
    }

    private static String row(final String... cells)
    {
        return "<tr><td>" + String.join("</td><td>", cells) + "</td></tr>";
    }

    private String time(final ResponseKind kind, final double percent)
    {
        return ChartUnit.MICROSECONDS.text(RunCharts.percentile(total.histogramUs(kind), percent));
    }

    private static String number(final long value)
    {
        return Html.of("%,d", value);
    }
}
