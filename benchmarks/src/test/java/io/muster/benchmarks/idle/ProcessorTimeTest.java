package io.muster.benchmarks.idle;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ProcessorTimeTest
{
    @Test
    void shouldReadATimeBehindANameWithSpacesAndParentheses()
    {
        final String stat = "12 (C1 (Comp) ) S 1 2 3 0 -1 4194560 5 0 0 0 70 30 0 0 20 0 1 0 99 1 1";

        assertEquals("C1 (Comp) ", ProcessorTime.nameOf(stat));
        assertEquals(100, ProcessorTime.ticks(stat));
    }

    @Test
    void shouldCountTheTimeOfABusyThread()
    {
        final long pid = ProcessHandle.current().pid();
        final ProcessorTime before = ProcessorTime.of(pid);
        while (ProcessorTime.of(pid).since(before).ticks() < ProcessorTime.TICKS_PER_SECOND / 5)
        {
            Thread.onSpinWait();
        }

        final ProcessorTime used = ProcessorTime.of(pid).since(before);
        assertTrue(used.busiestThreads().get(0).getValue() > 0, used::toString);
        assertTrue(used.ticks() >= used.busiestThreads().get(0).getValue() - 1, used::toString);
    }
}
