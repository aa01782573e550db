package io.muster.failover.drill;

import io.muster.bots.phase.InputLatency;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SlowdownTest
{
    private final InputLatency before = new InputLatency(1_000, 25_000, 54_000);

    @Test
    void shouldAllowTheSlowestInputsFiftyMillisecondsMore()
    {
        assertTrue(new Slowdown(before, new InputLatency(1_000, 80_000, 104_000)).violation().isEmpty());
        assertEquals("the slowest hundredth of inputs took 105 ms instead of 54 ms",
            new Slowdown(before, new InputLatency(1_000, 25_000, 104_600)).violation().orElseThrow());
    }

    @Test
    void shouldProveNothingOnABusyMachine()
    {
        final InputLatency busy = new InputLatency(1_000, 90_000, 246_000);
        assertEquals("void: the machine is too busy: the slowest hundredth of inputs took 246 ms before the fault",
            new Slowdown(busy, busy).violation().orElseThrow());
    }

    @Test
    void shouldProveNothingWithFewInputs()
    {
        assertTrue(new Slowdown(before, InputLatency.NONE).violation().orElseThrow().startsWith("void: "));
    }
}
