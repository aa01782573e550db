package io.muster.node.time;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

class SettledClockTest
{
    private static final long HOUR_MS = 3_600_000;

    private long hours = 100_000;
    private long stepHours;
    private final SettledClock clock =
        new SettledClock(() -> (hours + stepHours) * HOUR_MS, () -> (hours - 500) * HOUR_MS * 1_000_000);

    @ParameterizedTest
    @ValueSource(longs = { -9_000, 9_000 })
    void shouldPassOverALargeStepThatIsCorrectedWithinADay(final long step)
    {
        for (int i = 0; i < 100; i++, hours++)
        {
            stepHours = i % 20 == 19 ? 0 : step;

            assertEquals(hours * HOUR_MS, clock.time());
        }
    }

    @Test
    void shouldFollowASmallStepAtOnceAndALargeStepAfterADay()
    {
        stepHours = 5;
        assertEquals((hours + 5) * HOUR_MS, clock.time());

        stepHours = 9_000;
        assertEquals((hours + 5) * HOUR_MS, clock.time());
        hours += 24;
        assertEquals((hours + 9_000) * HOUR_MS, clock.time());
    }
}
