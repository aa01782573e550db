package io.muster.master;

import org.junit.jupiter.api.Test;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

class ConsensusTimersTest
{
    private ConsensusTimers timers = timersOf(true);

    @Test
    void shouldWakeALeaderForEachHeartbeatAndTick()
    {
        timers.onCommit(1_000);
        timers.onReceived(1_000);

        assertEquals(51, sleepMs(1_000, true, 1_080));
        assertEquals(11, sleepMs(1_040, true, 1_080));
        assertEquals(30, sleepMs(1_051, true, 1_080));
        assertEquals(0, sleepMs(1_081, true, 1_080), "the tick is not committed yet");
    }

    @Test
    void shouldKnowNoTimerFromHalfTheTimeoutOfASilentLeader()
    {
        timers.onReceived(1_000);

        assertEquals(61, sleepMs(1_000, false, 1_500));
        assertEquals(11, sleepMs(1_240, false, 1_500));
        assertEquals(0, sleepMs(1_251, false, 1_500));
    }

    @Test
    void shouldWakeASingleMasterOnlyForTicks()
    {
        timers = timersOf(false);

        assertEquals(501, sleepMs(1_000, true, 1_500));
    }

    private static ConsensusTimers timersOf(final boolean hasPeers)
    {
        return new ConsensusTimers(MILLISECONDS.toNanos(50), MILLISECONDS.toNanos(500), hasPeers);
    }

    private long sleepMs(final long nowMs, final boolean isLeader, final long tickMs)
    {
        return NANOSECONDS.toMillis(timers.untilNextNs(nowMs, isLeader, tickMs));
    }
}
