package io.muster.bots.realm;

import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class StallWatchTest
{
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);

    private final StallWatch stall = new StallWatch();

    @Test
    void shouldNotCountTwoRestartsInARow()
    {
        stall.pass(MINUTE_NS, false, false);
        stall.pass(1, true, false);
        stall.pass(MINUTE_NS, false, false);

        assertFalse(stall.isStalled());
    }

    @Test
    void shouldAddUpTheConnectedTimeSinceTheLastTransfer()
    {
        stall.pass(MINUTE_NS, true, false);
        stall.pass(1, true, true);
        stall.pass(MINUTE_NS, true, false);
        stall.pass(1, false, false);
        assertFalse(stall.isStalled());

        stall.pass(MINUTE_NS, true, false);

        assertTrue(stall.isStalled());
        assertEquals("no transfer for 90 s", stall.sentence());
    }

    @Test
    void shouldGiveUpAServerThatStaysAway()
    {
        stall.pass(MINUTE_NS, false, false);
        stall.pass(MINUTE_NS, false, false);

        assertTrue(stall.isStalled());
        assertEquals("no connection for 90 s", stall.sentence());
    }
}
