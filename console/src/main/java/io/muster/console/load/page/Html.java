package io.muster.console.load.page;

import io.muster.console.report.LinePlot;

import java.util.Collection;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Fills templates of HTML. */
final class Html
{
    private static final int MINUTE_S = 60;
    private static final int HOUR_S = 3_600;

    private Html()
    {
    }

    /** Fills a template. Texts from outside this package must be escaped. */
    static String of(final String template, final Object... values)
    {
        return String.format(Locale.ROOT, template, values);
    }

    /** Joins the HTML of all items. */
    static <T> String each(final Collection<T> items, final Function<T, String> html)
    {
        return items.stream().map(html).collect(Collectors.joining());
    }

    /** Escapes the text of an element, or of an attribute in single quotes. */
    static String escape(final String text)
    {
        return LinePlot.escape(text).replace("'", "&#39;");
    }

    /** Returns a time since the start of a run, such as {@code 1:05}. */
    static String clock(final long seconds)
    {
        return seconds < HOUR_S ? of("%d:%02d", seconds / MINUTE_S, seconds % MINUTE_S) :
            of("%d:%02d:%02d", seconds / HOUR_S, seconds % HOUR_S / MINUTE_S, seconds % MINUTE_S);
    }
}
