package io.muster.node.watch;

import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

class CycleTimerTest
{
    private static final long S = TimeUnit.SECONDS.toNanos(1);

    @Test
    void shouldReportTheLongestCycleOfAWindowWithoutTheSleep()
    {
        final CycleTimer timer = new CycleTimer(S);
        timer.end(S + 700);
        timer.begin(S + 5_000);
        timer.end(S + 5_100);
        assertEquals(700, timer.longestNs(2 * S, 1));
        assertEquals(0, timer.longestNs(3 * S, 1));

        timer.begin(65 * S);
        timer.end(65 * S + 20);
        assertEquals(20, timer.longestNs(66 * S, 60));
    }
}
