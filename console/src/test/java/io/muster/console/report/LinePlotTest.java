package io.muster.console.report;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.DoubleStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LinePlotTest
{
    @Test
    void shouldScaleALineToRoundStepsAndLeaveOutWhatWasNotMeasured()
    {
        final double[] values = { 0, Double.NaN, 40, 80, 20 };

        final String svg = LinePlot.svg(new LinePlot("Load", "hour").add("tickets", 4, (hour) -> values[hour]));

        assertTrue(svg.contains("points=\"0,0 380,-95 570,-190 760,-48\""), svg);
    }

    @Test
    void shouldLabelEachDecade()
    {
        final PlotAxis axis = PlotAxis.decades(DoubleStream.of(30, 700).summaryStatistics(), String::valueOf);

        assertEquals(List.of(new PlotAxis.AxisTick(0, "10.0"), new PlotAxis.AxisTick(50, "100.0"),
            new PlotAxis.AxisTick(100, "1000.0")), axis.ticks(100));
    }

    @Test
    void shouldKeepEveryTextAText()
    {
        final String svg = LinePlot.svg(new LinePlot("<b>", "<b>").add("<b>", 1, (x) -> x)
            .mark("<b>", List.of(new LinePlot.PlotMark(0, 1, "<b>"))));

        assertFalse(svg.contains("<b>"), svg);
        assertEquals(5, svg.split("&lt;b&gt;").length - 1, svg);
    }
}
