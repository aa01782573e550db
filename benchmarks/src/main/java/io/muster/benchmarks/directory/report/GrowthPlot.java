package io.muster.benchmarks.directory.report;

import io.muster.console.report.LinePlot;
import io.muster.console.report.PlotAxis;
import io.muster.console.report.Templates;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleFunction;

/** Plots the cost of each operation by number of users. Both axes are logarithmic, so a flat line is ideal. */
public final class GrowthPlot
{
    private static final double[] SIZES = { 1e3, 1e4, 1e5, 1e6, 1e7 };
    private static final List<String> NAMES = List.of(
        "insert", "update", "look up by id", "first 50 of a range", "conjunction, first 20");

    private GrowthPlot()
    {
    }

    /**
     * Writes the plot to a file, and creates its directory if necessary.
     *
     * @param measurements with keys of {@link GrowthKeys}.
     */
    public static void write(final Path file, final EngineMeasurements measurements) throws IOException
    {
        final List<double[]> costsNs = GrowthKeys.OPERATIONS.stream().map((operation) -> Arrays.stream(SIZES)
            .map((size) -> measurements.get(GrowthKeys.key(operation, (int)size))).toArray()).toList();
        final DoubleFunction<String> number = (value) -> String.format(Locale.ROOT, "%,.0f", value);
        final LinePlot plot = new LinePlot(
            "The directory engine: nanoseconds for an operation, on one thread", "users in the directory")
            .across(PlotAxis.decades(Arrays.stream(SIZES).summaryStatistics(), number))
            .upward(PlotAxis.decades(
                costsNs.stream().flatMapToDouble(Arrays::stream).filter((ns) -> ns > 0).summaryStatistics(), number));
        for (int i = 0; i < NAMES.size(); i++)
        {
            plot.add(NAMES.get(i), SIZES, costsNs.get(i));
        }
        Files.createDirectories(file.toAbsolutePath().getParent());
        Templates.write(file, LinePlot.svg(plot));
    }
}
