package io.muster.operations.progress;

import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Shows the progress of a long command: on a terminal as one line that is overwritten, elsewhere as a new line every
 * few seconds. Owned by the thread that prints.
 */
public final class ProgressLine
{
    /** Set by the launch script if the output is a terminal, and passed to child processes. */
    public static final String TERMINAL = "muster.terminal";

    private static final long REWRITE_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long NEW_LINE_NS = TimeUnit.SECONDS.toNanos(5);

    private final PrintWriter out;
    private final String subject;
    private final boolean isTerminal;
    private final NanoClock clock;
    private final long startNs;
    private long shownNs;
    private String shown = "";

    /** Prints to the output of the process. */
    public ProgressLine()
    {
        this("");
    }

    /** Prints to the output of the process. @param subject a prefix of each line. */
    public ProgressLine(final String subject)
    {
        this(new PrintWriter(System.out, true), subject, Boolean.getBoolean(TERMINAL), SystemNanoClock.INSTANCE);
    }

    public ProgressLine(final PrintWriter out)
    {
        this(out, "", Boolean.getBoolean(TERMINAL), SystemNanoClock.INSTANCE);
    }

    ProgressLine(final PrintWriter out, final String subject, final boolean isTerminal, final NanoClock clock)
    {
        this.out = out;
        this.subject = subject.isEmpty() ? "" : subject + ": ";
        this.isTerminal = isTerminal;
        this.clock = clock;
        startNs = clock.nanoTime();
        shownNs = startNs - NEW_LINE_NS;
    }

    /** Shows that another step starts: on a terminal at once, elsewhere unless a line was printed recently. */
    public void begin(final String step)
    {
        if (isTerminal)
        {
            show(step, clock.nanoTime());
        }
        else
        {
            update(() -> step);
        }
    }

    /** Shows how many items of a step are done, unless a line was printed recently. */
    public void update(final String step, final long done, final long all)
    {
        if (isDue(clock.nanoTime()))
        {
            show(String.format(Locale.ROOT, "%s, %,d of %,d", step, done, all), clock.nanoTime());
        }
    }

    /** Shows a text, unless a line was printed recently. The text is only computed when it is shown. */
    public void update(final Supplier<String> text)
    {
        final long nowNs = clock.nanoTime();
        if (isDue(nowNs))
        {
            show(text.get(), nowNs);
        }
    }

    private boolean isDue(final long nowNs)
    {
        return nowNs - shownNs >= (isTerminal ? REWRITE_NS : NEW_LINE_NS);
    }

    private void show(final String text, final long nowNs)
    {
        shownNs = nowNs;
        final String line = timed(text, nowNs);
        if (isTerminal)
        {
            out.print('\r' + line + " ".repeat(Math.max(0, shown.length() - line.length())));
            out.flush();
            shown = line;
        }
        else
        {
            out.println(line);
            out.flush();
        }
    }

    private String timed(final String text, final long nowNs)
    {
        final String seconds = Long.toString(TimeUnit.NANOSECONDS.toSeconds(nowNs - startNs));
        return " ".repeat(Math.max(0, 4 - seconds.length())) + seconds + " s  " + subject + text;
    }

    /** Prints a line that is not overwritten. */
    public void printLine(final String text)
    {
        clear();
        shownNs = clock.nanoTime();
        out.println(timed(text, shownNs));
        out.flush();
    }

    /** Clears the line that is overwritten, so that other output can follow. */
    public void clear()
    {
        if (!shown.isEmpty())
        {
            out.print('\r' + " ".repeat(shown.length()) + '\r');
            out.flush();
            shown = "";
        }
    }
}
