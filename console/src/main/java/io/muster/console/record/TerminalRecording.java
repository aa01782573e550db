package io.muster.console.record;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Records the screen of a terminal over time. Supports the output of Muster's commands: text, line feeds, and carriage
 * returns, after which a line is overwritten.
 */
final class TerminalRecording
{
    private static final long END_MS = 8_000;
    private static final long PAUSE_MS_MAX = 1_000;
    private static final int LINE_PX = 18;
    private static final int COLUMN_PX = 8;
    private static final int MARGIN_PX = 16;
    private static final String STYLE = "text{font:13px ui-monospace,SFMono-Regular,Menlo,Consolas,monospace;" +
        "fill:#d6deeb;white-space:pre}rect{fill:#0b1220}";

    /** A text on one row of the screen, and the period in which it was visible. The last text of a row has no end. */
    private record Line(int row, long fromMs, long toMs, String text)
    {
    }

    private static final long NO_END = Long.MAX_VALUE;

    private final List<Line> lines = new ArrayList<>();
    private final StringBuilder row = new StringBuilder();
    private int rows;
    private int column;
    private long shownMs;
    private long printedMs;
    private long lastMs;

    /** Adds output. Pauses of more than a second are shortened. @param elapsedMs time since the start. */
    void print(final String text, final long elapsedMs)
    {
        final long atMs = lastMs + Math.min(elapsedMs - printedMs, PAUSE_MS_MAX);
        printedMs = elapsedMs;
        for (int i = 0; i < text.length(); i++)
        {
            print(text.charAt(i), atMs);
        }
        show(atMs);
        lastMs = atMs;
    }

    private void print(final char character, final long atMs)
    {
        if (character == '\n')
        {
            show(atMs);
            rows++;
            row.setLength(0);
            column = 0;
        }
        else if (character == '\r')
        {
            column = 0;
        }
        else
        {
            if (column == row.length())
            {
                row.append(character);
            }
            else
            {
                row.setCharAt(column, character);
            }
            column++;
        }
    }

    private void show(final long atMs)
    {
        final String text = row.toString().stripTrailing();
        final Line before = lines.isEmpty() ? null : lines.get(lines.size() - 1);
        final boolean isSameRow = before != null && before.row == rows;
        if (isSameRow && before.text.equals(text) || !isSameRow && text.isEmpty())
        {
            return;
        }
        if (isSameRow)
        {
            lines.remove(lines.size() - 1);
            if (atMs > shownMs)
            {
                lines.add(new Line(rows, before.fromMs, atMs, before.text));
            }
        }
        lines.add(new Line(rows, atMs, NO_END, text));
        shownMs = atMs;
    }

    /** Returns an animation that repeats. Viewers without animation show the last screen. */
    String svg()
    {
        final int columns = lines.stream().mapToInt((line) -> line.text.length()).max().orElse(0);
        final int width = columns * COLUMN_PX + 2 * MARGIN_PX;
        final int height = (rows + 1) * LINE_PX + 2 * MARGIN_PX;
        final StringBuilder svg = new StringBuilder(String.format(
            Locale.ROOT,
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\"><style>%s</style>%n" +
                "<rect width=\"%d\" height=\"%d\" rx=\"8\"><animate id=\"t\" attributeName=\"x\" from=\"0\" to=\"0\"" +
                " begin=\"0s;t.end\" dur=\"%s\"/></rect>%n",
            width, height, STYLE, width, height, seconds(lastMs + END_MS)));
        lines.forEach((line) -> append(svg, line));
        return svg.append("</svg>\n").toString();
    }

    private static void append(final StringBuilder svg, final Line line)
    {
        if (line.text.isEmpty())
        {
            return;
        }
        final boolean isLast = line.toMs == NO_END;
        svg.append(String.format(
            Locale.ROOT, "<text x=\"%d\" y=\"%d\"%s>%s", MARGIN_PX, MARGIN_PX + (line.row + 1) * LINE_PX - 5,
            isLast ? "" : " visibility=\"hidden\"", escaped(line.text)));
        svg.append(isLast ? set("hidden", 0, line.fromMs) : set("visible", line.fromMs, line.toMs));
        svg.append("</text>\n");
    }

    private static String set(final String visibility, final long fromMs, final long toMs)
    {
        return toMs == fromMs ? "" : String.format(
            Locale.ROOT, "<set attributeName=\"visibility\" to=\"%s\" begin=\"t.begin+%s\" dur=\"%s\"/>",
            visibility, seconds(fromMs), seconds(toMs - fromMs));
    }

    private static String seconds(final long ms)
    {
        return String.format(Locale.ROOT, "%.2fs", ms / 1e3);
    }

    private static String escaped(final String text)
    {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
