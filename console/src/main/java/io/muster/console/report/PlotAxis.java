package io.muster.console.report;

import io.muster.match.expression.Values;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.stream.IntStream;

/** The range of an axis of a {@link LinePlot}, divided into equal steps with labels. */
public record PlotAxis(double low, double high, int steps, boolean isLogarithmic, DoubleFunction<String> label)
{
    private static final int STEPS = 4;

    record AxisTick(long position, String label)
    {
    }

    /** Returns a linear axis. */
    public static PlotAxis between(final double low, final double high, final DoubleFunction<String> label)
    {
        return new PlotAxis(low, Math.max(low + 1, high), STEPS, false, label);
    }

    /** Returns a logarithmic axis over the powers of ten that enclose positive values. */
    public static PlotAxis decades(final DoubleSummaryStatistics values, final DoubleFunction<String> label)
    {
        final double low = Math.floor(Math.log10(values.getMin()));
        final double high = Math.max(low + 1, Math.ceil(Math.log10(values.getMax())));
        return new PlotAxis(low, high, (int)(high - low), true, label);
    }

    /** Returns a linear axis from 0 with round steps. */
    static PlotAxis upTo(final double highest)
    {
        final double least = (highest > 0 ? highest : 1) / STEPS;
        final double unit = Math.pow(10, Math.floor(Math.log10(least))) / 2;
        return new PlotAxis(0, Math.ceil(least / unit) * unit * STEPS, STEPS, false, (it) -> Values.format(it));
    }

    /** Returns the distance of a value from the low end. A value outside the range is at an end. */
    long position(final double value, final int length)
    {
        final double share = ((isLogarithmic ? Math.log10(value) : value) - low) / (high - low);
        return Math.round(Math.max(0, Math.min(1, share)) * length);
    }

    List<AxisTick> ticks(final int length)
    {
        return IntStream.rangeClosed(0, steps).mapToDouble((step) -> low + (high - low) * step / steps)
            .map((value) -> isLogarithmic ? Math.pow(10, value) : value)
            .mapToObj((value) -> new AxisTick(position(value, length), label.apply(value))).toList();
    }
}
