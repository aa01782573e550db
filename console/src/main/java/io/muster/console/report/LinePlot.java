package io.muster.console.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A plot of lines, as SVG. Lines differ in dashes as well as in colour. The sizes match {@code plot.svg}. */
public final class LinePlot
{
    private static final int HEIGHT = 300;
    private static final int PLOT_WIDTH = 760;
    private static final int PLOT_HEIGHT = 190;
    private static final int KEY_WIDTH = 48;
    private static final int LETTER_WIDTH = 7;
    private static final List<String> COLOURS = List.of("#0072b2", "#d55e00", "#009e73", "#cc79a7", "#5b4fb3");
    private static final List<String> DASHES = List.of("none", "6 4", "2 3", "10 3 2 3", "12 4");

    /** An event at {@code from}, or a span up to {@code to}. */
    public record PlotMark(double from, double to, String label)
    {
    }

    private record Series(String name, double[] xs, double[] ys, List<PlotMark> marks)
    {
    }

    private record DrawnMark(long left, long width, String label)
    {
    }

    private record DrawnSeries(
        String name, String colour, String dashes, int legendLeft, String points, List<DrawnMark> marks)
    {
    }

    private final List<Series> series = new ArrayList<>();
    private final String title;
    private final String caption;
    private PlotAxis across;
    private PlotAxis upward;

    /** @param caption of the horizontal axis. */
    public LinePlot(final String title, final String caption)
    {
        this.title = title;
        this.caption = caption;
    }

    /** Sets the horizontal axis, which otherwise has the whole numbers from 0 to the last point. */
    public LinePlot across(final PlotAxis axis)
    {
        across = axis;
        return this;
    }

    /** Sets the vertical axis, which otherwise is linear from 0. */
    public LinePlot upward(final PlotAxis axis)
    {
        upward = axis;
        return this;
    }

    /** Adds a line over the whole numbers from 0. */
    public LinePlot add(final String name, final int lastX, final IntToDoubleFunction values)
    {
        return add(name, IntStream.rangeClosed(0, lastX).asDoubleStream().toArray(),
            IntStream.rangeClosed(0, lastX).mapToDouble(values).toArray());
    }

    /** Adds a line. A value of NaN is left out. */
    public LinePlot add(final String name, final double[] xs, final double[] ys)
    {
        series.add(new Series(name, xs, ys, List.of()));
        return this;
    }

    /** Adds marks of one kind, which have the full height of the plot. */
    public LinePlot mark(final String name, final List<PlotMark> marks)
    {
        series.add(new Series(name, new double[0], new double[0], marks));
        return this;
    }

    /** Returns one picture with plots below each other. */
    public static String svg(final LinePlot... plots)
    {
        return Templates.fill(LinePlot.class, "plot.svg", Map.of("height", HEIGHT * plots.length,
            "plots", IntStream.range(0, plots.length).mapToObj((i) -> plots[i].model(i * HEIGHT)).toList()));
    }

    private Map<String, Object> model(final int top)
    {
        final PlotAxis x = across != null ? across : PlotAxis.between(0,
            series.stream().flatMapToDouble((line) -> Arrays.stream(line.xs)).max().orElse(0),
            (value) -> String.valueOf((long)value));
        final PlotAxis y = upward != null ? upward : PlotAxis.upTo(
            series.stream().flatMapToDouble((line) -> Arrays.stream(line.ys)).filter(Double::isFinite).max().orElse(0));
        final List<DrawnSeries> drawn = new ArrayList<>();
        int legendLeft = 0;
        for (final Series line : series)
        {
            final int style = drawn.size() % COLOURS.size();
            drawn.add(new DrawnSeries(line.name, COLOURS.get(style), DASHES.get(style), legendLeft,
                points(line, x, y), line.marks.stream().map((mark) -> drawn(mark, x)).toList()));
            legendLeft += KEY_WIDTH + line.name.length() * LETTER_WIDTH;
        }
        return Map.of("top", top, "title", title, "caption", caption, "series", drawn,
            "columns", x.ticks(PLOT_WIDTH), "rows", y.ticks(PLOT_HEIGHT));
    }

    private static String points(final Series line, final PlotAxis x, final PlotAxis y)
    {
        return IntStream.range(0, line.xs.length).filter((i) -> Double.isFinite(line.ys[i]))
            .mapToObj((i) -> x.position(line.xs[i], PLOT_WIDTH) + "," + -y.position(line.ys[i], PLOT_HEIGHT))
            .collect(Collectors.joining(" "));
    }

    private static DrawnMark drawn(final PlotMark mark, final PlotAxis x)
    {
        final long left = x.position(mark.from, PLOT_WIDTH);
        return new DrawnMark(left, x.position(mark.to, PLOT_WIDTH) - left, mark.label);
    }
}
