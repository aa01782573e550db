package io.muster.master;

import io.muster.codecs.Capability;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.settings.FeatureLevel;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class TickPaceTest
{
    private TestLog log;
    private TestNode session;
    private TickPace pace;

    @Test
    void shouldRestOnlySomeSecondsAfterTheLastRequest()
    {
        start(Capability.RESTING_TICKS.level());
        assertEquals(LogClock.TICK_MS, intervalAfter(TickPace.EMPTY_TICKS_MAX));
        assertEquals(TickPace.RESTING_MS, intervalAfter(2));

        pace.onActivity();

        assertEquals(LogClock.TICK_MS, intervalAfter(1));
    }

    @Test
    void shouldNeverRestAtAReleasedLevel()
    {
        start(FeatureLevel.WORLD);

        assertEquals(LogClock.TICK_MS, intervalAfter(100));
    }

    @Test
    void shouldRestWhileUsersOnlyPlay()
    {
        start(Capability.RESTING_TICKS.level());
        session.send((it) -> it.enter(1, 1, "ada"));

        assertEquals(LogClock.TICK_MS, intervalAfter(TickPace.EMPTY_TICKS_MAX));
        assertEquals(TickPace.RESTING_MS, intervalAfter(100));
    }

    @Test
    void shouldEndARestWithTheFirstCommand()
    {
        start(Capability.RESTING_TICKS.level());
        intervalAfter(100);
        session.heartbeat();
        assertFalse(pace.endsRest());

        session.send((it) -> it.enter(1, 1, "ada"));

        assertTrue(pace.endsRest());
        assertFalse(pace.endsRest());
    }

    @Test
    void shouldExpireALeaseWithinOneShortTick()
    {
        start(Capability.RESTING_TICKS.level());
        long intervalMs = intervalAfter(100);
        long silentMs = 0;
        while (session.isUp())
        {
            silentMs += intervalMs;
            intervalMs = pace.tick(log.timestampMs() + silentMs, log.position() + silentMs);
        }

        assertFalse(silentMs > TestLog.SETTINGS.leaseMs() + LogClock.TICK_MS, silentMs + " ms");
        assertEquals(LogClock.TICK_MS, intervalMs, "the tick has changed something");
    }

    private void start(final int level)
    {
        log = TestLog.atLevel(level);
        session = TestNode.session(log, 1).up();
        pace = new TickPace(log.engine());
    }

    private long intervalAfter(final int ticks)
    {
        long intervalMs = 0;
        for (int i = 0; i < ticks; i++)
        {
            log.advanceByOneTick(LogClock.TICK_MS);
            session.heartbeat();
            intervalMs = pace.tick(log.timestampMs(), log.position());
        }
        return intervalMs;
    }
}
