package io.muster.node.time;

import io.muster.node.Await;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RunClockTest
{
    private final CachedNanoClock system = new CachedNanoClock();
    private final RunClock clock = new RunClock(system);
    private final List<String> log = new ArrayList<>();
    private boolean isAgentStarved;
    private final PauseWatch watch = new PauseWatch(clock, system, (windowNs) -> isAgentStarved, log::add);

    @Test
    void shouldCountAPauseWithoutAWatch()
    {
        system.advance(MINUTES.toNanos(5));

        assertEquals(MINUTES.toNanos(5), clock.nanoTime());
        assertFalse(clock.skipsPauses());
    }

    @Test
    void shouldHideAPauseAlsoFromAThreadThatRunsBeforeTheWatch()
    {
        run(1);
        system.advance(MINUTES.toNanos(5) + PauseWatch.BEAT_NS);
        assertEquals(SECONDS.toNanos(1) + RunClock.LEAD_NS, clock.nanoTime());

        watch.beat();
        assertEquals(SECONDS.toNanos(1) + RunClock.LEAD_NS, clock.nanoTime());
        run(2);

        assertEquals(SECONDS.toNanos(3) + RunClock.LEAD_NS, clock.nanoTime());
        assertEquals(system.nanoTime(), clock.nanoTime() + clock.pausedNs());
        assertEquals(
            List.of("muster: the server did not run for 300 s; that time counts against no player and no game"), log);
    }

    @Test
    void shouldStandStillAndHoldOtherThreadsWhileADebuggerHoldsOne() throws InterruptedException
    {
        final AtomicBoolean isSuspended = new AtomicBoolean();
        watch.with(new DebuggerHold(isSuspended::get));
        run(1);
        isSuspended.set(true);
        run(600);
        final Thread other = new Thread(clock::nanoTime);
        other.start();
        Await.until(60, () -> "the thread waits", () -> other.getState() == Thread.State.TIMED_WAITING);
        assertEquals(SECONDS.toNanos(600) - RunClock.LEAD_NS, clock.pausedNs());

        isSuspended.set(false);
        run(1);

        other.join();
        assertTrue(clock.nanoTime() > SECONDS.toNanos(1) + RunClock.LEAD_NS && clock.nanoTime() < SECONDS.toNanos(3));
    }

    @Test
    void shouldCountNoTimeForTheStepsOfADebugger()
    {
        watch.with(new DebuggerHold(() -> false));
        run(1);
        stop(1_000);
        for (int i = 0; i < 100; i++)
        {
            stop(100);
        }

        assertEquals(SECONDS.toNanos(11) - RunClock.LEAD_NS, clock.pausedNs());
    }

    @Test
    void shouldGiveClientsSomeSecondsAfterAPause()
    {
        run(1);
        stop(12_000);
        run(4);
        assertTrue(clock.isStarved());

        run(2);
        assertFalse(clock.isStarved());
    }

    @Test
    void shouldReportAPauseToFailedWorkBeforeTheWatchRuns()
    {
        run(1);
        final long pausedNs = clock.pausedNs();
        stop(900);
        assertFalse(clock.wasHeldUp(pausedNs));

        system.advance(SECONDS.toNanos(12));
        assertTrue(clock.wasHeldUp(pausedNs));
        run(7);
        assertFalse(clock.wasHeldUp(clock.pausedNs()));
    }

    @Test
    void shouldStretchAWaitOnlyWhileItIsStarved()
    {
        assertEquals(3, clock.stretch(3));
        isAgentStarved = true;
        run(3);

        assertEquals(30, clock.stretch(3));
        assertTrue(clock.wasHeldUp(clock.pausedNs()));
    }

    @Test
    void shouldNotBeStarvedByOneGarbageCollection()
    {
        run(1);
        stop(1_500);
        assertFalse(clock.isStarved());

        run(1);
        assertFalse(clock.isStarved());
    }

    @Test
    void shouldBeStarvedByAQuotaAndSaySoOnce()
    {
        for (int i = 0; i < 1_000; i++)
        {
            stop(100);
        }

        assertTrue(clock.isStarved());
        assertEquals(1, log.size());
    }

    @Test
    void shouldBeStarvedWhileAnAgentWaitsForAProcessor()
    {
        isAgentStarved = true;
        run(3);

        assertTrue(clock.isStarved());
        assertEquals(system.nanoTime(), clock.nanoTime());
    }

    private void run(final int seconds)
    {
        for (long ns = 0; ns < SECONDS.toNanos(seconds); ns += PauseWatch.BEAT_NS)
        {
            system.advance(PauseWatch.BEAT_NS);
            watch.beat();
        }
    }

    private void stop(final long ms)
    {
        system.advance(MILLISECONDS.toNanos(ms));
        watch.beat();
    }
}
