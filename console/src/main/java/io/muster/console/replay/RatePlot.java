package io.muster.console.replay;

import io.muster.console.report.LinePlot;
import io.muster.console.report.PlotAxis;
import io.muster.master.recording.ValidSnapshots.SnapshotPair;
import io.muster.replay.stat.CommandRates;
import io.muster.replay.stat.LogStatistics;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Draws the commands per second of a log over time, with its terms, snapshots and gaps, as SVG. */
final class RatePlot
{
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private RatePlot()
    {
    }

    /** Returns the drawing. @param title names the log. */
    static String draw(final String title, final LogStatistics statistics, final List<SnapshotPair> snapshots)
    {
        final CommandRates rates = statistics.rates();
        return LinePlot.svg(new LinePlot(title, "time of the log (UTC), from " +
            Instant.ofEpochMilli(statistics.firstMs()) + " to " + Instant.ofEpochMilli(statistics.lastMs()))
            .across(PlotAxis.between(rates.beginMs(), rates.beginMs() + rates.size() * (double)rates.intervalMs(),
                (timeMs) -> TIME.format(Instant.ofEpochMilli((long)timeMs))))
            .add(String.format(Locale.ROOT, "commands a second, over %,d s", rates.intervalMs() / 1_000),
                IntStream.range(0, rates.size()).mapToDouble((i) -> rates.beginMs() + (i + 0.5) * rates.intervalMs())
                    .toArray(),
                IntStream.range(0, rates.size()).mapToDouble(rates::perSecond).toArray())
            .mark("start of a term", statistics.terms().stream()
                .map((term) -> new LinePlot.PlotMark(term.timeMs(), term.timeMs(), "t" + term.termId())).toList())
            .mark("snapshot", snapshots.stream().map((taken) -> taken.consensusModule().timestamp())
                .map((timeMs) -> new LinePlot.PlotMark(timeMs, timeMs, "")).toList())
            .mark("nothing recorded", statistics.gaps().stream()
                .map((gap) -> new LinePlot.PlotMark(gap.timeMs(), gap.timeMs() + gap.lengthMs(), "")).toList()));
    }
}
