package io.muster.console.load.page;

import io.muster.console.load.run.LoadTimeline;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** A chart of lines over the time of a run. Durations have a logarithmic scale, so that an outlier hides nothing. */
final class TimeChart
{
    private static final int GRID_LINES = 4;
    private static final int DASHES = 4;

    private record ChartLine(String name, String classes, double[] values)
    {
    }

    record DrawnLine(String name, String classes, String path, String values, String peak)
    {
    }

    record DrawnPlot(List<TimeAxis.AxisLabel> grid, List<DrawnLine> lines)
    {
    }

    /** The values of {@code chart.html}. A chart without values has no plot. */
    record DrawnChart(String title, String note, String otherwise, List<DrawnPlot> plot)
    {
    }

    private final List<ChartLine> lines = new ArrayList<>();
    private final TimeAxis axis;
    private final String title;
    private final String note;
    private final ChartUnit unit;

    TimeChart(final TimeAxis axis, final String title, final String note, final ChartUnit unit)
    {
        this.axis = axis;
        this.title = title;
        this.note = note;
        this.unit = unit;
    }

    /** Adds a line with the next colour and dash. A value of NaN is a gap. */
    TimeChart line(final String name, final ToDoubleFunction<LoadTimeline.TimelineStep> value)
    {
        return line(name, lines.size(), lines.size(), value);
    }

    TimeChart line(
        final String name, final int colour, final int dash, final ToDoubleFunction<LoadTimeline.TimelineStep> value)
    {
        final double[] values = axis.steps.stream().mapToDouble(value).toArray();
        lines.add(new ChartLine(name, "c" + colour + " d" + dash % DASHES, values));
        return this;
    }

    /** @param otherwise the sentence that replaces a chart without values. */
    DrawnChart draw(final String otherwise)
    {
        final DoubleSummaryStatistics range = lines.stream().flatMapToDouble((line) -> Arrays.stream(line.values))
            .filter(Double::isFinite).summaryStatistics();
        return new DrawnChart(title, note, otherwise, range.getCount() == 0 ? List.of() : List.of(plot(grid(range))));
    }

    /** Returns the values of at least two grid lines, which enclose the range. */
    private List<Double> grid(final DoubleSummaryStatistics range)
    {
        final boolean isLogarithmic = unit == ChartUnit.MICROSECONDS;
        final double distance = unit.roundUp(Math.max(1, range.getMax() / GRID_LINES), range.getMax());
        double value = isLogarithmic ? Math.pow(10, Math.floor(scaled(range.getMin()))) : 0;
        final List<Double> grid = new ArrayList<>(List.of(value));
        do
        {
            value = isLogarithmic ? value * 10 : value + distance;
            grid.add(value);
        }
        while (value < range.getMax());
        return grid;
    }

    private DrawnPlot plot(final List<Double> grid)
    {
        return new DrawnPlot(
            grid.stream().map((value) -> new TimeAxis.AxisLabel(TimeAxis.percent(top(value, grid)), unit.text(value)))
                .toList(),
            lines.stream().map((line) -> new DrawnLine(line.name, line.classes, path(line.values, grid),
                Arrays.stream(line.values).mapToObj(unit::text).collect(Collectors.joining("|")),
                unit.text(Arrays.stream(line.values).filter(Double::isFinite).max().orElse(Double.NaN)))).toList());
    }

    /** A value between two gaps is a short dash. */
    private String path(final double[] values, final List<Double> grid)
    {
        final StringBuilder path = new StringBuilder();
        for (int i = 0; i < values.length; i++)
        {
            if (Double.isFinite(values[i]))
            {
                final boolean isFirst = i == 0 || !Double.isFinite(values[i - 1]);
                final boolean isLast = i == values.length - 1 || !Double.isFinite(values[i + 1]);
                path.append(isFirst ? "M" : "L").append(TimeAxis.percent(axis.position(axis.steps.get(i))))
                    .append(' ').append(TimeAxis.percent(top(values[i], grid)))
                    .append(isFirst && isLast ? "m-.4 0h.8" : "");
            }
        }
        return path.toString();
    }

    private double top(final double value, final List<Double> grid)
    {
        final double high = scaled(grid.get(grid.size() - 1));
        return 100 * (high - scaled(value)) / (high - scaled(grid.get(0)));
    }

    private double scaled(final double value)
    {
        return unit == ChartUnit.MICROSECONDS ? Math.log10(Math.max(1, value)) : value;
    }
}
