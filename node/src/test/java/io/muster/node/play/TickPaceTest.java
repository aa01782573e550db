package io.muster.node.play;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class TickPaceTest
{
    private static final long MS = 1_000_000;
    private static final long INTERVAL_NS = 4 * MS;

    private final TickPace pace = new TickPace();
    private final TickPace.Reader loop = pace.addReader();

    private long dueNs = 7 * MS;
    private boolean isInboundEmpty = true;

    @BeforeEach
    void gather()
    {
        pace.addWorker(() -> dueNs);
        pace.setInbound(() -> isInboundEmpty);
        loop.setGathering(true);
    }

    @Test
    void shouldLetATickRunWhenItsInputsHavePassedBothAgents()
    {
        assertTrue(loop.onRead(7 * MS));
        isInboundEmpty = false;
        assertEquals(0, pace.poll(8 * MS, () -> true));
        isInboundEmpty = true;
        assertEquals(0, pace.poll(8 * MS, () -> false));
        assertFalse(pace.isRouted(dueNs));
        assertTrue(pace.clearedNs(8 * MS) < dueNs);

        assertEquals(1, pace.poll(8 * MS, () -> true));
        assertTrue(pace.isRouted(dueNs));
        assertEquals(dueNs, pace.clearedNs(8 * MS));
    }

    @Test
    void shouldWaitForEachBusyLoop()
    {
        final TickPace.Reader other = pace.addReader();
        other.setGathering(true);
        loop.onRead(7 * MS);
        assertEquals(0, pace.poll(8 * MS, () -> true));

        other.setGathering(false);
        assertEquals(1, pace.poll(8 * MS, () -> true));
    }

    @Test
    void shouldLetATickRunWithoutALoopThatIsOverloaded()
    {
        assertEquals(dueNs + TickPace.WAIT_MAX_NS, pace.waitNs(dueNs));
        assertEquals(dueNs, pace.clearedNs(dueNs + TickPace.WAIT_MAX_NS));
        assertEquals(Long.MAX_VALUE, pace.waitNs(Long.MAX_VALUE));
    }

    @Test
    void shouldNeitherWaitNorSpinForAStuckWorker()
    {
        loop.onRead(7 * MS);
        pace.poll(7 * MS, () -> true);

        assertEquals(7 * MS + INTERVAL_NS, loop.nextReadNs(INTERVAL_NS));
        assertFalse(loop.onRead(11 * MS));
        assertEquals(0, pace.poll(11 * MS, () -> true));
    }

    @Test
    void shouldPauseLongerWhileFewInputsAreRelayed()
    {
        assertEquals(dueNs, loop.nextReadNs(INTERVAL_NS));
        dueNs = 15 * MS;
        assertEquals(INTERVAL_NS, loop.nextReadNs(INTERVAL_NS));

        pace.setMostlyLocal(true);
        assertEquals(dueNs, loop.nextReadNs(INTERVAL_NS));
    }

    @Test
    void shouldNotDelayTicksWhileEachInputIsReadAtOnce()
    {
        loop.setGathering(false);

        assertEquals(dueNs, pace.waitNs(dueNs));
        assertEquals(dueNs, pace.clearedNs(dueNs));
    }
}
