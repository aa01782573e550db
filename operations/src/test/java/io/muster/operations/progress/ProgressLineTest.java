package io.muster.operations.progress;

import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ProgressLineTest
{
    private static final int STEPS = 120;

    private final StringWriter out = new StringWriter();
    private final CachedNanoClock clock = new CachedNanoClock();

    private ProgressLine line(final boolean isTerminal)
    {
        return new ProgressLine(new PrintWriter(out), "h2", isTerminal, clock);
    }

    @Test
    void shouldPrintALineEveryFewSecondsWithoutATerminal()
    {
        final ProgressLine line = line(false);

        for (int i = 0; i < STEPS; i++)
        {
            line.begin("querying");
            line.update("inserting", i, STEPS);
            clock.advance(TimeUnit.MILLISECONDS.toNanos(100));
        }

        assertEquals(List.of("   0 s  h2: querying", "   5 s  h2: querying", "  10 s  h2: querying"),
            out.toString().lines().toList());
    }

    @Test
    void shouldOverwriteOneLineOnATerminalButNotPermanentLines()
    {
        final ProgressLine line = line(true);

        line.begin("starting");
        line.begin("on");
        line.printLine("the leader is killed");
        line.clear();

        assertEquals(1, out.toString().lines().filter((text) -> text.endsWith("the leader is killed")).count());
        assertTrue(out.toString().contains("\r   0 s  h2: on      \r"), out.toString());
    }
}
