package io.muster.game.worker;

import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The scripted game ticks every 100 ms. */
class WorkerSleepTest
{
    private final WorkerFixture fixture = new WorkerFixture(WorkerFixture.LIMITS);

    @Test
    void shouldWakeOnceForTheTicksOfAFewInstances()
    {
        assertEquals(Long.MAX_VALUE, fixture.worker.timerNs());
        for (int id = 1; id <= 16; id++)
        {
            fixture.start(id, "parrot", 2);
        }
        fixture.work();

        for (int wakeUps = 1; wakeUps <= 20; wakeUps++)
        {
            fixture.stall((int)TimeUnit.NANOSECONDS.toMillis(fixture.worker.timerNs()) + 1);
            assertEquals(4 * wakeUps, fixture.counted.ticks.get());
        }
        assertEquals(0, fixture.counted.ticksSkipped.get());
    }

    @Test
    void shouldSkipNoTickAfterASleepThatEndsLate()
    {
        fixture.start(1, "parrot", 2);
        fixture.stall(1_030);
        assertEquals(70, TimeUnit.NANOSECONDS.toMillis(fixture.worker.timerNs()));

        fixture.stall(160);

        assertEquals(1, fixture.counted.ticks.get());
        assertEquals(0, fixture.counted.ticksSkipped.get());
    }
}
