package io.muster.console.report;

import io.muster.match.expression.Values;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A plot of lines over whole numbers from 0, as SVG. Lines differ in dashes as well as in colour. */
public final class LinePlot
{
    private static final int WIDTH = 880;
    private static final int HEIGHT = 230;
    private static final int LEFT = 64;
    private static final int TOP = 40;
    private static final int PLOT_WIDTH = 796;
    private static final int PLOT_HEIGHT = 140;
    private static final int TICKS = 4;
    private static final int LEGEND_WIDTH = 220;
    private static final List<String> STROKES = List.of("stroke='#0072b2'", "stroke='#d55e00' stroke-dasharray='6 4'");

    private final Map<String, double[]> lines = new LinkedHashMap<>();
    private final String title;
    private final String axis;
    private int last = 1;

    public LinePlot(final String title, final String axis)
    {
        this.title = title;
        this.axis = axis;
    }

    /** Adds one of up to two lines, whose values are not negative. */
    public LinePlot add(final String name, final int lastX, final IntToDoubleFunction values)
    {
        last = Math.max(last, lastX);
        lines.put(name, IntStream.rangeClosed(0, lastX).mapToDouble(values).toArray());
        return this;
    }

    /** Returns one picture with plots below each other. */
    public static String svg(final LinePlot... plots)
    {
        return "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 " + WIDTH + " " + HEIGHT * plots.length +
            "' font-family='sans-serif' font-size='12' fill='#333'><rect width='100%' height='100%' fill='white'/>\n" +
            IntStream.range(0, plots.length).mapToObj((i) -> "<g transform='translate(" + LEFT + " " +
            (TOP + i * HEIGHT) + ")'>" + plots[i].content() + "</g>\n").collect(Collectors.joining()) + "</svg>\n";
    }

    private String content()
    {
        final double highest = lines.values().stream().flatMapToDouble(Arrays::stream).filter((it) -> it > 0).max()
            .orElse(1);
        final double unit = Math.pow(10, Math.floor(Math.log10(highest / TICKS))) / 2;
        final double step = Math.ceil(highest / TICKS / unit) * unit;
        final StringBuilder svg = new StringBuilder(text(0, -16, "font-size='14' font-weight='bold'", title))
            .append(text(PLOT_WIDTH / 2, PLOT_HEIGHT + 34, "text-anchor='middle'", axis));
        for (int i = 0; i <= TICKS; i++)
        {
            final int y = PLOT_HEIGHT - i * PLOT_HEIGHT / TICKS;
            final int x = i * last / TICKS;
            svg.append("<path d='M0 " + y + "h" + PLOT_WIDTH + "' stroke='#ddd'/>")
                .append(text(-8, y + 4, "text-anchor='end'", Values.format(i * step)))
                .append(text(x * PLOT_WIDTH / last, PLOT_HEIGHT + 18, "text-anchor='middle'", String.valueOf(x)));
        }
        int index = 0;
        for (final Map.Entry<String, double[]> line : lines.entrySet())
        {
            final int legend = PLOT_WIDTH - (lines.size() - index) * LEGEND_WIDTH;
            final String points = IntStream.range(0, line.getValue().length).mapToObj((x) -> x * PLOT_WIDTH / last +
                " " + Math.round(PLOT_HEIGHT * (1 - line.getValue()[x] / step / TICKS)))
                .collect(Collectors.joining("L"));
            svg.append("<path fill='none' stroke-width='2' " + STROKES.get(index++) + " d='M" + legend + " -20h26M" +
                points + "'/>").append(text(legend + 32, -16, "", line.getKey()));
        }
        return svg.toString();
    }

    private static String text(final int x, final int y, final String attributes, final String words)
    {
        return "<text x='" + x + "' y='" + y + "' " + attributes + ">" + escape(words) + "</text>";
    }

    /** Escapes the text of an element. */
    public static String escape(final String text)
    {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }

    /** Writes a picture or a page. */
    public static void write(final Path file, final String content)
    {
        try
        {
            Files.writeString(file, content);
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot write " + file);
        }
    }
}
