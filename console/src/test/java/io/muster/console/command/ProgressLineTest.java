package io.muster.console.command;

import org.junit.jupiter.api.Test;

import java.io.PrintWriter;
import java.io.StringWriter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ProgressLineTest
{
    private static final int STEPS = 100_000;

    private final StringWriter out = new StringWriter();

    private ProgressLine line(final boolean isTerminal)
    {
        return new ProgressLine(new PrintWriter(out), "h2", isTerminal);
    }

    @Test
    void shouldPrintALineEveryFewSecondsWithoutATerminal()
    {
        final ProgressLine line = line(false);

        for (int i = 0; i < STEPS; i++)
        {
            line.begin("querying");
            line.update("inserting", i, STEPS);
        }

        assertTrue(out.toString().startsWith("   0 s  h2: querying"), out.toString());
        assertTrue(out.toString().lines().count() < 5, () -> out.toString().lines().count() + " lines");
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
