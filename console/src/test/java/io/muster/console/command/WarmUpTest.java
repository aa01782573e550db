package io.muster.console.command;

import org.junit.jupiter.api.Test;

import java.util.Iterator;
import java.util.stream.DoubleStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class WarmUpTest
{
    private static final int UNLIMITED_S = 3_600;

    @Test
    void shouldEndOnceTheRateIsSteady()
    {
        final WarmUp warmUp = new WarmUp(2, UNLIMITED_S);

        // The means 78 and 80 are equal by chance. Those of the last four, and of the four before, are steady.
        assertEquals(103, warmUp.run(rates(10, 76, 80, 79, 81, 110, 100, 101, 102, 103, 500)));

        assertTrue(warmUp.isSteady());
    }

    @Test
    void shouldAcceptNeitherAFallingRateNorAStandstill()
    {
        final WarmUp warmUp = new WarmUp(1, UNLIMITED_S);

        assertEquals(51, warmUp.run(rates(0, 0, 100, 90, 70, 50, 51)));
    }

    @Test
    void shouldEndAtTheTimeLimitAndReportIt()
    {
        final WarmUp warmUp = new WarmUp(1, 0);

        assertEquals(7, warmUp.run(rates(7, 7)));
        assertFalse(warmUp.isSteady());
    }

    @Test
    void shouldReportOneUnsteadyRateOfSeveral()
    {
        final WarmUp warmUp = new WarmUp(1, 0);

        warmUp.run(rates(7));
        warmUp.run(rates(7, 7));

        assertFalse(warmUp.isSteady());
    }

    private static java.util.function.DoubleSupplier rates(final double... values)
    {
        final Iterator<Double> next = DoubleStream.of(values).iterator();
        return next::next;
    }
}
